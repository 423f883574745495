// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package schema_test

import (
	"testing"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/module"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/schema"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

func TestTypesOfBicep(t *testing.T) {
	const tagged = "@discriminator('kind')\nparam p { kind: 'a', n: int } | { kind: 'b' }"

	for _, test := range []struct{ declaration, accepted, rejected string }{
		{"param p int", "1", "json('1.5')"},
		{"@minValue(1)\nparam p int", "1", "0"},
		{"@maxValue(1)\ntype small = int\n@minValue(0)\nparam p small", "1", "2"},
		{"@maxLength(2)\nparam p string", "'éé${s}'", "'a😀'"},
		{"@minLength(2)\nparam p array", "[...a]", "[s]"},
		{"@maxLength(1)\nparam p array", "[1, ...a]", "[1, 2, ...a]"},
		{"@allowed(['a'])\nparam p string", "s", "'b'"},
		{"@allowed([s])\nparam p string", "'b'", "1"},
		{"@allowed(['a'])\nparam p array", "['a']", "[null]"},
		{"@allowed(['a', null])\nparam p array", "[null]", "['b']"},
		{"@allowed([['a']])\nparam p array", "['a']", "'a'"},
		{"param p ('a' | null)[]", "[null]", "['b']"},
		{"param p [int, string]", "[...a, 1, 'a']", "[1, 1]"},
		{"param p { n: int, m: int? }", "{ N: 1 }", "{ N: 'a' }"},
		{"param p { n: int }", "{ ...o }", "{ n: null }"},
		{"param p { *: int }", "{ n: null }", "{ n: 'a' }"},
		{tagged, "{ kind: 'b' }", "{ KIND: 'a' }"},
		{tagged, "{ kind: s }", "{ kind: 'c' }"},
	} {
		for want, argument := range []string{test.accepted, test.rejected} {
			m, err := module.Parse([]*source.File{source.NewFile("main.bicep", test.declaration+
				"\nparam s string\nparam a array\nparam o object\noutput result object = { v: "+argument+" }")})
			if err != nil {
				t.Fatal(err)
			}

			if got := m.Input("p").Validate(m.Outputs["result"].Field("v")); len(got) != want {
				t.Errorf("%s with %s: violations = %v, want %d", test.declaration, argument, got, want)
			}
		}
	}
}

func TestOnlyCase(t *testing.T) {
	s := &schema.Schema{Enum: value.List{value.String("Small"), value.Bool(true)}}

	for v, want := range map[value.String]bool{"small": true, "smal": false, "true": false} {
		if got := s.Match(v).OnlyCase; got != want {
			t.Errorf("%s: OnlyCase = %t, want %t", v, got, want)
		}
	}
}
