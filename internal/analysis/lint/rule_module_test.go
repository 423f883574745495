// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package lint_test

import (
	"testing"
)

func TestRecipeAgainstModule(t *testing.T) {
	const (
		short   = "@maxLength(3)\nparam a string"
		allowed = "@allowed(['Small'])\nparam a string"
		outputs = "output h string = ''\n@secure()\noutput s string = ''\n"
		result  = "output result object = { other: 1 }"
		secrets = "secrets: { url: 's' }"
	)

	for _, test := range []struct{ module, fields, want string }{
		{short, "parameters: { a: '{{$.size}}' }", "invalid-input '{{$.size}}'"},
		{short, `parameters: { a: '{{$.size == "small" ? "s" : $.size}}' }`, ""},
		{allowed, `parameters: { a: '{{$.label == null ? "Small" : $.label}}' }`, ""},
		{short, "parameters: { a: 'long', ...open }", ""},
		{short, "parameters: { ...open }", ""},
		{short, "", "missing-input 'Acme.Data/caches'"},
		{allowed, "parameters: { a: '{{$.size}}' }", "input-case '{{$.size}}'"},
		{"param a int", "parameters: { a: text }", ""},
		{"param a int", "parameters: { a: '{{context.resource.name}}' }", "invalid-input '{{context.resource.name}}'"},
		{"", "parameters: { version: '{{$.size}}', a: '%{x}', parameters: {} }", ""},
		{result, "", "no-such-output 'Acme.Data/caches'"},
		{"output result object = { Values: {}, secrets: {}, resources: [], status: {} }", "", ""},
		{outputs + result, "outputs: { host: 'h', size: 'h', " + secrets + " }", ""},
		{outputs, "outputs: { host: 'h', url: 's' }", ""},
		{outputs, "outputs: { host: text, secrets: open }", ""},
		{outputs, "outputs: { host: 'h', secrets: { ...open } }", ""},
		{outputs, "outputs: { ...open, size: 'h' }, parameters: {}", ""},
		{outputs, "outputs: { host: 's', " + secrets + " }", "sensitive-output host"},
		{outputs, "outputs: { host: 'h', secrets: {} }", "property-without-output secrets"},
		{outputs, "outputs: { ...open, other: 'h' }", "no-such-output-property other"},
		{outputs, "outputs: { ...open, application: 'h' }", "no-such-output-property application"},
		{outputs, "outputs: { ...open, label: 'h' }", "output-overwrites label"},
		{outputs, "outputs: 'x'", "recipe-field 'x'"},
		{"", "outputs: { ...open, label: 'a.b' }", "no-such-output-property 'a.b'"},
		{"", "outputs: { host: 'h', secrets: { url: 1 } }", "no-such-output-property 1"},
		{"", "outputs: { host: 'h', secret: { url: 's' } }", "no-such-output-property secret"},
	} {
		checkFindings(t, test.want, test.module, packWith(bicepRecipe+test.fields))
	}
}

func TestTerraformParameters(t *testing.T) {
	for parameters, want := range map[string]string{
		"version: '{{$.size}}'":                     "invalid-input $.size",
		"source: '{{$.size}}'":                      "invalid-input $.size",
		"version: '1', a: { source: '{{$.size}}' }": "",
		"a: ['%{x}', '%%{x}']":                      "invalid-input '%{x}'",
		"a: { '%{x}': 1 }":                          "invalid-input 1",
		`a: '{{$.size == "a" ? "%" : "b"}}{x}'`:     `invalid-input '{{$.size == "a" ? "%" : "b"}}{x}'`,
	} {
		checkFindings(t, want, "", packWith("kind: 'terraform', source: 'a/b/aws', parameters: { "+parameters+" }"))
	}
}

func TestMistakeInAnOverrideIsNotRepeatedForResources(t *testing.T) {
	override := expand("recipeParameters: { 'Acme.Data/caches': { a: '{{$.sise}}' } }")

	checkFindings(t, "no-such-property sise", "",
		packWith(bicepRecipe)+environmentWith("prod", "recipePacks: [pack.id], "+override)+
			"resource db 'Acme.Data/caches@2026-01-01' = { name: 'db', properties: { environment: prod.id } }")
}

func TestOnlyALaterSpreadOverwrites(t *testing.T) {
	for keys, want := range map[string]string{"a: 1, ...v": "replaces-object a", "...v, a: 1": "", "a: 1, b: v": ""} {
		checkFindings(t, want, "", "var v = { a: 2 }\n"+packWith(bicepRecipe+"parameters: { "+keys+" }"))
	}
}

func TestAnyEnvironmentMaySetTheInputOfAnUnattachedPack(t *testing.T) {
	environment := environmentWith("prod", "recipeParameters: { 'Acme.Data/caches': { a: 'x' } }")
	checkFindings(t, "", "param a string", packWith(bicepRecipe)+environment)
}
