// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package paramresolver

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/recipecontext"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// This file formats syntax errors. Most of them are habits from other languages, so tables of
// patterns select a message that says what to write instead.

const (
	msgFunction   = "Expressions cannot call functions. Call the function in the module instead."
	msgArithmetic = "Expressions do not support arithmetic. " +
		`List the result for each case, as in size == "S" ? "small" : "large".`
	msgDashes         = "Expressions do not support the trim markers of Helm or Go templates. Remove the dashes."
	msgConditional    = "To choose a value, write condition ? value : other value."
	msgSafeNavigation = "Use a plain dot: any property of an unset object is null."
	msgHelm           = "A Helm or Go template cannot contain a context path. Put the path in braces of its own."
	msgWrongQuotes    = `Strings must use double quotes: "%s".`
	msgOddQuotes      = "A double quote is missing, or there is one too many. " +
		"Strings must start and end with a double quote, and cannot contain one."
	msgDefault  = "For a default, write x == null ? DEFAULT : x with your value in place of DEFAULT."
	msgOrdering = "Values can only be compared with == and !=."
	msgOr       = `For "or" between conditions, write ||. ` + msgDefault
	msgRunsOn   = `A double quote or "}}" is missing here, or the next characters are not valid in an expression.`
)

// A hint is the message for invalid input that starts with a pattern.
type hint struct {
	pattern *regexp.Regexp
	message string // a format with one verb for each group of the pattern
}

func newHint(pattern, message string) hint {
	return hint{pattern: regexp.MustCompile(`^(?:` + pattern + `)`), message: message}
}

// commonHints apply anywhere in an expression.
var commonHints = []hint{
	newHint(`//|/\*`, "Expressions cannot contain comments. Remove this one."),
	newHint(`[\p{Cf}\p{Cc}\x{A0}]`, "There is an invisible character here, often from a web page. Delete it."),
	newHint("`([^`]*)`?", msgWrongQuotes),
	newHint(`\{\{`, "An expression cannot contain another one, not even from a variable. "+
		`Remove the inner braces, or close the first expression with "}}".`),
	newHint(`;`, "Remove this semicolon."),
	newHint(`\\"`, "Remove this backslash: double quotes need no escaping, and a string cannot contain one. "+
		"If a JSON encoder added the backslash, resolve the expression before you encode it."),
}

// operatorHints apply where an operator is expected.
var operatorHints = slices.Concat(commonHints, []hint{
	newHint(`===`, `There is no "===" operator. Write ==.`),
	newHint(`!==`, `There is no "!==" operator. Write !=.`),
	newHint(`=~`, `There is no "=~" operator, and no pattern matching. == compares whole strings, including case.`),
	newHint(`=>?`, `To compare, write ==.`),
	newHint(`\?\?`, `There is no "??" operator. `+msgDefault),
	newHint(`\?:`, `There is no "?:" operator. `+msgDefault),
	newHint(`\?\.`, msgSafeNavigation),
	newHint(`<>`, `There is no "<>" operator. Write !=.`),
	newHint(`<=`, `There is no "<=" operator. `+msgOrdering),
	newHint(`>=`, `There is no ">=" operator. `+msgOrdering),
	newHint(`<`, `There is no "<" operator. `+msgOrdering),
	newHint(`>`, `There is no ">" operator. `+msgOrdering),
	newHint(`&`, `For "and", write &&.`),
	newHint(`\|\s*default\b`, "There are no pipes or filters. "+msgDefault),
	newHint(`\|`, "There are no pipes or filters. "+msgOr),
	newHint(`\+\s*[\d(]`, msgArithmetic),
	newHint(`\+`, "Expressions cannot join strings. Put the expressions in one string: a-{{...}}-{{...}}."),
	newHint(`-$`, msgDashes),
	newHint(`[-*/%^]`, msgArithmetic),
	newHint(`\[`, "There is no indexing. Write the key of an object after a dot, as in config.tier. "+
		"A nested key that contains a dot cannot be read, nor can the items of a list."),
	newHint(`in\b`, `To compare with several values, write x == "a" || x == "b".`),
	newHint(`(?i:and)\b`, `For "and", write &&.`),
	newHint(`(?i:or)\b`, msgOr),
	newHint(`(?i:ne|not|is\s+not)\b`, `To compare, write !=.`),
	newHint(`(?i:eq|is)\b`, `To compare, write ==.`),
	newHint(`(?i:if|then|else|elseif|elsif|elif|unless|end)\b`, msgConditional),
	newHint(`,|\w+\(`, msgFunction),
	newHint(`[\[\]{]`, "Remove this bracket."),
	newHint(`\.`, "A path cannot contain a space."),
})

