// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package schema_test

import (
	"testing"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/schema"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

func TestLimits(t *testing.T) {
	partial := value.Concat(value.String("abc"), &value.Deferred{Source: "${name}"})
	spread := source.NewArray([]source.Node{{Value: &value.Deferred{Type: value.KindArray}, Spread: true}})

	tests := []struct {
		keywords string
		v        value.Value
		want     string
	}{
		{"minimum: 1, maximum: 1", value.Int(1), ""},
		{"minimum: 1", value.Int(0), "at least 1"},
		{"maximum: 1, readOnly: true", value.Int(2), "at most 1"},
		{"minimum: 1, exclusiveMinimum: true", value.Int(1), "greater than 1"},
		{"maximum: 0.1, exclusiveMaximum: true", value.Float(0.1), "less than 0.1"},
		{"minimum: 0, maximum: 2, exclusiveMinimum: true, exclusiveMaximum: true", value.Int(1), ""},
		{"minimum: 0.1, maximum: 0.1", value.Float(0.1), ""},
		{"uniqueItems: true", value.List{partial, partial, value.Int(1), value.Int(2)}, ""},
		{"minLength: 2", value.String("ä"), "a string with a length of at least 2"},
		{"maxLength: 2", partial, "a string with a length of at most 2"},
		{"maxLength: 3", partial, ""},
		{"minLength: 20, pattern: x", partial, ""},
		{"pattern: '^a$'", value.String("b"), `a string that matches "^a$"`},
		{`type: string, pattern: '\u0041'`, value.String("BAD"), ""},
		{"minItems: 1", value.List{}, "a list with a length of at least 1"},
		{"minItems: 2, items: { type: string }", spread, ""},
		{"uniqueItems: true", value.List{value.Int(1), value.Int(1)}, "a list without duplicates"},
		{"minProperties: 1", value.Map{}, "an object with a size of at least 1"},
		{"type: integer", partial, "an integer, not a string"},
		{"type: integer", &value.Deferred{}, ""},
		{"type: integer", value.UnknownOf(value.KindString), ""},
	}

	for _, test := range tests {
		s := objectWith(t, "a: { "+test.keywords+" }")
		properties := value.Map{"environment": value.String("e"), "a": test.v}

		got := ""
		for _, violation := range s.Validate(properties, schema.NullIsValue) {
			got = violation.Expected
		}

		if got != test.want {
			t.Errorf("%s: %v: got %q, want %q", test.keywords, test.v, got, test.want)
		}
	}
}
