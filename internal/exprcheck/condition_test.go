// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package exprcheck_test

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/exprcheck"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/paramresolver"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/testing/fixture"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

func TestConstantConditions(t *testing.T) {
	const general = "Write a full comparison, or use a conditional expression."

	runWarningTests(t, exprcheck.ConstantConditions, []warningTest{
		{
			`{{⟦"M"⟧ || context.resource.name == "S"}}`,
			`"M" alone is always true. Write a full comparison: context.resource.name == "M".`,
		},
		{"{{⟦false⟧ && context.resource.name}}", "false alone is always false. " + general},
		{`{{context.resource.name && ⟦"a"⟧}}`, `"a" alone is always true. ` + general},
		{`{{context.resource.name || ⟦null⟧}}`, "null alone is always false. " + general},
		{`{{context.resource.name != "a" || ⟦"b"⟧}}`, `"b" alone is always true. ` + general},
		{`{{context.resource.name != null && ⟦"b"⟧}}`, `"b" alone is always true. ` + general},
		{`{{context.resource.name || context.resource.id || ⟦"c"⟧}}`, `"c" alone is always true. ` + general},
		{"{{context.resource.name && !⟦0⟧}}", "0 alone is always false. " + general},
		{"{{⟦1⟧ ? context.resource.name : 2}}", "1 alone is always true. " + general},
		{
			`{{⟦!context.resource.name != "S "⟧}}`,
			`The "!" applies only to the first value here, so this is always true. Write a == b.`,
		},
		{
			`{{context.resource.properties.size == "S" || ⟦"M"⟧ ? 1 : 2}}`,
			`"M" alone is always true. Write a full comparison: context.resource.properties.size == "M".`,
		},
		{
			`{{⟦!context.resource.properties.size == "S"⟧}}`,
			`The "!" applies only to the first value here, so this is always false. Write a != b.`,
		},
		{
			`{{context.resource.properties.size || ⟦"S"⟧}}`,
			`"S" alone is always true. For a default, write context.resource.properties.size == null ? "S" : ` +
				"context.resource.properties.size.",
		},
	})
}

func TestConstantConditionAdviceWorks(t *testing.T) {
	const x, name = "context.resource.properties.x", "context.application.name"

	// An ellipsis in pasted stands for the advice. want has the result for each value of x, which is
	// also the name of the application if it is a string.
	tests := []struct {
		written, pasted string
		want            map[string]string
	}{
		{x + ` == "S" || "M"`, x + ` == "S" || …`, map[string]string{`"S"`: `true`, `"M"`: `true`, `"L"`: `false`}},
		{x + ` != "S" && "M"`, x + ` != "S" && …`, map[string]string{`"S"`: `false`, `"M"`: `false`, `"L"`: `true`}},
		{x + ` || ""`, "…", map[string]string{`null`: `""`, `"a"`: `"a"`}},
		{x + ` || true`, "…", map[string]string{`null`: `true`, `false`: `false`}},
		{x + ` || 3`, "…", map[string]string{`null`: `3`, `0`: `0`}},
		{name + ` || "shared"`, "…", map[string]string{`null`: `"shared"`, `""`: `"shared"`, `"a"`: `"a"`}},
	}

	expression := regexp.MustCompile(`(?:write|comparison:) (.*)\.$`)

	for _, test := range tests {
		warning := exprcheck.ConstantConditions(paramresolver.Scan("{{" + test.written + "}}"))[0]
		pasted := "{{" + strings.Replace(test.pasted, "…", expression.FindStringSubmatch(warning.Message)[1], 1) + "}}"

		for v, want := range test.want {
			context := fmt.Sprintf(`{"resource": {"properties": {"x": %s}}, "application": {"name": %[1]s}}`, v)

			got, diags := paramresolver.Resolver{Context: fixture.Value(t, context)}.Resolve(value.String(pasted))
			if !value.Equal(got, fixture.Value(t, want)) || len(diags) > 0 {
				t.Errorf("%s with %s = %v and %v, want %s", pasted, v, got, diags, want)
			}
		}
	}
}

