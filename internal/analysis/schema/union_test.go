// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package schema_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/schema"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

func TestUnion(t *testing.T) {
	const flags, numbers = "nullable: true, x-radius-sensitive: true", "additionalProperties: { type: number }"

	property := func(keywords string) string { return "properties: { a: { " + keywords + " } }" }
	parse := func(keywords string) *schema.Schema { return objectWith(t, "p: { "+keywords+" }").Properties["p"] }
	required := property("") + ", required: [a]"

	options := cmp.Options{
		cmp.Comparer(func(_, _ diag.Range) bool { return true }),
		cmp.Transformer("sort", func(l value.List) []value.Value {
			return slices.SortedFunc(slices.Values(l), func(a, b value.Value) int {
				return strings.Compare(value.Format(a), value.Format(b))
			})
		}),
	}

	for _, test := range []struct{ a, b, want string }{
		{"type: integer", "type: number", "type: number"},
		{"type: string", "type: boolean", ""},
		{"readOnly: true, additionalProperties: false, enum: [a]", flags, flags},
		{"enum: [a, b]", "enum: [b, c]", "enum: [a, b, c]"},
		{"items: { type: string }", "items: { type: boolean }", "items: {}"},
		{"additionalProperties: { type: integer }", numbers, numbers},
		{required, "", ""},
		{required, "properties: { b: {} }", "properties: { a: {}, b: {} }"},
		{property("default: x"), property(""), property("default: x, nullable: true")},
		{property("default: x"), required, property("default: x")},
	} {
		for _, c := range [][3]string{
			{test.a, test.b, test.want}, {test.b, test.a, test.want}, {test.a, test.a, test.a},
		} {
			if diff := cmp.Diff(parse(c[2]), schema.Union(parse(c[0]), parse(c[1])), options); diff != "" {
				t.Errorf("union of {%s} and {%s} (-want +got):\n%s", c[0], c[1], diff)
			}
		}
	}

	if got := schema.Union(parse("default: a"), parse("default: b")).Default; got != value.String("a") {
		t.Errorf("default = %v, want the first", got)
	}
}

func TestAt(t *testing.T) {
	s := objectWith(t, "list: { items: {} }, secret: { x-radius-sensitive: true }")

	for path, want := range map[*value.Path]*schema.Schema{
		nil: s, value.PathOf("list").Item(1): s.Properties["list"].Items,
		value.PathOf("secret", "a"): s.Properties["secret"], value.PathOf("other", "a"): nil,
	} {
		if got := s.At(path); got != want {
			t.Errorf("At(%s) = %v, want %v", path, got, want)
		}
	}
}

func TestSensitiveElements(t *testing.T) {
	for _, keyword := range []string{"items", "additionalProperties"} {
		if !objectWith(t, "a: { "+keyword+": { type: string, x-radius-sensitive: true } }").HasSensitive() {
			t.Errorf("%s: HasSensitive() = false", keyword)
		}
	}
}
