// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package paramresolver

import (
	"strings"
	"unicode"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// An expression that lacks a quote or its "}}" runs on into the rest of the string, which may be a
// document with a password in it. This file decides how much of an expression a diagnostic may
// show. SECURITY.md states the rule and its limits.

// completeErrors extends the excerpts of the syntax errors in t to what is safe to show.
func (t Template) completeErrors() {
	// These count the braces that the text outside the expressions leaves open.
	openAtEnd, openSoFar := openBraces(t.Text), 0
	for _, e := range t.Expressions {
		openAtEnd -= openBraces(e.Source)
	}

	end := 0
	for _, e := range t.Expressions {
		openSoFar += openBraces(t.Text[end:e.Offset])
		end = e.Span().End

		if e.Err == nil {
			continue
		}

		// The "}}" may belong to an object around the expression, or to a template after it. An
		// unmatched "}}" later in the string means that the inner "{{...}}" is nested in this
		// expression instead.
		endsOuter := openSoFar > 0 && openAtEnd > 0
		hasSpare := openSoFar == 0 && openAtEnd <= -len(closing)
		endsOther := hasStrayBraces(e.Source, hasSpare)

		text := e.Source
		if endsOuter || endsOther || !strings.HasSuffix(text, closing) {
			text = e.Err.Excerpt.Text
		}

		e.showInError(cutRunawayString(text))
	}
}

// showInError makes a prefix of the source the excerpt of the syntax error. An error in the hidden
// part is replaced, since it may quote that part.
func (e Expression) showInError(text string) {
	span := e.Err.Excerpt.Span
	if span.End > len(text) {
		span = value.SpanOf(text)
		*e.Err = diag.Diagnostic{Message: msgRunsOn}
	}

	e.Err.Excerpt = diag.Excerpt{Text: text, Offset: e.Offset, Span: span}
}

// openBraces returns by how many the opening braces in text outnumber the closing ones.
func openBraces(text string) int { return strings.Count(text, "{") - strings.Count(text, "}") }

// bodyStart returns the offset after the opening braces of an expression, however many they are.
func bodyStart(source string) int { return len(source) - len(strings.TrimLeft(source, "{"+whitespace)) }

// hasStrayBraces reports whether the tokens inside an expression suggest that its "}}" is not its
// own: one closes a brace or starts the next object of a document, or they leave two braces open,
// besides those that a spare "}}" closes later on.
func hasStrayBraces(source string, hasSpare bool) bool {
	body := strings.TrimSuffix(source[bodyStart(source):], closing)
	if !strings.ContainsAny(body, "{}") {
		return false // without lexing what may be megabytes
	}

	open := 0
	if hasSpare {
		open -= len(closing)
	}

	afterComma := false

	for t := range tokens(body, 0) {
		text := t.Of(body)
		afterComma = afterComma || text == ","
		open += strings.Count(text[strings.LastIndexByte(text, '}')+1:], "{")

		// The literal "}}" is the usual way to write these braces.
		hasStrayClosing := text != `"}}"` && lengthThroughClosing(text) > 0
		closes := text == "}" || hasStrayClosing
		startsObject := afterComma && text == "{"

		if closes || startsObject || open >= len(closing) {
			return true
		}
	}

	return false
}

// certainLength returns the length of the part of a malformed expression that certainly belongs to
// it: the tokens that the parser accepted, or at least those up to the first path.
func (p *parser) certainLength() int {
	last, start := p.previous, bodyStart(p.source)

	for t := range tokens(p.source[:min(len(p.source), max(start, maxLength))], start) {
		if t.kind == tokenPath && t.End > last.End {
			last = t
		}

		if t.kind == tokenPath || strings.ContainsAny(t.Of(p.source), "{}") {
			break
		}
	}

	switch last.kind {
	case tokenString: // a missing quote may have extended it
		return last.Start + lengthThroughClosing(last.Of(p.source))
	case tokenPath: // it may have run into a URL
		return last.End - len(strings.TrimLeftFunc(last.Of(p.source), isUsualInPath))
	default:
		return max(start, last.End)
	}
}

func isUsualInPath(r rune) bool {
	return unicode.IsLetter(r) || unicode.IsDigit(r) || r == '_' || r == '.'
}

// cutRunawayString cuts source after the first "}}" that is in the middle of a string and closes
// nothing there. Such a string probably lacks its closing quote.
func cutRunawayString(source string) string {
	if !strings.Contains(strings.TrimSuffix(source, closing), closing) {
		return source // without lexing it again
	}

	for t := range tokens(source, 0) {
		end := t.Start + lengthThroughClosing(t.Of(source))
		if t.Start < end && end < t.End-len(`"`) {
			return source[:end]
		}
	}

	return source
}

// lengthThroughClosing returns the length of a token up to the end of its first "}}", or 0 if it
// has none or opens a brace before it.
func lengthThroughClosing(text string) int {
	before, _, found := strings.Cut(text, closing)
	if !found || strings.Contains(before, "{") {
		return 0
	}

	return len(before) + len(closing)
}

// SafeSource returns the part of the source that a diagnostic may show. It is shorter than the
// source if the expression seems to run on into other data.
func (e Expression) SafeSource() string {
	if e.Err != nil {
		return e.Err.Excerpt.Text
	}

	return cutRunawayString(e.Source)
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
	d := diag.Newf(format, args...)
	d.Severity, d.Excerpt = diag.Warning, e.Excerpt(span)

	return d
}

// errorAt returns an error about a span of an expression. Its excerpt has only the span, until a
// caller that has the [Expression] completes it.
func errorAt(span value.Span, format string, args ...any) *diag.Diagnostic {
	d := diag.Newf(format, args...)
	d.Excerpt.Span = span

	return d
}
