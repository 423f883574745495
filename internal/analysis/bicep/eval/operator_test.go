// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package eval_test

import (
	"errors"
	"testing"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/bicep/eval"
)

var operatorTests = []exprTest{
	{"!true || true", "true"},
	{"true || false && false", "true"},
	{"false == false && false", "false"},
	{"'a' == 'A'", "false"},
	{"'a' != 'A'", "true"},
	{"'a' =~ 'A'", "true"},
	{"1 == 1", "true"},
	{"'1' == 1", "false"},
	{"null == null", "true"},
	{"null ?? null ?? 'a-{{context.resource.name}}'", `"a-{{context.resource.name}}"`},
	{"true || fail('a')", "true"},
	{"false && fail('b')", "false"},
	{"'c' ?? fail('d')", `"c"`},
	{"true ? 'e' : fail('f')", `"e"`},
	{"false ? 1 : true ? 2 : 3", "2"},
	{
		`region == 'us'
  // Comments may be anywhere.
  ? { a: 1 }
  : { b: (region == 'eu' && (
      true || false
    )) }`,
		`{"b": true}`,
	},
	{"5 + 2 * 3 - 1", "10"},
	{"7 / 2", "3"},
	{"-7 % 3", "-1"},
	{"1 < 2", "true"},
	{"2 <= 1", "false"},
	{"2 > 1", "true"},
	{"1 >= 2", "false"},
	{"[1 < 1, 1 <= 1, 1 > 1, 1 >= 1, 1 * 0, 1 ?? 2]", "[false, true, false, true, 0, 1]"},
	{"null != 'a${password}'", "true"},
	{"'a' !~ 'A'", "false"},
	{"1 =~ '1'", `"${1 =~ '1'}"`},
	{"'16' < '9'", "true"},
	{"'a' < 'B'", `"${'a' < 'B'}"`},
	{"9223372036854775807 + 1", `"${9223372036854775807 + 1}"`},
	{"'a${password}' == ''", "false"},
}

func TestOperators(t *testing.T) { runExprTests(t, operatorTests) }

func TestErrorInEitherOperandIsReported(t *testing.T) {
	const head = "param base int\nvar sizes = { small: 1 }\nvar extra = { count: sizes.smal }\nvar result = "

	for _, code := range []string{"base + extra.count", "extra.count + base"} {
		d := eval.Diagnostic(evalResult(t, parse(t, head+code), eval.Config{}).Value)
		if d == nil || !errors.Is(d, eval.ErrNoElement) {
			t.Errorf("%s: diagnostic = %v, want a missing element", code, d)
		}
	}
}
