// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package paramresolver

import (
	"cmp"
	"slices"
	"strings"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// Redact removes the text of a parameter from a diagnostic about it, except for context paths and
// operators. In the excerpt and in the message, [diag.Mask] takes the place of all other text:
//
//	{{context.resource.properties.teir == *** ? *** : ***}}
//
// It reports whether there was any such text.
func Redact(d *diag.Diagnostic) bool {
	hidden := hiddenSpans(d.Excerpt.Text)

	// A suggestion resembles the text that it is meant to replace.
	if slices.ContainsFunc(hidden, d.Excerpt.Span.Overlaps) {
		d.Suggestion = ""
	}

	d.Message = cmp.Or(d.Redacted, d.Message)
	d.Excerpt = mask(d.Excerpt, hidden)

	return len(hidden) > 0 || d.Redacted != ""
}

// hiddenSpans returns the parts of an excerpt to hide, in order. Adjacent tokens share one span, so
// that the masks do not tell how many there are.
func hiddenSpans(text string) []value.Span {
	var hidden []value.Span

	body := value.Span{Start: strings.IndexByte(text, '{') + 1, End: len(strings.TrimSuffix(text, closing))}
	previousIsHidden, afterInvalid := false, false

	for t := range tokens(text, 0) {
		isBrace := t.Of(text) == "{" || t.Of(text) == "}"
		isInvalid := t.kind == tokenInvalid && !isBrace
		isPublic := isBrace || isPathOrOperator(t.kind)

		// After an invalid token, such as a single quote, even an operator may be part of a secret.
		afterInvalid = body.Contains(t.Span) && (afterInvalid || isInvalid)
		isHidden := afterInvalid || !isPublic

		if isHidden && previousIsHidden {
			hidden[len(hidden)-1].End = t.End
		} else if isHidden {
			hidden = append(hidden, t.Span)
		}

		previousIsHidden = isHidden
	}

	return hidden
}

func isPathOrOperator(kind tokenKind) bool {
	switch kind {
	case tokenPath, tokenEqual, tokenNotEqual, tokenAnd, tokenOr, tokenNot,
		tokenQuestion, tokenColon, tokenLeftParen, tokenRightParen:
		return true
	default:
		return false
	}
}

// mask returns an excerpt with [diag.Mask] in place of each of the hidden spans.
func mask(e diag.Excerpt, hidden []value.Span) diag.Excerpt {
	var b strings.Builder

	marked, end := e.Span, 0

	for _, span := range hidden {
		b.WriteString(e.Text[end:span.Start])
		masked := value.SpanOf(diag.Mask).Shift(b.Len())
		b.WriteString(diag.Mask)
		end = span.End

		// An end of the marked span that is hidden moves to that end of the mask.
		if e.Span.Start >= span.End {
			marked.Start = masked.End + e.Span.Start - span.End
		} else if e.Span.Start >= span.Start {
			marked.Start = masked.Start
		}

		if e.Span.End > span.Start {
			marked.End = masked.End + max(0, e.Span.End-span.End)
		}
	}

	b.WriteString(e.Text[end:])

	return diag.Excerpt{Text: b.String(), Offset: e.Offset, Span: marked}
}