func TestConstantConditionsReportsBothOperands(t *testing.T) {
	diags := exprcheck.ConstantConditions(paramresolver.Scan("{{true && true ? context.resource.name : 1}}"))
	if len(diags) != 2 {
		t.Errorf("got %v, want two warnings", diags)
	}
}

// abbreviations expands the paths in the tests of ||.
var abbreviations = strings.NewReplacer(
	"A", "context.resource.properties.a", "B", "context.resource.properties.b",
	"NONE", "context.resource.properties.none", "LATER", "context.resource.properties.later",
	"NAME", "context.resource.name", "DB", "context.resource.connections.db.name", "REGION", "context.aws.region",
)

// resolverWith returns a resolver whose context has the properties a and b, given as JSON.
func resolverWith(t *testing.T, a, b string) paramresolver.Resolver {
	t.Helper()

	return paramresolver.Resolver{Context: fixture.Value(t, fmt.Sprintf(`{"resource": {
		"name": "orders",
		"properties": {"a": %s, "b": %s, "later": {"$unknown": "any"}},
		"connections": {"db": {"name": "db"}}
	}}`, a, b))}
}

func TestOrDefault(t *testing.T) {
	const unknownString = `{"$unknown": "string"}`

	tests := []struct {
		expression, a, b string
		warns            bool
	}{
		{"A || B", `"h"`, `"i"`, true},
		{"A || B", `0`, `[]`, true},
		{"A || (NONE || B)", `"h"`, `"i"`, true},
		{"A || NAME", `null`, `null`, true},
		{"NAME || A", `null`, `null`, true},
		{"A || NAME", unknownString, `null`, true},
		{"A || REGION", `"h"`, `null`, true},
		{"A || DB", `"h"`, `null`, true},
		{"B ? A || NAME : 1", `"h"`, `true`, true},

		// An operand is a bool, or may be one.
		{"A || B", `false`, `"i"`, false},
		{"A || NAME || B", `"h"`, `true`, false},
		{"A || B", `null`, `"i"`, false},
		{"A || DB", `null`, `null`, false},
		{"A || B", unknownString, `"i"`, false},
		{"A || NAME", `{"$unknown": "bool"}`, `null`, false},
		{"LATER || NAME", `null`, `null`, false},

		// It is not a result that joins only paths with ||.
		{"NAME", `null`, `null`, false},
		{"A && B", `"h"`, `"i"`, false},
		{"A || B ? 1 : 2", `"h"`, `"i"`, false},
		{"!(A || B)", `"h"`, `"i"`, false},
		{"A || B || false", `"h"`, `"i"`, false},
		{"A || B || A && B", `"h"`, `"i"`, false},

		// The branch is not selected, or may not be.
		{"B ? A || NAME : 1", `"h"`, `false`, false},
		{"LATER ? A || NAME : 1", `"h"`, `null`, false},
	}

	for _, test := range tests {
		input := value.String("{{" + abbreviations.Replace(test.expression) + "}}")

		diags := exprcheck.All(input, resolverWith(t, test.a, test.b).Read)
		if len(diags) > 1 || (len(diags) == 1) != test.warns {
			t.Errorf("%+v: got %v", test, diags)
		}
	}
}

func TestOrDefaultAdviceWorks(t *testing.T) {
	input := abbreviations.Replace("{{NAME ? (A || B) || NAME : 1}}")
	forms := regexp.MustCompile(`For a default, write (.*)\. For a bool, write (.*)\.$`)

	for _, test := range []struct{ a, b, want string }{
		{`"h"`, `"i"`, "h"}, {`null`, `"i"`, "i"}, {`""`, `null`, "orders"},
	} {
		resolver := resolverWith(t, test.a, test.b)

		warning := exprcheck.All(value.String(input), resolver.Read)[0]
		advice, span := forms.FindStringSubmatch(warning.Message), warning.Excerpt.Span

		for i, want := range []value.Value{value.String(test.want), value.Bool(true)} {
			pasted := value.String(input[:span.Start] + advice[i+1] + input[span.End:])

			got, diags := resolver.Resolve(pasted)
			if diags = append(diags, exprcheck.All(pasted, resolver.Read)...); got != want || len(diags) > 0 {
				t.Errorf("%s with %+v = %v and %v, want %v and no warning", pasted, test, got, diags, want)
			}
		}
	}
}
