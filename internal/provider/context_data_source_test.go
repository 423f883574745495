// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package provider_test

import (
	"strings"
	"testing"

	"github.com/hashicorp/terraform-plugin-testing/knownvalue"
)

func TestAccContextDataSource(t *testing.T) {
	runSteps(t, outputStep(`
data "paramresolver_context" "db" {
  resource_id    = local.database_id
  environment_id = local.environment_id
}

output "result" {
  value     = data.paramresolver_context.db.context.resource.name
  sensitive = true
}`, knownvalue.StringExact("orders-db")))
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
	checkEqual(t, state["resource_types"], nil) // the state of each instance would repeat the manifests

	resolved := call(t, "resolve", state["context"], tuple{
		"{{context.resource.properties.size}}",
		"{{context.azure.resourceNameHash}}",
		"{{context.runtime.kubernetes.namespace}}",
		"{{context.resource.connections.c.name}}",
		"{{context.resource.properties.connections.c.source}}",
	})
	checkEqual(t, resolved, tuple{"S", "49dafd2f355624f4", "prod", "cache", cacheID})
}
