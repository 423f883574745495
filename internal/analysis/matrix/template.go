// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package matrix

import (
	"cmp"
	"slices"
	"strings"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/paramresolver"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// A Template is a known or partial string together with the expressions in it.
//
// The embedded Text is masked (see [value.Text.Masked]), but the source of each expression is not.
// A string literal with a gap has a deferred value. An expression with a gap anywhere else cannot
// be parsed, and has neither a Root nor an Err.
type Template struct {
	paramresolver.Template

	text value.Text
}

// Scan finds the expressions in v. The template is empty unless v is a known or partial string.
func Scan(v value.Value) Template {
	text, _ := value.TextOf(v)

	t := Template{Template: paramresolver.Scan(text.Masked()), text: text}
	if len(text.Gaps) == 0 {
		return t
	}

	for i := range t.Expressions {
		e := &t.Expressions[i]
		e.Source = e.Span().Of(text.Source)

		if _, blocked := t.BlockingGap(*e); blocked {
			e.Root, e.Err = nil, nil
		}

		for _, literal := range paramresolver.All[*paramresolver.Literal](e.Root) {
			if literal.Value.Kind() == value.KindString {
				quoted := literal.Span().Shift(e.Offset)
				literal.Value = t.slice(quoted.Start+1, quoted.End-1)
			}
		}
	}

	return t
}

// BlockingGap returns the first gap in e that is not inside a string literal. The span is relative
// to the source of e.
func (t Template) BlockingGap(e paramresolver.Expression) (value.Span, bool) {
	for _, gap := range t.text.Gaps {
		if e.Span().Contains(gap.Span) && strings.Count(t.Text[e.Offset:gap.Start], `"`)%2 == 0 {
			return gap.Shift(-e.Offset), true
		}
	}

	return value.Span{}, false
}

// IsParsed reports whether every expression has a syntax tree.
func (t Template) IsParsed() bool {
	return !slices.ContainsFunc(t.Expressions, func(e paramresolver.Expression) bool { return e.Root == nil })
}

func (t Template) slice(start, end int) value.Value {
	return t.text.Slice(value.Span{Start: start, End: end}).Value()
}

// Expand returns the string with each expression replaced by its result, under the rules of
// [paramresolver.Resolver]. Results may be deferred. It returns nil if one is null. The
// template must have an expression.
func (t Template) Expand(resultOf func(paramresolver.Expression) value.Value) value.Value {
	results := make([]value.Value, len(t.Expressions))
	for i, e := range t.Expressions {
		results[i] = resultOf(e)
	}

	if slices.ContainsFunc(results, value.IsNull) {
		return nil
	}

	if t.IsReplacedBy(results[0]) {
		return results[0]
	}

	var parts []value.Value

	end := 0
	for i, e := range t.Expressions {
		result := results[i]

		switch {
		case value.IsWhollyKnown(result):
			result = value.String(value.Format(result))
		case !value.IsDeferred(result):
			result = Placeholder(e.Source, result)
		}

		parts = append(parts, t.slice(end, e.Offset), result)
		end = e.Span().End
	}

	return value.Concat(append(parts, t.slice(end, len(t.Text)))...)
}

// Placeholder returns the deferred value of an expression whose result is not wholly known. It is
// shown as the source code of the expression.
func Placeholder(expression string, result value.Value) value.Value {
	return &value.Deferred{Source: expression, Reason: cmp.Or(value.FirstReason(result), value.ErrOpen)}
}
