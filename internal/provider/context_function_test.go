// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package provider_test

import (
	"fmt"
	"maps"
	"testing"

	"github.com/hashicorp/terraform-plugin-testing/knownvalue"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/testing/acctest"
)

func TestAccContextFunction(t *testing.T) {
	runSteps(t, acctest.ProviderFunctions, outputStep(`
output "result" {
  value = provider::paramresolver::context({
    resource_id    = local.database_id
    environment_id = local.environment_id
  }).resource.name
}`, knownvalue.StringExact("orders-db")))
}

func TestAccContextFunctionError(t *testing.T) {
	runSteps(t, acctest.ProviderFunctions, errorStep(`
output "result" {
  value = provider::paramresolver::context({ resource_id = local.database_id })
}`, `environment_id is missing.`))
}

// A value that is unknown in the plan may turn out to be null. The result must be consistent with
// the plan.
func TestAccContextFunctionWithUnknowns(t *testing.T) {
	runSteps(t, acctest.ProviderFunctions, outputStep(`
resource "terraform_data" "size" {
  input = "S"
}

locals {
  unknown = terraform_data.size.output == "S" ? null : { db = { id = local.database_id } }
}

resource "terraform_data" "context" {
  input = provider::paramresolver::context({
    resource_id    = local.database_id
    environment_id = local.environment_id
    connections    = local.unknown
    properties     = local.unknown
  })
}

output "result" {
  value = terraform_data.context.output.resource.name
}`, knownvalue.StringExact("orders-db")))
}

// withIDs adds defaults for the required arguments of a context.
func withIDs(arguments object) object {
	all := object{"resource_id": databaseID, "environment_id": environmentID}
	maps.Copy(all, arguments)

	return all
}

func TestContextFunctionErrors(t *testing.T) {
	const (
		resourceExample    = `such as "` + cacheID + `"`
		environmentExample = `such as "` + group + `Radius.Core/environments/dev"`
		connectionsAdvice  = `Write { db = { id = "` + cacheID + `", properties = { host = "h" } } }`
	)

	connection := func(db any) object { return object{"connections": object{"db": db}} }

	tests := map[string]struct {
		arguments object
		want      string
	}{
		"missing resource": {
			object{"resource_id": nil},
			"resource_id is missing. Pass one " + resourceExample,
		},
		"misspelled argument": {
			object{"propertis": "x"},
			`arguments cannot have "propertis". Perhaps you mean "properties"`,
		},
		"swapped IDs": {
			object{"resource_id": environmentID, "environment_id": databaseID},
			"resource_id must be the ID of a resource, " + resourceExample + ".\n\n" +
				"environment_id must be the ID of an environment, " + environmentExample,
		},
		"malformed application": {
			object{"application_id": "shop"},
			`application_id must be the ID of an application, such as "` + applicationID + `"`,
		},
		"malformed Azure scope": {
			object{"azure_scope": "shop"},
			`azure_scope must be an Azure resource group, such as "` + azureScope + `"`,
		},
		"malformed AWS scope": {
			object{"aws_scope": "123456789012"},
			"aws_scope must be an AWS account and region, " +
				`such as "/planes/aws/aws/accounts/123456789012/regions/us-west-2"`,
		},
		"list as scope": {
			object{"azure_scope": tuple{}},
			"azure_scope must be a string, not a list",
		},
		"string as properties": {
			object{"properties": "S"},
			`properties is a string, but must be an object. Write { size = "S" }`,
		},
		"string as connections": {
			object{"connections": cacheID},
			"connections is a string, but must be an object. " + connectionsAdvice,
		},
		"string as connection": {
			connection(cacheID),
			"connections.db is a string, but must be an object. " + connectionsAdvice,
		},
		"string as connected properties": {
			connection(object{"id": cacheID, "properties": "h"}),
			"connections.db.properties is a string, but must be an object. " + connectionsAdvice,
		},
		"connection without ID": {
			connection(object{}),
			"connections.db needs the id of the connected resource. " + connectionsAdvice,
		},
		"connection with misspelled key": {
			connection(object{"id": cacheID, "ids": nil}),
			`connections.db cannot have "ids". Perhaps you mean "id"`,
		},
		"connection with malformed ID": {
			connection(object{"id": "cache"}),
			"connections.db.id must be the ID of a resource, " + resourceExample,
		},
	}

	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			checkEqual(t, callError(t, "context", withIDs(test.arguments)).Text, test.want)
		})
	}
}

