// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package eval_test

import (
	"encoding/json"
	"errors"
	"os"
	"testing"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/bicep/eval"
)

var builtinTests = []exprTest{
	{"toObject(settings.zones, z => 'z${z}')", `{"z1": "1", "z2": "2"}`},
	{
		`toObject(items({ b: 1, a: 2 }), item => item.key, (item) => {
  size: item.value
})`,
		`{"a": {"size": 2}, "b": {"size": 1}}`,
	},
	{"empty('')", "true"},
	{"empty([])", "true"},
	{"empty({})", "true"},
	{"empty(null)", "true"},
	{"empty('a')", "false"},
	{"length('größe')", "5"},
	{"sys.length([1])", "1"},
	{"length({ a: 1 })", "1"},
	{"contains('abc', 'bc')", "true"},
	{"contains(['a'], 'b')", "false"},
	{"contains({ a: 1 }, 'a')", "true"},
	{"startsWith('abc', 'AB')", "true"},
	{"last(split('a/b/c', '/'))", `"c"`},
	{"contains({ s: 1 }, 'S')", "true"},
	{"{ s: 1 }.S", "1"},
	{"{ s: 1 }['S']", "1"},
	{"array[^1]", "[]"},
	{"array[^4]", `"a"`},
	{"format('{0}-{{{{context.resource.name}}}}-{1}', region, 1)", `"eu-{{context.resource.name}}-1"`},
	{"string(8080)", `"8080"`},
	{"string('a')", `"a"`},
	{"join(['a', 1, true], ',')", `"a,1,True"`},
	{"concat('a', 'b')", `"ab"`},
	{"toUpper('ö-a')", `"Ö-A"`},
	{"trim(' a ')", `"a"`},
	{"replace('a-b-c', '-', '')", `"abc"`},
	{"substring('größe', 2)", `"öße"`},
	{"substring('größe', 2, 2)", `"öß"`},
	{"take('größe', 3)", `"grö"`},
	{"skip('größe', 3)", `"ße"`},
	{"first('größe')", `"g"`},
	{"last('größe')", `"e"`},
	{"endsWith('größe', 'E')", "true"},
	{"int('12')", "12"},
	{"bool('True')", "true"},
	{"json('0.5')", "0.5"},
	{"range(2, 3)", "[2, 3, 4]"},
	{"take([1, 2, 3], 2)", "[1, 2]"},
	{"skip([1, 2, 3], 2)", "[3]"},
	{"first([1, 2])", "1"},
	{"last([])", "null"},
	{"concat([1], [2])", "[1, 2]"},
	{"union([1, 2], [2, 3])", "[1, 2, 3]"},
	{"map(settings.zones, (zone, i) => '${i}${zone}')", `["01", "12"]`},
	{"filter(range(0, 5), /* even */ (i) => i % 2 == 0)", "[0, 2, 4]"},
	{"union({ a: { b: 1 }, c: 1 }, { a: { d: 2 }, c: 2 })", `{"a": {"b": 1, "d": 2}, "c": 2}`},
	{"any('{{context.resource.name}}')", `"{{context.resource.name}}"`},
	{"concat('a-', '{{context.resource.name}}')", `"a-{{context.resource.name}}"`},
	{"items({ a: '{{context.resource.name}}' })[0].value", `"{{context.resource.name}}"`},
	{"replace('{{context.resource.properties.KEY}}', 'KEY', 'size')", `"{{context.resource.properties.size}}"`},
	{"trim(' {{context.resource.name}}')", `"{{context.resource.name}}"`},
	{"toUpper(1)", `"${toUpper(1)}"`},
	{"toUpper()", `"${toUpper()}"`},
	{"range(0, 100000)", `"${range(0, 100000)}"`},
	{"join('a', 'b')", `"${join('a', 'b')}"`},
	{"map([1], 'a')", `"${map([1], 'a')}"`},
	{"substring('a')", `"${substring('a')}"`},
	{"int('a')", `"${int('a')}"`},
	{"format()", `"${format()}"`},
	{"items('a')", `"${items('a')}"`},
	{"min(3, -1, 2)", "-1"},
	{"[lastIndexOf([1, 1, 2], 1), int(1), array([1]), range(1, 0), substring('a', 1)]", `[1, 1, [1], [], ""]`},
	{"[length(range(0, 10000)), length(padLeft('a', 16))]", "[10000, 16]"},
	{"max([1, 3, 2])", "3"},
	{"max([])", `"${max([])}"`},
	{"max([1, store.count])", `"${max([1, store.count])}"`},
	{"format('{0,3}|{0,-3}|', 'ö')", `"  ö|ö  |"`},
	{"format('{0:D3} {1,5:D3}', 0, -7)", `"000  -007"`},
	{"format('{0,3}', password)", `"${format('{0,3}', password)}"`},
	{"format('{0:N2}', 1)", `"${format('{0:N2}', 1)}"`},
	{"format('{1}', 1)", `"${format('{1}', 1)}"`},
	{"shallowMerge([{ a: { b: 1 } }, { a: { c: 2 } }])", `{"a": {"c": 2}}`},
	{"startsWith('ab${password}', 'a')", "true"},
	{"startsWith('ab${password}', 'abc')", `"${startsWith('ab${password}', 'abc')}"`},
	{"contains('a${password}', 'password')", `"${contains('a${password}', 'password')}"`},
}

