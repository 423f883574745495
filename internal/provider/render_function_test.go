// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package provider_test

import (
	"maps"
	"testing"

	"github.com/hashicorp/terraform-plugin-testing/knownvalue"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/testing/acctest"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/testing/fixture"
)

func TestAccRenderFunction(t *testing.T) {
	runSteps(t, acctest.ProviderFunctions, outputStep(`
locals {
  app = <<-END
    resource dev 'Radius.Core/environments@2025-08-01-preview' = {
      name: 'dev'
      properties: { recipePacks: ['shop'] }
    }
    resource db 'Radius.Data/postgreSqlDatabases@2026-01-01-preview' = {
      name: 'orders'
      properties: { environment: dev.id }
    }
  END

  files = [local.app, replace(local.pack, "sise", "size"), local.manifest]
}

output "result" {
  value = provider::paramresolver::render(local.files).db.parameters.sku
}`, knownvalue.Int64Exact(1)))
}

func TestAccRenderFunctionError(t *testing.T) {
	runSteps(t, acctest.ProviderFunctions, errorStep(`
output "result" {
  value = provider::paramresolver::render(local.pack, { enviroment = "dev" })
}`, `options cannot have "enviroment".`))
}

func TestRenderFunction(t *testing.T) { runFixtures(t, "render") }

// render returns what resolve makes of the recipe with a context that is built by hand.
func TestRenderFunctionMatchesResolve(t *testing.T) {
	// Radius normalizes the case of the IDs that it assigns.
	const group = "/planes/radius/local/resourcegroups/shop/providers/"

	const dev = group + "Radius.Core/environments/dev"

	files := filesOf(fixture.Load(t, "testdata/connected-resources.txtar")[0])
	rendered := call(t, "render", files, object{"environment": dev})
	parameters := lookup(call(t, "recipes", files, object{"environment": "dev"}), "Acme.Data/ledgers", "parameters")

	tags := object{"team": "payments"}
	tests := map[string]object{
		"db": {
			"resource_id": group + "Acme.Data/ledgers/orders",
			"properties":  object{"password": "secret", "tags": tags},
		},
		"api": {
			"resource_id": group + "Acme.Data/ledgers/api",
			"properties":  object{"password": "orders", "size": "M"},
			"connections": object{
				"db": object{"id": group + "Acme.Data/ledgers/orders", "properties": object{"tags": tags}},
			},
		},
	}

	for symbol, arguments := range tests {
		t.Run(symbol, func(t *testing.T) {
			maps.Copy(arguments, object{
				"environment_id":       dev,
				"application_id":       group + "Radius.Core/applications/shop",
				"azure_scope":          "/subscriptions/sub/resourceGroups/shop",
				"kubernetes_namespace": "shop-dev",
				"resource_types":       files["types.yaml"],
			})

			want := call(t, "resolve", call(t, "context", arguments), parameters).(object)
			checkEqual(t, lookup(rendered, symbol, "parameters"), want)
		})
	}
}

func TestRenderFunctionResourceGroup(t *testing.T) {
	const file = `param environment string
resource db 'Acme.Data/ledgers@1' = { name: 'orders', properties: { environment: environment } }
resource pack 'Radius.Core/recipePacks@2025-08-01-preview' = { name: 'shop', properties: { recipes: {
  'Acme.Data/ledgers': { kind: 'bicep', source: 'example.com/ledgers:1', parameters: { id: '{{context.resource.id}}' } }
} } }`

	checkEqual(t, lookup(call(t, "render", file, object{"resource_group": "shop"}), "db", "parameters", "id"),
		"/planes/radius/local/resourcegroups/shop/providers/Acme.Data/ledgers/orders")
}