func TestContextFunctionRejectsMisspelledProperty(t *testing.T) {
	const types = manifest + `            useTLS: { type: boolean, default: false }
            minReplicas: { type: integer }
            environment: { type: string }
            host: { type: string, readOnly: true }
            backup: { type: object, properties: { keepDays: { type: integer } } }
`

	withProperties := func(properties object) object {
		return withIDs(object{"resource_types": types, "properties": properties})
	}

	const (
		ignored = " is not a property of the type, and has no effect. Perhaps you mean "
		advice  = ". If the key is meant for another resource type, set it to null for this one"
	)

	for want, properties := range map[string]object{
		"properties.use_tls" + ignored + `"useTLS"`:            {"use_tls": true},
		"properties.minReplica" + ignored + `"minReplicas"`:    {"minReplica": true},
		"properties.sise" + ignored + `"size"`:                 {"sise": "S"},
		"properties.backup.keep_days" + ignored + `"keepDays"`: {"backup": object{"keep_days": true}},
	} {
		checkEqual(t, callError(t, "context", withProperties(properties)).Text, want+advice)

		if state, diags := read(t, "paramresolver_context", withProperties(properties)); state == nil {
			t.Errorf("the data source fails instead of warning:\n%s", formatDiagnostics(diags))
		}
	}

	// One variable may hold the properties of several types.
	built := call(t, "context", withProperties(object{
		"tags": object{}, "env": object{}, "maxReplicas": true, "host": "h", "use_tls": nil,
	}))
	checkEqual(t, lookup(built, "resource", "properties", "useTLS"), false)
}

// The suggestion for an invalid value can resemble the key too, but the key is not the mistake.
func TestContextFunctionDoesNotAdviseNullForInvalidValue(t *testing.T) {
	err := callError(t, "context", withIDs(object{
		"resource_types": manifest + "            zone: { type: string, enum: [zone1] }",
		"properties":     object{"zone": "zone2"},
	}))

	checkEqual(t, err.Text, `properties.zone must be "zone1". Perhaps you mean "zone1"`)
}

// The key "replication" resembles "application", which every type has.
func TestAccContextFunctionWithKeyForAnotherType(t *testing.T) {
	const config = `
locals {
  shared = { size = "L", replication = "zone" }
}

output "result" {
  value = provider::paramresolver::context({
    resource_id    = local.database_id
    environment_id = local.environment_id
    resource_types = local.manifest
    properties     = %s
  }).resource.properties.size
}`

	runSteps(t, acctest.ProviderFunctions,
		errorStep(fmt.Sprintf(config, "local.shared"), "set it to null for this one."),
		outputStep(fmt.Sprintf(config, "merge(local.shared, { replication = null })"), knownvalue.StringExact("L")),
	)
}

// Erasing the secrets changes the type of their map, which the plan must allow for.
func TestAccContextFunctionWithUnknownSecrets(t *testing.T) {
	runSteps(t, acctest.ProviderFunctions, outputStep(`
resource "terraform_data" "secrets" {
  input = tomap({ name = "n", url = "u" })
}

resource "terraform_data" "context" {
  input = provider::paramresolver::context({
    resource_id    = local.database_id
    environment_id = local.environment_id
    connections    = { db = { id = local.database_id, properties = { secrets = terraform_data.secrets.output } } }
  })
}

output "result" {
  value = terraform_data.context.output.resource.connections.db.properties.secrets
}`, knownvalue.ObjectExact(checks{"name": knownvalue.StringExact("n"), "url": knownvalue.Null()})))
}
