// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package module_test

import (
	"fmt"
	"testing"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/module"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// bicepValue evaluates an expression, in which the parameters s, o and a are deferred.
func bicepValue(t *testing.T, code string) value.Value {
	t.Helper()

	file := source.NewFile("", "param s string\nparam o object\nparam a array\noutput result object = { v: "+code+" }")

	return parse(t, file).Outputs[module.ResultOutput].Field("v")
}

func TestPartlyKnownArguments(t *testing.T) {
	for _, test := range []struct{ constraint, condition, accepted, rejected string }{
		{"map", "true", "o", "a"},
		{"list(number)", "true", "[null, s]", "[s, 'x']"},
		{"tuple([number])", "true", "[...a, 1]", "[1, s]"},
		{"object({ a = bool })", "true", "{ ...o }", "{ b: s }"},
		{"mystery", "var.v.a != null", "{ a: s }", "{ a: null }"},
		{"any", "length(var.v) > 1", "{ a: 1, ...o }", "{ a: s }"},
		{"any", "can(var.v.a)", `{ '\${"a"}': 1 }`, "{ b: 1 }"},
		{"string", `var.v == "a-b"`, "'a-${s}'", "'b-${s}'"},
		{"list(mystery)", "var.v != 2", "1", "2"},
		{"number", "var.v == local.n || var.v == 3 && var.n == 2", "3", "2"},
		{"number", "true", `'\${1}'`, `'$\${1}'`},
	} {
		code := fmt.Sprintf("variable v {\ntype = %s\nvalidation {\ncondition = %s\nerror_message = \"No.\"\n}\n}",
			test.constraint, test.condition)
		input := parse(t, source.NewFile("main.tf", "locals { n = 1 }\n"+code)).Input("v")

		for want, argument := range []string{test.accepted, test.rejected} {
			if got := input.Validate(bicepValue(t, argument)); len(got) != want {
				t.Errorf("%s as %s: violations = %v, want %d", argument, test.constraint, got, want)
			}
		}
	}
}

func TestFindFailingTemplate(t *testing.T) {
	for code, want := range map[string]string{
		"{ a: ['b', '%{x}'] }": "a[1]%{", "{ '%{x}': 1 }": value.PathOf("%{x}").String() + "%{",
		`'${s}\${x}'`: "${", `'\${${s}}'`: "", "['%%{x}', s]": "",
	} {
		if path, opening := module.FindFailingTemplate(bicepValue(t, code)); path.String()+opening != want {
			t.Errorf("FindFailingTemplate(%s) = %s, %q, want %s", code, path, opening, want)
		}
	}
}

func TestErrorMessageIsOnePrintableLine(t *testing.T) {
	const code = "variable v {\nvalidation {\ncondition = false\nerror_message = \" a\\n  b\\u001b\"\n}\n}"

	got := parse(t, source.NewFile("main.tf", code)).Input("v").Validate(value.Int(1))
	if len(got) != 1 || got[0].Reason != `"a b"` {
		t.Errorf(`violations = %v, want one with the reason "a b"`, got)
	}
}
