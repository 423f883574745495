// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package provider_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/hashicorp/terraform-plugin-testing/helper/resource"
	"github.com/hashicorp/terraform-plugin-testing/knownvalue"
	"github.com/hashicorp/terraform-plugin-testing/statecheck"
	"github.com/hashicorp/terraform-plugin-testing/tfjsonpath"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/testing/acctest"
)

func TestAccContextDataSource(t *testing.T) {
	runSteps(t, acctest.DataSources, outputStep(`
data "paramresolver_context" "db" {
  resource_id    = local.database_id
  environment_id = local.environment_id
}

output "result" {
  value     = data.paramresolver_context.db.context.resource.name
  sensitive = true
}`, knownvalue.StringExact("orders-db")))
}

func TestAccContextDataSourceAllAttributes(t *testing.T) {
	const address = "data.paramresolver_context.db"

	config := fmt.Sprintf(`
data "paramresolver_context" "db" {
  resource_id          = local.database_id
  environment_id       = local.environment_id
  application_id       = %q
  azure_scope          = %q
  aws_scope            = "/planes/aws/aws/accounts/123456789012/regions/us-west-2"
  kubernetes_namespace = "prod"
  properties           = { password = "hunter2" }
  connections          = { cache = { id = %q } }
  resource_types       = { "types.yaml" = local.manifest }
}`, applicationID, azureScope, cacheID)

	expect := func(field, want string) statecheck.StateCheck {
		path := tfjsonpath.New("context")
		for key := range strings.SplitSeq(field, ".") {
			path = path.AtMapKey(key)
		}

		return statecheck.ExpectKnownValue(address, path, knownvalue.StringExact(want))
	}

	secrets := knownvalue.SetExact([]knownvalue.Check{knownvalue.StringExact("context.resource.properties.password")})

	runSteps(t, acctest.SensitiveAttributes,
		errorStep(strings.Replace(config, azureScope, "shop", 1), "Invalid azure_scope"),
		resource.TestStep{
			Config:           locals + config,
			ConfigPlanChecks: planChecks(),
			ConfigStateChecks: []statecheck.StateCheck{
				expect("environment.name", "production"),
				expect("application.name", "shop"),
				expect("azure.resourceGroup.name", "shop"),
				expect("aws.region", "us-west-2"),
				expect("runtime.kubernetes.namespace", "prod"),
				expect("resource.properties.password", "hunter2"),
				expect("resource.properties.size", "S"),
				expect("resource.connections.cache.name", "cache"),
				statecheck.ExpectKnownValue(address, tfjsonpath.New("sensitive_paths"), secrets),
				statecheck.ExpectSensitiveValue(address, tfjsonpath.New("context")),
			},
		},
	)
}

func TestContextDataSourceMatchesFunction(t *testing.T) {
	unusedInvalidType := strings.NewReplacer("postgreSqlDatabases", "queues", "object", "map").Replace(manifest)
	arguments := withIDs(object{
		"application_id":       applicationID,
		"kubernetes_namespace": "prod",
		"azure_scope":          azureScope,
		"properties":           object{"password": "hunter2"},
		"connections":          object{"c": object{"id": cacheID, "properties": object{"host": "h"}}},
		"resource_types":       tuple{manifest, unusedInvalidType},
	})

	state, diags := read(t, "paramresolver_context", arguments)

	checkEqual(t, formatDiagnostics(diags), "")
	checkEqual(t, state["context"], call(t, "context", arguments))
	checkEqual(t, state["sensitive_paths"], tuple{"context.resource.properties.password"})

	resolved := call(t, "resolve", state["context"], tuple{
		"{{context.resource.properties.size}}",
		"{{context.azure.resourceNameHash}}",
		"{{context.runtime.kubernetes.namespace}}",
		"{{context.resource.connections.c.name}}",
		"{{context.resource.properties.connections.c.source}}",
	})
	checkEqual(t, resolved, tuple{"S", "49dafd2f355624f4", "prod", "cache", cacheID})
}

func TestContextDataSourceListsOnlyPresentSecrets(t *testing.T) {
	listed := func(properties object) any {
		arguments := withIDs(object{"properties": properties, "resource_types": manifest})
		state, _ := read(t, "paramresolver_context", arguments)

		return state["sensitive_paths"]
	}

	checkEqual(t, listed(object{}), tuple{})
	checkEqual(t, listed(object{"password": nil}), tuple{"context.resource.properties.password"})
}

func TestAccContextAPIVersion(t *testing.T) {
	const config = `
locals {
  version = %q
  types   = "${local.manifest}      '2025-01-01': { schema: { properties: { size: { default: XL } } } }"
}

data "paramresolver_context" "db" {
  resource_id    = local.database_id
  environment_id = local.environment_id
  resource_types = local.types
  api_version    = local.version
}

output "result" {
  sensitive = true
  value = join(" ", [
    data.paramresolver_context.db.context.resource.properties.size,
    provider::paramresolver::context({
      resource_id    = local.database_id
      environment_id = local.environment_id
      resource_types = local.types
      api_version    = local.version
    }).resource.properties.size,
  ])
}`

	runSteps(t, acctest.ProviderFunctions,
		errorStep(fmt.Sprintf(config, "2024-01-01"), `has no API version "2024-01-01"`),
		outputStep(fmt.Sprintf(config, "2025-01-01"), knownvalue.StringExact("XL XL")),
	)
}
