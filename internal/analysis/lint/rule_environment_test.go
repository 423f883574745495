// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package lint_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/module"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/workspace"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/testing/fixture"
)

const cachesManifest = `namespace: Acme.Data
types:
  caches:
    apiVersions:
      2026-01-01:
        schema:
          properties:
            size: { type: string, default: small }
            label: { type: string }
            host: { type: string, readOnly: true }
            secrets: { readOnly: true, properties: { name: { type: string, readOnly: true }, url: { type: string } } }
`

func environmentWith(name, properties string) string {
	return fmt.Sprintf("resource %s 'Radius.Core/environments@2025-08-01-preview' = "+
		"{ name: '%s', properties: { %s } }\n",
		name, strings.ToLower(name), properties)
}

func packWith(fields string) string {
	return "resource pack 'Radius.Core/recipePacks@2025-08-01-preview' = { name: 'pack', properties: {\n" +
		"recipes: { 'Acme.Data/caches': { " + expand(fields) + " } } } }\n"
}

const bicepRecipe = "kind: 'bicep', source: 'a.io/m:1', "

// checkFindings compares the rule of each finding in some Bicep files, and the code that it points to.
// moduleCode is the module of all recipes, or "".
func checkFindings(t *testing.T, want, moduleCode string, sources ...string) {
	t.Helper()

	inputs := map[string]string{"types.yaml": cachesManifest}
	for i, code := range sources {
		inputs[fmt.Sprint(i, ".bicep")] = "param open object\nparam text string\nparam blank string = ''\n" + code
	}

	m, err := module.Parse(fixture.Files(map[string]string{"module": moduleCode}))
	if err != nil && moduleCode != "" {
		t.Fatal(err)
	}

	ws, err := workspace.Load(fixture.Files(inputs), workspace.Options{
		FindModule: func(module.Language, string) *module.Module { return m },
	})
	if err != nil {
		t.Fatal(err)
	}

	var got []string
	for _, d := range lintParameter(t, ws) {
		got = append(got, d.Rule+" "+spanOf(d, 0).Of(inputs[d.Range.File]))
	}

	if got := abbreviate(strings.Join(got, "; ")); got != want {
		t.Errorf("findings = %q, want %q in:\n%s%s", got, want, strings.Join(sources, ""), moduleCode)
	}
}

func TestSharedNamespace(t *testing.T) {
	in := func(name, namespace string) string {
		return environmentWith(name, "providers: { kubernetes: { namespace: "+namespace+" } }")
	}

	dev, prod := in("dev", "'a'"), in("prod", "'a'")
	conditional := strings.Replace(prod, "=", "= if (open.on)", 1)

	checkFindings(t, "shared-namespace namespace", "", dev+prod)

	for _, sources := range [][]string{
		{dev, prod},
		{dev + conditional},
		{conditional + dev},
		{dev + in("prod", "'b'")},
		{in("dev", "blank") + in("prod", "blank")},
		{in("dev", "open.a") + in("prod", "open.b")},
	} {
		checkFindings(t, "", "", sources...)
	}
}

func TestEmptyNamespace(t *testing.T) {
	const namespace = "context.runtime.kubernetes.namespace"

	for _, test := range []struct{ providers, expression, want string }{
		{"{}", namespace, "empty-namespace " + namespace},
		{"{}", namespace + ` == "" ? "a" : "b"`, ""},
		{"{}", "context.resource.name", ""},
		{"{}", `context.resource.name == "Prod"`, ""},
		{"null", namespace, "empty-namespace " + namespace},
		{"{ ...open }", namespace, ""},
		{"{ kubernetes: { namespace: 'a' } }", namespace, ""},
	} {
		checkFindings(t, test.want, "", packWith(bicepRecipe+"parameters: { a: '{{"+test.expression+"}}' }")+
			environmentWith("prod", "recipePacks: [pack.id], providers: "+test.providers))
	}
}

func TestMissingProvider(t *testing.T) {
	const (
		region, namespace = "context.aws.region", "context.runtime.kubernetes.namespace"
		listed            = "recipePacks: [pack.id]"
	)

	for _, test := range []struct{ properties, expression, want string }{
		{listed, region, "missing-provider " + region},
		{listed, "context.azure.resourceNameHash", "missing-provider context.azure.resourceNameHash"},
		{listed, namespace, "empty-namespace " + namespace},
		{listed, `context.resource.name == "a" ? ` + region + ` : "b"`, ""},
		{listed + ", providers: {}", region, "no-such-path " + region},
		{listed + ", providers: open", region, ""},
		{listed + ", providers: { aws: open }", region, ""},
		{"simulated: false", region, ""}, // the environment does not list the pack
	} {
		checkFindings(t, test.want, "", packWith(bicepRecipe+"parameters: { a: '{{"+test.expression+"}}' }")+
			environmentWith("prod", test.properties))
	}
}

func TestEnvironmentFields(t *testing.T) {
	aws := func(settings string) string { return "providers: { aws: { accountId: '1', " + settings + " } }" }
	override := func(parameters string) string {
		return "recipeParameters: { 'Acme.Data/caches': { " + parameters + " } }"
	}

	for want, all := range map[string][]string{
		"": {
			"bicepSettings: '/a/b', terraformSettings: blank",
			"providers: { aws: open, azure: null, other: { scope: 'a' } }",
			aws("region: blank"), aws("region: text"), aws("...open"), aws("region: 'A_b', other: 1"),
			override("tags: { c: 1 }"), override("tags: { A: 1, b: 1 }"), override("tags: { a: 1, ...open }"),
			override("parameters: 1"), override("outputs: {}"), override("outputs: { host: 'a', other: 'b' }"),
		},
		"recipe-field 'a/b'": {
			"bicepSettings: 'a/b'", "terraformSettings: 'a/b'", aws("region: 'a/b'"), "providers: 'a/b'",
			"providers: { aws: 'a/b' }", "providers: { kubernetes: { namespace: 'a/b' } }",
		},
		"recipe-field ''":                     {aws("region: ''")},
		"recipe-field 1":                      {aws("region: 1")},
		"recipe-field aws":                    {aws(""), aws("region: null")},
		"recipe-field regoin":                 {aws("regoin: 'a'")},
		"misplaced-key scope":                 {aws("scope: 'a'")},
		"unknown-recipe-parameter parameters": {override("parameters: {}")},
		"replaces-object tags":                {override("tags: { a: 2 }")},
		"no-such-name 'acme.data/caches'":     {"recipeParameters: { 'acme.data/caches': {} }"},
	} {
		for _, fields := range all {
			checkFindings(t, want, "", packWith(bicepRecipe+"parameters: { tags: { a: 1, b: 1 } }")+
				environmentWith("prod", "recipePacks: [pack.id], "+fields))
		}
	}
}
