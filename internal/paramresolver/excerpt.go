// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package paramresolver

import (
	"fmt"
	"regexp"
	"strings"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// An expression that lacks a quote or its "}}" runs on into the rest of the string, which may be a
// document with a password in it. This file decides how much of an expression a diagnostic may
// show.

var (
	// throughFirstPath matches the start of an expression up to the end of the path that made it
	// one.
	throughFirstPath = regexp.MustCompile(`^\{\{[\s{]*(?:[^,;{}\r\n]*?context\.[\pL\pN_.]*)?`)

	// safeTokenPrefix matches an operator, a word, or the start of a path. The rest of a path token
	// may be a URL that the expression ran into.
	safeTokenPrefix = regexp.MustCompile(`^(?:[\pL\pN_.]+|[=?:&|!(]+)`)

	// quotedText matches from a double quote to the next one, or to the end.
	quotedText = regexp.MustCompile(`"[^"]*"?`)

	// intendedString matches quoted text with balanced braces, which is unlikely to be the product
	// of a missing quote.
	intendedString = regexp.MustCompile(`^"(?:[^"{}]|\$?\{[^"{}]*\}|\{\{[^"{}]*\}\})*"$`)

	// quotedClosing matches the string literal "}}" next to an operator.
	quotedClosing = regexp.MustCompile(`([=?:&|!({]\s*)"\}\}"|"\}\}"(\s*[=?:&|!)}])`)

	// contextPath matches a context path, which is never a secret.
	contextPath = regexp.MustCompile(`context\.[\pL\pN_.]+`)

	// bracketedList matches an argument list or an array, whose commas do not end the expression.
	bracketedList = regexp.MustCompile(`\([^()\[\]{}:]*\)|\[[^()\[\]{}:]*\]`)

	// nextValue matches the signs that another value of a document has started.
	nextValue = regexp.MustCompile(strings.Join([]string{
		`[,}]|;\s*\S`,                       // a separator
		`\n\s*[\w-]+(?::| =)\s`,             // a line with a key
		`(?:^|[^\s=?:&|!(]")_*[^"_][^"]*"$`, // the end of the enclosing string
		`[^\s"{](?s:.*)\{\{\s*(?:[^\s.]|$)`, // another expression, but not a Helm template
	}, "|"))

	// runawayString matches a string that starts in an expression and ends after it.
	runawayString = regexp.MustCompile(`"[^"{]*\}\}[^"]`)
)

// safeLength returns how many bytes of a malformed expression may be shown, and reports whether
// they end with closing braces.
func (p *parser) safeLength() (length int, closed bool) {
	// The consumed tokens belong to the expression. The exception is a final string, which a
	// missing quote may have started.
	parsed := p.previous.Start + len(safeTokenPrefix.FindString(p.source[p.previous.Start:]))
	parsed = max(parsed, len(opening))

	withStrings := quotedClosing.ReplaceAllString(p.source, `$1"__"$2`)
	code := quotedText.ReplaceAllStringFunc(withStrings, func(s string) string {
		if intendedString.MatchString(s) {
			return mask(s)
		}
		return s
	})

	rest, _, closed := strings.Cut(code[parsed:], closing)
	end := parsed + len(rest)

	// With an odd number of quotes, the text between two of them may not be a string.
	if strings.Count(withStrings[parsed:end], `"`)%2 == 1 {
		code = withStrings
	}

	code = contextPath.ReplaceAllStringFunc(code[:end], mask)
	for bracketedList.MatchString(code) {
		code = bracketedList.ReplaceAllStringFunc(code, mask)
	}

	if !closed || nextValue.MatchString(code[parsed:]) {
		return max(parsed, len(throughFirstPath.FindString(p.source))), false
	}

	return end + len(closing), true
}

func mask(s string) string { return strings.Repeat("_", len(s)) }

// SafeSource returns the part of the source that a diagnostic may show. It is shorter than the
// source if the expression seems to run on into other data.
func (e Expression) SafeSource() string {
	text := e.Source
	if e.Err != nil {
		text = e.Err.Excerpt.Text
	}

	if match := runawayString.FindStringIndex(text); match != nil {
		return text[:match[1]-1]
	}

	return text
}

// Excerpt returns the [Expression.SafeSource] with a span of the source marked. If the span is not
// safe to show, the whole excerpt is marked instead.
func (e Expression) Excerpt(span value.Span) diag.Excerpt {
	text := e.SafeSource()
	if span.End > len(text) {
		span = value.SpanOf(text)
	}

	return diag.Excerpt{Text: text, Offset: e.Offset, Span: span}
}

// Warnf returns a warning about a span of the expression.
func (e Expression) Warnf(span value.Span, format string, args ...any) *diag.Diagnostic {
	return &diag.Diagnostic{Severity: diag.Warning, Excerpt: e.Excerpt(span), Message: fmt.Sprintf(format, args...)}
}

// errorAt returns an error about a span of an expression. Its excerpt has only the span, until a
// caller that has the [Expression] completes it.
func errorAt(span value.Span, format string, args ...any) *diag.Diagnostic {
	return &diag.Diagnostic{Excerpt: diag.Excerpt{Span: span}, Message: fmt.Sprintf(format, args...)}
}
