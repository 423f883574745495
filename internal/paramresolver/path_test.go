// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package paramresolver_test

import (
	"testing"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/paramresolver"
)

func TestInvalidPaths(t *testing.T) {
	runErrorTests(t, []errorTest{
		{
			"{{context.⟦properties⟧.size}}",
			`The context has no "properties". Did you mean "context.resource.properties"?`,
		},
		{
			"{{context.resource.⟦size⟧}}",
			`context.resource has no "size". Radius defines only name, id, type, properties and connections. ` +
				"A property belongs at context.resource.properties.size.",
		},
		{"{{context.resource.⟦propertis⟧.size}}", `context.resource has no "propertis". Did you mean "properties"?`},
		{"{{context.⟦env⟧.name}}", `The context has no "env". Did you mean "environment"?`},
		{"{{context.runtime.⟦aci⟧}}", `context.runtime has no "aci". Radius defines only kubernetes. ` +
			"Any other value belongs in context.resource.properties."},
		{"{{context.environment.⟦region⟧}}", `context.environment has no "region". Radius defines only name and id. ` +
			"Any other value belongs in context.resource.properties."},
		{
			"{{context.azure.⟦subscriptionId⟧}}",
			`context.azure has no "subscriptionId". Did you mean "context.azure.subscription.subscriptionId"?`,
		},
		{
			"{{context.resource.name.⟦first⟧}}",
			`context.resource.name is a string, so it has no "first". Remove the rest of the path.`,
		},
		{
			"{{context.resource.connections.db.⟦host⟧}}",
			`context.resource.connections.db has no "host". ` +
				"For a property of the connected resource, write context.resource.connections.db.properties.host.",
		},
		{
			"{{context.resource.connections.db.⟦source⟧}}",
			`context.resource.connections.db has no "source". ` +
				"A connection has only id, name, type and properties. For its source, read id.",
		},
		{
			"{{context.resource.connections.db.⟦secrets⟧.url}}",
			`context.resource.connections.db has no "secrets". Expressions cannot read secrets.`,
		},
		{
			"{{⟦context.resource⟧}}",
			"context.resource is not a value. Select one of its fields: name, id, type, properties or connections.",
		},
		{
			"{{⟦context.resource.connections⟧}}",
			"Select a connection and one of its fields, as in context.resource.connections.db.id.",
		},
		{
			"{{⟦context.resource.connections.db⟧ == null ? 1 : 2}}",
			"context.resource.connections.db is not a value. " +
				"Select one of its fields: id, name, type or properties. " +
				"To test for the connection, use context.resource.connections.db.name, which is null without it.",
		},
		{
			"{{⟦context.resource.connections.db.properties⟧ == null ? 1 : 2}}",
			"Select one of the properties, as in context.resource.connections.db.properties.size. " +
				"To test for the connection, use context.resource.connections.db.name, which is null without it.",
		},
		{"{{⟦context.resource.properties⟧}}", "Select one of the properties, as in context.resource.properties.size."},
		{"{{context.resource⟦.⟧ name}}", "A name is missing after this dot."},
	})
}

func TestSuggestPath(t *testing.T) {
	for name, want := range map[string]string{
		"resource.name":        "context.resource.name",
		"properties.size":      "context.resource.properties.size",
		"connections.db.id":    "context.resource.connections.db.id",
		"ctx.resource.name":    "context.resource.name",
		"contxt.Resource.name": "context.resource.name",
		"ctx.other":            "",
		"values.resource.name": "",
		"resource":             "",
	} {
		if got := paramresolver.SuggestPath(name); got != want {
			t.Errorf("SuggestPath(%q) = %q, want %q", name, got, want)
		}
	}
}
