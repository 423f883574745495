// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package matrix_test

import (
	"testing"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/matrix"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/paramresolver"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/testing/fixture"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// Each "#" is a gap. An expression expands to its last literal, or to null if it has none.
func TestTemplateWithGaps(t *testing.T) {
	for text, want := range map[string]any{
		`#-{{context.a ? 1 : "b#"}}-{{context.a ? 1 : 2}}!`: "#-b#-2!",
		`{{context.a ? 1 : true}}#`:                         "true#",
		`#{{context.a}}`:                                    nil,
		`{{context.a ? "#" : true}}`:                        true,
		`a{{context.#}}`:                                    value.Span{Start: 10, End: 11},
	} {
		partial := value.Text{Source: text}
		for i, r := range text {
			if r == '#' {
				partial.Gaps = append(partial.Gaps, value.Gap{Span: value.SpanOf("#").Shift(i)})
			}
		}

		var got any
		if template := matrix.Scan(partial.Value()); template.IsParsed() {
			got = fixture.Native(template.Expand(lastLiteral))
		} else {
			got, _ = template.BlockingGap(template.Expressions[0])
		}

		if got != want {
			t.Errorf("%s: got %v, want %v", text, got, want)
		}
	}
}

func lastLiteral(e paramresolver.Expression) value.Value {
	if literals := paramresolver.All[*paramresolver.Literal](e.Root); len(literals) > 0 {
		return literals[len(literals)-1].Value
	}

	return value.Null{}
}
