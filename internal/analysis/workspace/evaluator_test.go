// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package workspace_test

import (
	"errors"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/bicep/eval"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/bicep/syntax"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/workspace"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/testing/fixture"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

const evaluatorDeclarations = `
param label string = '{{context.resource.name}}'
param isProd bool
param prefix string
param tags object?
var size = '{{context.resource.properties.size}}'
var sizes = { S: 'small', L: size }
func has(list array, item string) bool => contains(list, item)
import { tags as shared, tag } from '../shared/a.bicep'
resource shopPack 'Radius.Core/recipePacks@2025-08-01-preview' = { name: 'shop' }
`

// evaluatorDiagnostics returns the diagnostics of an expression in the scope of
// [evaluatorDeclarations], and checks that they do not affect the value next to it.
func evaluatorDiagnostics(t *testing.T, expr string) diag.Diagnostics {
	t.Helper()

	code := evaluatorDeclarations + "var tested = " + expr + "\noutput result object = { value: tested, other: 1 }"

	files := fixture.Files(map[string]string{
		"packs/main.bicep": code,
		"packs/b.json":     `{ "S": { "sku": "small" } }`,
		"shared/a.bicep":   "var tags = { team: 'data' }",
		"x/e.txt":          "",
		"y/e.txt":          "",
	})

	w, err := workspace.Load(files, workspace.Options{})
	if err != nil {
		t.Fatal(err)
	}

	file := w.Bicep[0]
	if len(file.Errors) > 0 {
		t.Fatal(file.Errors)
	}

	evaluator := eval.New(file, w.EvalConfig(&workspace.Entrypoint{File: file}))
	result := evaluator.Eval(syntax.DeclsOf[*syntax.Output](file)[0].Value)
	if other := result.Get("other").Value; !value.Equal(other, value.Int(1)) {
		t.Errorf("the value next to %s is %v, want 1", expr, other)
	}

	return eval.Diagnostics(result)
}

func TestEvaluatorReports(t *testing.T) {
	const tooEarly = " this string before Radius resolves the expression in it. " +
		"Move the operation into the module, or use a condition inside the braces."

	tests := []struct {
		expr  string
		cause error
		want  string
	}{
		{
			"contains(['L'], '{{context.resource.properties.size}}')", workspace.ErrInspectedExpression,
			"Bicep calls contains with" + tooEarly,
		},
		{"size == 'S' ? 1 : 2", workspace.ErrInspectedExpression, "Bicep compares" + tooEarly},
		{"has(['L'], size)", workspace.ErrInspectedExpression, "Bicep calls contains with" + tooEarly},
		{"sizes[size]", workspace.ErrInspectedExpression, "Bicep looks up" + tooEarly},
		{"[for a in size: a]", workspace.ErrInspectedExpression, "Bicep loops over" + tooEarly},
		{
			"'a${toLower('${prefix}-${size}')}'", workspace.ErrInspectedExpression,
			"Bicep calls toLower with" + tooEarly,
		},
		{"replace(size, '_', '-')", workspace.ErrInspectedExpression, "Bicep calls replace with" + tooEarly},
		{"uniqueString(size)", workspace.ErrInspectedExpression, "Bicep calls uniqueString with" + tooEarly},
		{
			"loadTextContent('e.txt')", eval.ErrSkipped,
			`The file "e.txt" was not passed, so the values from it are not checked. Pass that file too.`,
		},
		{
			"dataUri(size)", eval.ErrSkipped,
			"The function dataUri is not evaluated, so the expressions in its arguments are not checked.",
		},
		{
			"isProd ? size : 'S'", eval.ErrSkipped,
			"This value is not known before deployment, so the expressions in it are not checked. " +
				"Pass values for the parameters that it depends on.",
		},
		{
			"context.resource.name", eval.ErrUndeclared,
			`The name "context" is not declared. Bicep itself has no context. ` +
				"In a recipe parameter, write the whole expression as a string, such as '{{context.resource.name}}'. " +
				"Radius resolves expressions nowhere else.",
		},
		{"tag", eval.ErrUndeclared, `The file "shared/a.bicep" does not declare "tag". Did you mean "tags"?`},
	}

	for _, test := range tests {
		t.Run(test.expr, func(t *testing.T) {
			diags := evaluatorDiagnostics(t, test.expr)
			if len(diags) != 1 || !errors.Is(diags[0], test.cause) {
				t.Fatalf("diagnostics = %v, want one with the cause %q", diags, test.cause)
			}

			if diff := cmp.Diff(test.want, diags[0].Text()); diff != "" {
				t.Errorf("message differs (-want +got):\n%s", diff)
			}
		})
	}
}

func TestEvaluatorAccepts(t *testing.T) {
	for _, expr := range []string{
		"empty(label) || label == 'a'",
		"true ? 'a' : toLower(size)",
		"isProd ? toLower('{{context.resource.name}}') : 'a'",
		"'''{{ a }} ${prefix} {{ context }}'''",
		"[isProd, '${prefix}-a', uniqueString(resourceGroup().id), tags!.team, empty(tags), isProd ? 1 : 2]",
		"[any(size), concat('a-', size), items({ a: size })[0].value, size ?? 'a', size == null]",
		"[replace('{{context.resource.properties.KEY}}', 'KEY', 'size'), trim(' {{context.resource.name}}')]",
		"format('{0}-{{{{context.resource.name}}}}', 'a')",
		"[shared.team, loadJsonContent('b.json').s.SKU]",
	} {
		if diags := evaluatorDiagnostics(t, expr); len(diags) > 0 {
			t.Errorf("%s: unexpected diagnostics: %v", expr, diags)
		}
	}
}
