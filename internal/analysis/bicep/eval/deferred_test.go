// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package eval_test

import (
	"errors"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/bicep/eval"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/testing/fixture"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

var deferredTests = []exprTest{
	{"password", `"${password}"`},
	{"store.name", `"store-eu"`},
	{"store.id", `"${store.id}"`},
	{"shared", `"${shared}"`},
	{"other.x", `"${other.x}"`},
	{
		"{ a: prefixed('a'), b: az.resourceGroup().location, c: network.outputs.id }",
		`{"a": "x-a", "b": "${az.resourceGroup().location}", "c": "${network.outputs.id}"}`,
	},
	{"optional", "null"},
	{"notOptional", `"${notOptional}"`},
	{"spreadLater", `[{"...": "${notOptional}", "a": "", "b": 2}, [1, "${...notOptional}"]]`},
	{"spreadLater[0].b", "2"},
	{"spreadLater[0].c", `"${spreadLater[0].c}"`},
	{"empty(spreadLater[0])", `"${empty(spreadLater[0])}"`},
	{"spreadLater[1][0]", `"${spreadLater[1][0]}"`},
	{"{ a: 1, ...optional }", `{"a": 1}`},
	{"[1, ...optional]", "[1]"},
	{"concat(password, '-a')", `"${password}-a"`},
	{"join(['a', password], '-')", `"a-${password}"`},
	{"format('{0}b', password)", `"${password}b"`},
	{"optional!.zone", `"${optional!.zone}"`},
	{"optional.?zone", "null"},
	{"password == 'a' ? 1 : 2", `"${password == 'a' ? 1 : 2}"`},
	{"region", `"eu"`},
	{"union({ a: { b: 1 } }, { a: store.tags }).a.b", `"${union({ a: { b: 1 } }, { a: store.tags }).a.b}"`},
	{"union({ a: store.tags }, { a: { b: 1 } }).a.b", `1`},
	{"union({ a: store.tags }, { a: { b: 1 } }).a.c", `"${union({ a: store.tags }, { a: { b: 1 } }).a.c}"`},
	{"union(store.tags, { a: { b: 1 } }).a.?c", `"${union(store.tags, { a: { b: 1 } }).a.?c}"`},
	{"union(store.tags, { a: null }).a", `"${union(store.tags, { a: null }).a}"`},
	{"union(store.tags, { a: 1 }).a", `1`},
	{"union({ a: 1 }, store.tags, { a: null }).a", `"${union({ a: 1 }, store.tags, { a: null }).a}"`},
	{"union({ a: 1 }, { a: {} }).a", `"${union({ a: 1 }, { a: {} })}"`},
	{"{ ...{ a: 1 }, '${password}': 2 }.a", `"${{ ...{ a: 1 }, '${password}': 2 }.a}"`},
	{"{ A: 1, ...store.tags, a: 2 }.A", `2`},
	{"items({ a: 1, ...store.tags })", `"${items({ a: 1, ...store.tags })}"`},
	{"union(['a'], [password, 'a'])", `["a", "${password}"]`},
	{"length(union(['a'], [password]))", `"${length(union(['a'], [password]))}"`},
	{"indexOf([password, 'a'], 'a')", `"${indexOf([password, 'a'], 'a')}"`},
	{"concat(store.a, store.b)", `"${concat(store.a, store.b)}"`},
	{"contains('<nil>', null)", `"${contains('<nil>', null)}"`},
	{"take('😀', 1)", `"${take('😀', 1)}"`},
	{"json('1e-99999999')", `"${json('1e-99999999')}"`},
	{"sort([1, 2], (a, b) => false)", `"${sort([1, 2], (a, b) => false)}"`},
	{"map(['A', password], s => toLower(s))", `["a", "${toLower(s)}"]`},
	{"[for s in ['A', password]: toLower(s)]", `["a", "${toLower(s)}"]`},
}

func TestDeferredValues(t *testing.T) { runExprTests(t, deferredTests) }

func TestDeferredReasons(t *testing.T) {
	file := parse(t, "param n int\nresource db 'A.B/c@1' = {}\nvar result = [n + 1, dataUri('a'), db.id, -true]")
	result := evalResult(t, file, eval.Config{})

	reason := func(i int) error {
		deferred, ok := result.Index(i).Value.(*value.Deferred)
		if !ok {
			t.Fatalf("element %d is not deferred", i)
		}

		return deferred.Reason
	}

	if unset, ok := errors.AsType[*eval.UnsetParameterError](reason(0)); !ok || unset.Name != "n" {
		t.Errorf("reason = %v, want the unset parameter n", reason(0))
	}

	if unknown, ok := errors.AsType[*eval.UnknownFunctionError](reason(1)); !ok || unknown.Call.Name != "dataUri" {
		t.Errorf("reason = %v, want the unknown function dataUri", reason(1))
	}

	for i, want := range map[int]error{2: eval.ErrDeployTime, 3: eval.ErrUnsupported} {
		if !errors.Is(reason(i), want) {
			t.Errorf("reason = %v, want %v", reason(i), want)
		}
	}
}

func TestDiagnostics(t *testing.T) {
	const declarations = `
param options object = {}
var sizes = { S: 'small', L: 'large' }
func again(a int) int => again(a)
import { hidden } from 'missing.bicep'
import { tags as shared, tag } from 'shared.bicep'
resource shopPack 'A.B/c@1' = { name: 'shop' }
resource last 'A.B/c@1' = {}
var result = { value: tested, other: 1 }
var tested = `

	tests := []struct {
		expr       string
		cause      error
		code, want string
	}{
		{
			"hidden", eval.ErrSkipped, "'missing.bicep'",
			`The file "missing.bicep" was not passed, so the values from it are not checked. Pass that file too.`,
		},
		{
			"loadJsonContent('missing.json').a", eval.ErrSkipped, "loadJsonContent('missing.json')",
			`The file "missing.json" was not passed, so the values from it are not checked. Pass that file too.`,
		},
		{
			"loadFileAsBase64('b.json')", eval.ErrSkipped, "loadFileAsBase64('b.json')",
			"The result of loadFileAsBase64 is not evaluated, so it is not checked.",
		},
		{
			"empty(options) ? fail('Pass options.') : 1", eval.ErrSkipped, "fail('Pass options.')",
			"The file rejects its parameters: Pass options.",
		},
		{"shopPak.id", eval.ErrUndeclared, "shopPak", `The name "shopPak" is not declared. Did you mean "shopPack"?`},
		{
			"recipes.id", eval.ErrUndeclared, "recipes",
			`The name "recipes" is not declared. The file has "shopPack" and "last".`,
		},
		{
			"Standard", eval.ErrUndeclared, "Standard",
			`The name "Standard" is not declared. Declare it or, if it is literal text, put it in single quotes.`,
		},
		{"sizes.M1", eval.ErrUndeclared, "M1", `sizes has no element "M1".`},
		{"tag", eval.ErrUndeclared, "tag", `The file "shared.bicep" does not declare "tag". Did you mean "tags"?`},
		{"[tested]", eval.ErrInvalid, "[tested]", "This value depends on itself. Remove the circular reference."},
		{"again(1)", eval.ErrInvalid, "func again(a int) int => again(a)", "This function calls itself."},
		{
			"[for a in [1, 2]: if (a > 1) a]", eval.ErrInvalid, "a > 1",
			"Only the loop of a resource or a module can have an if. Loop over filter(…) instead.",
		},
		{"{ a: 1, a: 2 }", eval.ErrInvalid, "a", `The object has "a" twice. Remove one of them.`},
	}

	files := newFileSet(map[string]string{"shared.bicep": "var tags = {}", "b.json": "{}"})

	for _, test := range tests {
		t.Run(test.expr, func(t *testing.T) {
			file := parse(t, declarations+test.expr)
			result := evalResult(t, file, eval.Config{Files: files})
			checkValue(t, result.Get("other"), "1")

			diags := eval.Diagnostics(result)
			if len(diags) != 1 || !errors.Is(diags[0], test.cause) {
				t.Fatalf("diagnostics = %v, want one with the cause %q", diags, test.cause)
			}

			got := []string{file.Source.Code(diags[0].Range), diags[0].Text()}
			if diff := cmp.Diff([]string{test.code, test.want}, got); diff != "" {
				t.Errorf("diagnostic differs (-want +got):\n%s", diff)
			}
		})
	}
}

func TestDeferredResultsKeepKindAndReason(t *testing.T) {
	tests := map[string]value.Kind{
		"toLower(p.a)":                   value.KindString,
		"p.a == 1":                       value.KindBool,
		"p.a + 1":                        value.KindNumber,
		"p.a ?? 1":                       value.KindAny,
		"{ ...p }.a":                     value.KindAny,
		"items({ ...p })":                value.KindArray,
		"length([...p.a])":               value.KindNumber,
		"length(union([1], [{ a: p }]))": value.KindNumber,
	}

	for expr, want := range tests {
		t.Run(expr, func(t *testing.T) {
			result := evalResult(t, parse(t, "param p object\nvar result = "+expr), eval.Config{}).Value
			if result.Kind() != want {
				t.Errorf("kind = %v, want %v", result.Kind(), want)
			}

			reason := value.FirstReason(result)
			if unset, ok := errors.AsType[*eval.UnsetParameterError](reason); !ok || unset.Name != "p" {
				t.Errorf("reason = %v, want the unset parameter p", reason)
			}
		})
	}
}

func TestOnDefer(t *testing.T) {
	var got []any
	config := eval.Config{OnDefer: func(d eval.Deferral) error {
		for _, n := range slices.Concat(d.Literals, d.References) {
			got = append(got, fixture.Native(n.Value))
		}

		return errors.ErrUnsupported
	}}

	n := evalResult(t, parse(t, "param p bool\nvar result = [for x in ['b']: p ? 'a' : x]"), config).Index(0)
	if diff := cmp.Diff([]any{"a", "${p}", "b"}, got); diff != "" {
		t.Errorf("literals and references differ (-want +got):\n%s", diff)
	}

	if !errors.Is(value.FirstReason(n.Value), errors.ErrUnsupported) || len(n.Branches) != 2 || len(n.Literals) != 1 {
		t.Errorf("result = %+v, want the added reason, two branches and a literal", n)
	}
}