// operandHints apply where an operand is expected.
var operandHints = slices.Concat(commonHints, []hint{
	newHint(`'([^'"]*)'?`, msgWrongQuotes),
	newHint(`[“”„‟‘’‚«»]`, `Strings must use straight double quotes: "text".`),
	newHint(`[\pL\pN_-]+"`, "A double quote is missing before this string."),
	newHint(`(?i:not)\s`, `For "not", write ! before the value.`),
	newHint(`(?i:if|else|unless|switch|case)\s`, msgConditional),
	newHint(`(?:range|with|define|template|include|block|end|tpl)\b`, msgHelm),
	newHint(`\$?\.[A-Z]`, msgHelm),
	newHint(`(?:default|coalesce)\s*(?:[("\d]|context\.)`, "Expressions cannot call functions. "+msgDefault),
	newHint(`(?i:nil|none|undefined)\b`, "Write null."),
	newHint(`(?i:true|false|null)\b`, "Write this word in lower case."),
	newHint(`\$\{?`, `A path begins with "context.", without a dollar sign.`),
	newHint(`\{`, "An expression has two braces on each side, and this is a third. "+
		"For a literal brace, put a space between it and the other two."),
	newHint(`[\pL_][\pL\pN_]*\s*\(`, msgFunction),
	newHint(`=`, "There is a value missing before this operator."),
	newHint(`\.`, `A path begins with "context.", and a number with a digit.`),
	newHint(`(-?[0-9][^\s?:()!=&|"]*)`, `"%s" is not a number. Put a string in double quotes.`),
	newHint(`-\s`, msgDashes),
	newHint(`-`, msgArithmetic),
	newHint(`\[\s*\]`, "Expressions have no lists. As a condition, x is true if the list x has items, "+
		"and !x if it has none."),
	newHint(`[\[\],]`, "Expressions have no lists."),
})

// matchHint returns the error of the first hint that matches at offset, and the span of the match.
// The error is nil if no hint matches.
func (p *parser) matchHint(hints []hint, offset int) (value.Span, *diag.Diagnostic) {
	for _, h := range hints {
		match := h.pattern.FindStringSubmatch(p.source[offset:p.end])
		if match == nil {
			continue
		}

		var groups []any
		for _, group := range match[1:] {
			groups = append(groups, diag.Verbatim(group))
		}

		return value.SpanOf(match[0]).Shift(offset), diag.Newf(h.message, groups...)
	}

	return value.Span{}, nil
}

// fail aborts parsing with a syntax error.
func (p *parser) fail(span value.Span, message string) {
	p.failWith(span, &diag.Diagnostic{Message: message})
}

// failWith aborts parsing with err, which is about the given span.
func (p *parser) failWith(span value.Span, err *diag.Diagnostic) {
	err.Excerpt = diag.Excerpt{Text: p.source[:p.certainLength()], Span: span}
	panic(bailout{err})
}

// failExpectingOperator fails at a token that should be an operator or the end.
func (p *parser) failExpectingOperator() {
	if span, err := p.matchHint(operatorHints, p.token.Start); err != nil {
		p.failWith(span, err)
	}

	switch {
	case p.token.kind == tokenRightParen:
		p.fail(p.token.Span, `This ")" has no matching "(". Remove the extra parenthesis.`)
	case p.token.kind == tokenColon:
		p.fail(p.token.Span, `This ":" needs a "?" before it. Write condition ? value : other value.`)
	case p.token.kind == tokenLeftParen && p.previous.kind == tokenPath:
		p.fail(p.previous.Span, msgFunction)
	case p.previous.kind == tokenString && p.previous.End == p.token.Start:
		p.fail(value.Span{Start: p.previous.Start, End: p.token.End}, msgOddQuotes)
	default:
		p.fail(p.token.Span, "An operator is missing before this value: ==, !=, &&, ||, or ? and :.")
	}
}

// failExpectingOperand fails at a token that should start an operand.
func (p *parser) failExpectingOperand() {
	// The previous token may be the valid start of an invalid operator, as in "===".
	if p.previous.End == p.token.Start {
		if span, err := p.matchHint(operatorHints, p.previous.Start); err != nil && span.End > p.previous.End {
			p.failWith(span, err)
		}
	}

	if span, err := p.matchHint(operandHints, p.token.Start); err != nil {
		p.failWith(span, err)
	}

	word, rest := p.token.Of(p.source), p.source[p.token.Start:p.end]

	switch {
	case p.token.kind == tokenEnd && p.previous.kind != tokenInvalid:
		p.fail(p.previous.Span, fmt.Sprintf("A value is missing after %s.", diag.Quote(p.previous.Of(p.source))))

	case p.token.kind != tokenInvalid:
		p.fail(p.token.Span, fmt.Sprintf("A value is missing before %s.", diag.Quote(word)))

	case word == "context":
		p.fail(p.token.Span, "Select a field of the context, such as context.resource.name.")

	case strings.HasPrefix(rest, word+"."):
		name := rest[:dottedNameLength(rest)]
		err := &diag.Diagnostic{Message: `A path begins with "context.".`, Suggestion: SuggestPath(name)}
		p.failWith(value.SpanOf(name).Shift(p.token.Start), err)

	default:
		p.failWith(p.token.Span, diag.Newf(
			`Unknown name "%s". For a property, write %s.%s. If it is literal text, add double quotes: %[3]q.`,
			diag.Verbatim(diag.Printable(word)), recipecontext.PropertiesPath, diag.Verbatim(word)))
	}
}
