// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package paramresolver

import (
	"cmp"
	"strings"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// Redact removes the text of a parameter from a diagnostic about it, except for context paths and
// operators. In the excerpt and in the message, [diag.Mask] takes the place of all other text:
//
//	{{context.resource.properties.teir == *** ? *** : ***}}
func Redact(d *diag.Diagnostic) {
	d.Message = cmp.Or(d.Redacted, d.Message)
	d.Excerpt = redactExcerpt(d.Excerpt)
}

// redactExcerpt replaces each run of tokens that are not public with one mask, so that the result
// does not tell how long the run is.
func redactExcerpt(e diag.Excerpt) diag.Excerpt {
	var hidden []value.Span

	inRun := false

	for t := range tokens(e.Text, 0) {
		switch {
		case isPublic(t, e.Text):
			inRun = false
		case inRun:
			hidden[len(hidden)-1].End = t.End
		default:
			hidden, inRun = append(hidden, t.Span), true
		}
	}

	var b strings.Builder

	marked, end := e.Span, 0

	for _, run := range hidden {
		b.WriteString(e.Text[end:run.Start])
		mask := value.SpanOf(diag.Mask).Shift(b.Len())
		b.WriteString(diag.Mask)
		end = run.End

		// An end of the marked span that is inside the run moves to that end of the mask.
		if e.Span.Start >= run.End {
			marked.Start = mask.End + e.Span.Start - run.End
		} else if e.Span.Start >= run.Start {
			marked.Start = mask.Start
		}

		if e.Span.End > run.Start {
			marked.End = mask.End + max(0, e.Span.End-run.End)
		}
	}

	b.WriteString(e.Text[end:])

	return diag.Excerpt{Text: b.String(), Offset: e.Offset, Span: marked}
}

// isPublic reports whether a token of text is a path, an operator, a parenthesis or a brace.
func isPublic(t token, text string) bool {
	switch t.kind {
	case tokenPath, tokenEqual, tokenNotEqual, tokenAnd, tokenOr, tokenNot,
		tokenQuestion, tokenColon, tokenLeftParen, tokenRightParen:
		return true
	default:
		return t.Of(text) == "{" || t.Of(text) == "}"
	}
}
