// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package source_test

import (
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// Every byte keeps its position through any sequence of slices and concatenations.
func TestRangeOfThroughSliceAndBuilder(t *testing.T) {
	file := source.NewFile("file", "abcdefg\nhijklmn") // no byte occurs twice

	rapid.Check(t, func(t *rapid.T) {
		nodes := []source.Node{file.Contents()}

		for range rapid.IntRange(1, 5).Draw(t, "concatenations") {
			var b source.Builder
			for range rapid.IntRange(1, 3).Draw(t, "parts") {
				part := nodes[rapid.IntRange(0, len(nodes)-1).Draw(t, "part")]
				b.Append(part.Slice(drawSpan(t, len(value.Format(part.Value)))))
			}

			nodes = append(nodes, b.Node(nodes[0].Range))
		}

		for _, node := range nodes {
			for i, r := range value.Format(node.Value) {
				if got := file.Code(node.RangeOf(value.Span{Start: i, End: i + 1})); got != string(r) {
					t.Fatalf("byte %d of %q is located at %q", i, node.Value, got)
				}
			}
		}
	})
}

func TestRangeWithinInterpolation(t *testing.T) {
	file := source.NewFile("file", "v = 'cd'; 'ab${v}ef'")
	find := func(code string) source.Node {
		start := strings.Index(file.Text, code)
		return file.Slice(start, start+len(code))
	}

	var b source.Builder

	b.Append(find("ab"))
	b.Interpolate(find("cd"), find("${v}").Range)
	b.Append(find("ef"))

	node := b.Node(find("'ab${v}ef'").Range)
	spanOf := func(s string) value.Span { return value.SpanOf(s).Shift(strings.Index("abcdef", s)) }

	tests := []struct{ scope, span, want string }{
		{"cd", "d", "d"},
		{"cde", "d", "${v}"},
		{"de", "de", "${v}e"},
		{"bc", "bc", "b${v}"},
		{"bcde", "bcde", "b${v}e"},
	}

	for _, test := range tests {
		if got := file.Code(node.RangeWithin(spanOf(test.scope), spanOf(test.span))); got != test.want {
			t.Errorf("%q within %q is located at %q, want %q", test.span, test.scope, got, test.want)
		}
	}
}

func TestOriginAt(t *testing.T) {
	var b source.Builder
	b.Append(source.Node{Value: &value.Deferred{Source: "${a}"}})
	b.Append(source.Node{Value: value.String("RR"), Origin: source.Origin{Raw: true}})
	b.Append(b.Node(diag.Range{}).Slice(value.Span{Start: 4, End: 5}))
	b.Append(source.Node{Value: value.String("b")})

	for i, r := range "${a}RRRb" {
		if got := b.Node(diag.Range{}).OriginAt(i); got.Raw != (r == 'R') {
			t.Errorf("OriginAt(%d) = %+v for %q", i, got, r)
		}
	}
}