func TestBuiltins(t *testing.T) { runExprTests(t, builtinTests) }

func TestFailingCalls(t *testing.T) {
	calls := []string{
		"substring('shop', 0, 8)", "substring('shop', 5)", "substring('shop', -1)", "bool('yes')", "int('1.5')",
		"toObject(['a', 'A'], k => k)", "1 / 0", "1 % 0", "range(0, -1)", "max([])", "format('{1}', 1)",
		"replace('a', '', 'b')", "padLeft('a', 3, 'ab')",
	}

	for _, call := range calls {
		t.Run(call, func(t *testing.T) {
			file := parse(t, "var result = 'a${"+call+"}'")

			d := eval.Diagnostic(evalResult(t, file, eval.Config{}).Value)
			if d == nil || !errors.Is(d, eval.ErrFailingCall) || file.Source.Code(d.Range) != call {
				t.Errorf("diagnostic = %v, want a failing call at %s", d, call)
			}
		})
	}
}

func TestCallsThatMayNotFail(t *testing.T) {
	exprs := []string{
		"true ? 1 : int('a')", "p.a ? 1 : int('a')", "p.a && bool('a')", "substring('a${p.a}', 0, 8)", "1 / p.a",
		"map(p.a, i => 1 / 0)", "int({ a: 'b', ...p }.a)", "map(union(p.a, [0]), i => 1 / i)",
	}

	for _, expr := range exprs {
		file := parse(t, "param p object\nvar result = "+expr)
		if diags := eval.Diagnostics(evalResult(t, file, eval.Config{})); len(diags) > 0 {
			t.Errorf("%s: diagnostics = %v, want none", expr, diags)
		}
	}
}

// TestRecordedValues compares results with those of "bicep build-params" 0.29.47.
func TestRecordedValues(t *testing.T) {
	contents, err := os.ReadFile("testdata/recorded.json")
	if err != nil {
		t.Fatal(err)
	}

	var recorded map[string]json.RawMessage
	if err := json.Unmarshal(contents, &recorded); err != nil {
		t.Fatal(err)
	}

	for expr, want := range recorded {
		t.Run(expr, func(t *testing.T) {
			checkValue(t, evalResult(t, parse(t, "var result = "+expr), eval.Config{}), string(want))
		})
	}
}

func TestUnsupportedOperandsDeferTheResult(t *testing.T) {
	for _, expr := range []string{
		"length(null)", "range(2147483647, 1)", "range(-2147483649, 1)", "filter([1], i => i)", "array(store.a)",
		"flatten([1])", "union(1, 2)", "union([1], 2)", "union({}, 1)", "intersection([password], [1])",
		"intersection([], {})", "intersection(1, 1)", "items({ a: 1, A: 2 })", "objectKeys({ a: 1, A: 2 })",
		"toObject([1], i => i)", "padLeft('a', 0)", "padLeft('a', 17)", "padLeft('a', 2, '')", "padLeft([], 2)",
		"indexOf('a', '')", "split('a', '')", "split('a${password}', '/')", "join([[]], '')", "format('{0:D2}', 'a')",
		"take('a', json('0.5'))", "json('0.5') + 1", "1 + json('0.5')", "object[?password]", "object[?[]]",
		"loadTextContent()", "toUpper('a', 'b')", "contains('a', 1)", "contains(null, 'a')", "'a' + 'b'", "'B' < 'a'",
	} {
		runExprTests(t, []exprTest{{expr, `"${` + expr + `}"`}})
	}
}
