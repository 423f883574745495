// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package provider_test

import (
	"encoding/json"
	"regexp"
	"strings"
	"testing"

	"github.com/hashicorp/terraform-plugin-testing/helper/resource"
	"github.com/hashicorp/terraform-plugin-testing/knownvalue"
)

func TestAccParametersDataSource(t *testing.T) {
	const config = `
data "paramresolver_context" "db" {
  resource_id    = local.database_id
  environment_id = local.environment_id
  properties     = { size = "S", port = 5432 }
}

data "paramresolver_parameters" "db" {
  context = data.paramresolver_context.db.context
  parameters = {
    name = "psql-{{context.resource.name}}"
    port = "{{context.resource.properties.port}}"
    sku  = "{{context.resource.properties.size == \"S\" ? \"small\" : \"large\"}}"
  }
}

output "result" {
  value = data.paramresolver_parameters.db.resolved
}`

	// The CLI shows the line of the parameter.
	wantError := regexp.MustCompile(`(?s)Cannot resolve parameter sku.*sku  = "\{\{.*\^\n.*To compare, write ==\.`)

	runSteps(t,
		resource.TestStep{Config: locals + strings.Replace(config, "==", "=", 1), ExpectError: wantError},
		outputStep(config, knownvalue.ObjectExact(map[string]knownvalue.Check{
			"name": knownvalue.StringExact("psql-orders-db"),
			"port": knownvalue.Int64Exact(5432),
			"sku":  knownvalue.StringExact("small"),
		})),
	)
}

// contextWith returns the context of a resource named "orders".
func contextWith(properties object) object {
	return object{"resource": object{"name": "orders", "properties": properties}}
}

// Each warning appears once: validation, which runs twice in a plan, reports none.
func TestParametersDataSourceWarnings(t *testing.T) {
	_, diags := read(t, "paramresolver_parameters", object{
		"context": contextWith(object{"size": "S", "tags": object{}}),
		"parameters": object{
			"a": "{{contxt.resource.name}}",
			"b": "tags: {{context.resource.properties.tags}}",
			"c": `{{context.resource.properties.sise == "S" ? 1 : 2}}`,
			"d": "{{context.resource.name}}\n",
		},
	})

	checkEqual(t, formatDiagnostics(diags), `WARNING: Possible mistake in parameter b
  {{context.resource.properties.tags}}
    ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^
Inside a string, Radius formats an object like map[key:value]. Make the expression a parameter of its own.
WARNING: Possible mistake in parameter c
  {{context.resource.properties.sise == "S" ? 1 : 2}}
    ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^
context.resource.properties.sise is not set. Did you mean "size"?
WARNING: Possible mistake in parameter a
  {{contxt.resource.name}}
  ^^^^^^^^^^^^^^^^^^^^^^^^
This text is not evaluated. For an expression, write {{context.resource.name}}.
WARNING: Possible mistake in parameter d
  {{context.resource.name}}
                         ^^
The result keeps the line break after this expression. Remove it. For a heredoc, use trimspace(...).`)
}

func TestParametersDataSourceRejectsList(t *testing.T) {
	_, diags := read(t, "paramresolver_parameters", object{
		"context":    contextWith(nil),
		"parameters": tuple{"{{context.resource.name}}"},
	})

	checkEqual(t, formatDiagnostics(diags), "ERROR: Invalid parameters\nparameters is a list, but must be an object. "+
		`Pass the parameters by name, such as { skuName = "{{context.resource.properties.size}}" }.`)
}

// The key "..." is not a spread: it does not make the other properties unknown.
func TestParametersDataSourceDotsAsKey(t *testing.T) {
	state, diags := read(t, "paramresolver_parameters", object{
		"context":    contextWith(object{"...": "x"}),
		"parameters": object{"n": "{{context.resource.properties.size == null ? 1 : 2}}"},
	})

	checkEqual(t, formatDiagnostics(diags), "")
	checkEqual(t, state["resolved"], object{"n": json.Number("1")})
}
