// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package paramresolver_test

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/paramresolver"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/recipecontext"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/testing/fixture"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

func TestMissingValues(t *testing.T) {
	runErrorTests(t, []errorTest{
		{
			"{{⟦context.resource.properties.size⟧}}",
			"context.resource.properties.size is not set, and a parameter cannot be null. " +
				"Set the value, or write context.resource.properties.size == null ? DEFAULT : " +
				"context.resource.properties.size with your value in place of DEFAULT. " +
				"Never give a secret a usable default.",
		},
		{
			"{{context.resource.properties.config.tier == null ? ⟦null⟧ : 1}}",
			"A parameter cannot be null. Use a value that the module accepts.",
		},
		{
			"{{⟦context.azure.resourceGroup.name⟧}}",
			"The context has no azure.resourceGroup.name. Radius sets it if the environment has a provider for Azure.",
		},
		{"{{⟦context.environment.name⟧ == null}}", "The context has no environment.name."},
		{
			"{{⟦context.resource.connections.db.id⟧}}",
			"context.resource.connections.db.id is not set, and a parameter cannot be null. " +
				"Set the value, or write context.resource.connections.db.id == null ? DEFAULT : " +
				"context.resource.connections.db.id with your value in place of DEFAULT. " +
				"Never give a secret a usable default.",
		},
	})
}

func TestMissingFieldError(t *testing.T) {
	tests := map[string]*recipecontext.Section{
		"context.azure.resourceGroup.name": recipecontext.Azure,
		"context.environment.name":         recipecontext.Environment,
	}

	for path, want := range tests {
		_, err := paramresolver.Read(value.Map{}, paramresolver.ParsePath(path))
		if err == nil {
			t.Fatalf("Read(%s) succeeded in an empty context", path)
		}

		missing, ok := errors.AsType[*paramresolver.MissingFieldError](err)
		if !ok || missing.Section != want {
			t.Errorf("Read(%s) has the cause %v, want a missing field of %s", path, err.Cause, want.Name)
		}
	}
}

func TestFixedFieldsMustBeStrings(t *testing.T) {
	paths := []string{"context.resource.connections.db.name"}
	for _, section := range recipecontext.Sections {
		for _, field := range section.Fields {
			paths = append(paths, "context."+section.Name+"."+field)
		}
	}

	isValid := map[string]bool{
		`"5"`: true, `{"$unknown": "string"}`: true, `{"$unknown": "any"}`: true,
		`5`: false, `true`: false, `[]`: false, `{"$unknown": "number"}`: false, `{"$unknown": "bool"}`: false,
	}

	for _, path := range paths {
		for field, want := range isValid {
			context := fixture.Value(t, field)
			for _, key := range slices.Backward(strings.Split(path, ".")[1:]) {
				context = value.Map{key: context}
			}

			if _, err := paramresolver.Read(context, paramresolver.ParsePath(path)); (err == nil) != want {
				t.Errorf("%s = %s: got the error %v, want it to be valid: %t", path, field, err, want)
			}

			checkDiagnostics(t, context, "{{true ? 1 : "+path+"}}", "")
		}
	}
}
