// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package eval_test

import (
	"testing"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/bicep/eval"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

func TestArgumentsAreValidated(t *testing.T) {
	tests := []struct{ code, valid, invalid string }{
		{"param p 'S' | 'M' | null", "'M'", "'L'"},
		{"param p ('S' | null)[]", "[null]", "['L']"},
		{"param p 1 | int", "2", "true"},
		{"param p [int, string]", "[1, 'a']", "['a', 1]"},
		{"param p [1 | 'a']", "['a']", "[1, 1]"},
		{"param p { *: int }", "{ a: 1 }", "{ a: [] }"},
		{"@sealed()\nparam p { a: int? }", "{}", "{ b: 1 }"},
		{"@allowed([1])\nparam p int", "'1'", "2"},
		{"@maxValue(2)\ntype t = int\nparam p t", "2", "3"},
		{"type t = { a: t? }\nparam p t", "{ a: {} }", "{ a: { a: 1 } }"},
		{"@discriminator('k')\nparam p { k: 'a' } | { k: 'b', n: int }", "{ k: 'a' }", "{ k: 'b' }"},
		{"@discriminator('k')\nparam p { k: 'a' | 'b' } | { k: 'c' }", "{ k: 'b' }", "1"},
		{"@discriminator('k')\nparam p object", "{}", "1"},
	}

	for _, test := range tests {
		for want, argument := range []string{test.valid, test.invalid} {
			arguments := eval.New(parse(t, "param p = "+argument), eval.Config{}).Arguments()
			if got := eval.New(parse(t, test.code), eval.Config{Arguments: arguments}).Errors(); len(got) != want {
				t.Errorf("%s with %s: errors = %v, want %d", test.code, argument, got, want)
			}
		}
	}
}

func TestParameterSources(t *testing.T) {
	file := parse(t, "param a string = 'a'\nparam b 'b' = 'b'\n@secure()\ntype t = string\n"+
		"param c t[] = ['c']\nparam d t = ''\nvar result = [a, b, c, d]")
	inherited := eval.New(parse(t, "extends 'base'\nparam a = 'x'"), eval.Config{}).Arguments()
	x := value.String("x")

	for want, config := range map[string]eval.Config{
		`["x", "b", ["c"], ""]`:            {Implicit: value.Map{"a": x, "b": x, "c": x}},
		`["a", "b", "${c}", ""]`:           {OmitSecure: true},
		`["${a}", "${b}", "${c}", "${d}"]`: {IgnoreDefaults: true},
		`["x", "${b}", "${c}", "${d}"]`:    {Arguments: inherited},
	} {
		checkValue(t, evalResult(t, file, config), want)
	}
}
