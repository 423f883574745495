// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package provider_test

import (
	"testing"

	"github.com/hashicorp/terraform-plugin-go/tfprotov6"
	"github.com/hashicorp/terraform-plugin-go/tftypes"
)

// A configuration can read an argument back, and pass it on. Terraform also rejects a plan if a
// deferred read changes one.
func TestArgumentsAreReturnedAsConfigured(t *testing.T) {
	examples := object{
		"api_version":             "2026-01-01-preview",
		"application_id":          applicationID,
		"aws_scope":               "/planes/aws/aws/accounts/123456789012/regions/us-west-2",
		"azure_scope":             azureScope,
		"connections":             object{"cache": object{"id": cacheID}, "unused": nil},
		"context":                 contextWith(object{"password": "hunter2"}),
		"environment_id":          environmentID,
		"kubernetes_namespace":    "prod",
		"nonsensitive_parameters": stringSet("name"),
		"parameters":              object{"name": "{{context.resource.name}}", "key": "k"},
		"properties":              object{"password": "hunter2"},
		"resource_id":             databaseID,
		"resource_types":          object{"types.yaml": manifest},
		"sensitive_parameters":    stringSet("key"),
		"sensitive_paths":         stringSet("context.resource.properties.password"),
		"strict":                  true,
		"strict_paths":            true,
	}

	server := newServer()

	schemas, err := server.GetProviderSchema(t.Context(), &tfprotov6.GetProviderSchemaRequest{})
	noError(t, err)

	for name, schema := range schemas.DataSourceSchemas {
		t.Run("data "+name, func(t *testing.T) {
			checkReadBack(t, schema, examples, func(config *tfprotov6.DynamicValue) *tfprotov6.DynamicValue {
				response, err := server.ReadDataSource(t.Context(),
					&tfprotov6.ReadDataSourceRequest{TypeName: name, Config: config})
				noError(t, err)
				checkEqual(t, formatDiagnostics(response.Diagnostics), "")

				return response.State
			})
		})
	}

	for name, schema := range schemas.EphemeralResourceSchemas {
		t.Run("ephemeral "+name, func(t *testing.T) {
			checkReadBack(t, schema, examples, func(config *tfprotov6.DynamicValue) *tfprotov6.DynamicValue {
				response, err := server.OpenEphemeralResource(t.Context(),
					&tfprotov6.OpenEphemeralResourceRequest{TypeName: name, Config: config})
				noError(t, err)
				checkEqual(t, formatDiagnostics(response.Diagnostics), "")

				return response.Result
			})
		})
	}
}

// checkReadBack reads a block with only its required arguments and with all of them, and compares
// each argument in the result with the configuration.
func checkReadBack(
	t *testing.T, schema *tfprotov6.Schema, examples object, read func(*tfprotov6.DynamicValue) *tfprotov6.DynamicValue,
) {
	t.Helper()

	required, all := object{}, object{}

	for _, a := range schema.Block.Attributes {
		if !a.Required && !a.Optional {
			continue
		}

		if all[a.Name] = examples[a.Name]; all[a.Name] == nil {
			t.Fatalf("add an example of the argument %s to this test", a.Name)
		}

		if a.Required {
			required[a.Name] = examples[a.Name]
		}
	}

	for _, arguments := range []object{required, all} {
		typ := schema.ValueType()
		config := configOf(typ, arguments)

		result, err := read(encode(t, typ, config)).Unmarshal(typ)
		noError(t, err)

		got, want := as[map[string]tftypes.Value](t, result), as[map[string]tftypes.Value](t, config)
		for name := range all {
			if !got[name].Equal(want[name]) {
				t.Errorf("%s = %s, want %s", name, got[name], want[name])
			}
		}
	}
}
