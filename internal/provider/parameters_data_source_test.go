// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package provider_test

import (
	"encoding/json"
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/hashicorp/terraform-plugin-testing/helper/resource"
	"github.com/hashicorp/terraform-plugin-testing/knownvalue"
	"github.com/hashicorp/terraform-plugin-testing/plancheck"
	"github.com/hashicorp/terraform-plugin-testing/statecheck"
	"github.com/hashicorp/terraform-plugin-testing/tfjsonpath"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/testing/acctest"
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

	runSteps(t, acctest.DataSources,
		resource.TestStep{Config: locals + strings.Replace(config, "==", "=", 1), ExpectError: wantError},
		outputStep(config, knownvalue.ObjectExact(map[string]knownvalue.Check{
			"name": knownvalue.StringExact("psql-orders-db"),
			"port": knownvalue.Int64Exact(5432),
			"sku":  knownvalue.StringExact("small"),
		})),
	)
}

const parametersAddress = "data.paramresolver_parameters.db"

func TestAccParametersDataSourceSecrets(t *testing.T) {
	const config = `
data "paramresolver_parameters" "db" {
  context = { resource = { properties = { zones = [1], public = true, auth = { password = "hunter2" } } } }
  parameters = {
    zones  = "{{context.resource.properties.zones}}"
    public = "{{context.resource.properties.public}}"
    login  = "{{context.resource.properties.auth.password}}"
    apiKey = "hunter3"
  }

  sensitive_paths      = ["context.resource.properties.%s"]
  sensitive_parameters = [%q]
  strict               = true
}`

	plain := knownvalue.ObjectExact(checks{
		"zones":  knownvalue.ListExact([]knownvalue.Check{knownvalue.Int64Exact(1)}),
		"public": knownvalue.Bool(true),
	})
	sensitive := knownvalue.ObjectExact(checks{
		"login":  knownvalue.StringExact("hunter2"),
		"apiKey": knownvalue.StringExact("hunter3"),
	})

	runSteps(t, acctest.SensitiveAttributes,
		errorStep(fmt.Sprintf(config, "auht.password", "apiKey"), "Invalid sensitive_paths"),
		errorStep(fmt.Sprintf(config, "auth.password", "api_key"), "Invalid sensitive_parameters"),
		errorStep(fmt.Sprintf(config, "auth.password", "zones"), "apiKey looks like a secret"),
		resource.TestStep{
			Config:           fmt.Sprintf(config, "auth.password", "apiKey"),
			ConfigPlanChecks: planChecks(),
			ConfigStateChecks: []statecheck.StateCheck{
				statecheck.ExpectKnownValue(parametersAddress, tfjsonpath.New("resolved"), plain),
				statecheck.ExpectKnownValue(parametersAddress, tfjsonpath.New("sensitive_resolved"), sensitive),
				statecheck.ExpectSensitiveValue(parametersAddress, tfjsonpath.New("sensitive_resolved")),
				statecheck.ExpectSensitiveValue(parametersAddress, tfjsonpath.New("context")),
			},
		},
	)
}

func TestAccParametersDataSourceStrict(t *testing.T) {
	const config = `
data "paramresolver_parameters" "db" {
  context    = { resource = { properties = { public = true } } }
  parameters = { n = "{{context.resource.properties.pubilc ? 1 : 2}}" }
  strict     = %t
}

output "result" {
  value = data.paramresolver_parameters.db.resolved.n
}`

	runSteps(t, acctest.DataSources,
		errorStep(fmt.Sprintf(config, true), `Did you mean "public"?`),
		outputStep(fmt.Sprintf(config, false), knownvalue.Int64Exact(2)),
	)
}

func TestAccParametersDataSourceStrictPaths(t *testing.T) {
	const config = `
data "paramresolver_context" "db" {
  resource_id    = local.database_id
  environment_id = local.environment_id
  resource_types = [local.manifest]
  properties     = { %s }
  connections    = { %s }
}

data "paramresolver_parameters" "db" {
  context      = data.paramresolver_context.db.context
  parameters   = { n = "{{context.resource.properties.password ? context.resource.connections.db.id : 2}}" }
  strict_paths = true
}

output "result" {
  value = data.paramresolver_parameters.db.resolved.n
}`

	runSteps(t, acctest.DataSources,
		errorStep(fmt.Sprintf(config, "", "db = null"), `has no key "password"`),
		errorStep(fmt.Sprintf(config, "password = null", ""), `has no key "db"`),
		outputStep(fmt.Sprintf(config, "password = null", "db = null"), knownvalue.Int64Exact(2)),
	)
}

// The plan fails although the read waits until apply.
func TestAccParametersDataSourceNonsensitiveParameters(t *testing.T) {
	const config = upstream + `
data "paramresolver_parameters" "db" {
  context                 = { resource = { name = terraform_data.host.output } }
  parameters              = { tlsSecret = "orders-tls" }
  nonsensitive_parameters = [%s]
  strict                  = true
}

output "result" {
  value = data.paramresolver_parameters.db.resolved.tlsSecret
}`

	runSteps(t, acctest.TerraformData,
		errorStep(fmt.Sprintf(config, ""), "tlsSecret looks like a secret"),
		outputStep(fmt.Sprintf(config, `"tlsSecret"`), knownvalue.StringExact("orders-tls")),
	)
}

func TestParametersDataSourceMisplacedKey(t *testing.T) {
	_, diags := read(t, "paramresolver_parameters", object{
		"context":    object{"resource": object{}, "properties": object{"public": true}},
		"parameters": object{"n": "{{context.resource.properties.public ? 1 : 2}}"},
	})

	checkEqual(t, formatDiagnostics(diags), "WARNING: Invalid context\n"+
		"context.properties is at the wrong level. Move it to context.resource.properties.")
}

// The read waits until apply, but the plan still rejects the known elements of sensitive_paths.
func TestAccParametersDataSourceUnknown(t *testing.T) {
	const config = upstream + `
data "paramresolver_parameters" "db" {
  context         = { resource = { properties = { host = terraform_data.host.output } } }
  parameters      = { host = "{{context.resource.properties.host}}" }
  sensitive_paths = [%s]
}

output "result" {
  value = data.paramresolver_parameters.db.resolved.host
}`

	apply := outputStep(fmt.Sprintf(config, ""), knownvalue.StringExact("db.example.com"))
	apply.ConfigPlanChecks = planChecks(plancheck.ExpectUnknownValue(parametersAddress, tfjsonpath.New("resolved")))

	runSteps(t, acctest.TerraformData,
		errorStep(fmt.Sprintf(config, `terraform_data.host.id, "resource.properties.token"`), "A path begins with"),
		errorStep(fmt.Sprintf(config, `"context.resource.properties.hots"`), "protects nothing"),
		apply,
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
Inside a string, Radius formats an object like map[key:value]. Pass the expression as a separate parameter.
WARNING: Possible mistake in parameter c
  {{context.resource.properties.sise == "S" ? 1 : 2}}
    ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^
context.resource.properties.sise is not set. If the property is optional, set it to null in the context. `+
		`Did you mean "size"?
WARNING: Possible mistake in parameter a
  {{contxt.resource.name}}
  ^^^^^^^^^^^^^^^^^^^^^^^^
This string is not evaluated. For an expression, write {{context.resource.name}}.
WARNING: Possible mistake in parameter d
  {{context.resource.name}}
                         ^^
The result keeps the line break after this expression. Remove the line break. For a heredoc, use trimspace(...).`)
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

// While a list of secrets is unknown, it may protect what the other arguments do not.
func TestAccParametersDataSourceUnknownSecretList(t *testing.T) {
	runSteps(t, acctest.TerraformData, outputStep(`
resource "terraform_data" "names" {
  input = ["password"]
}

data "paramresolver_parameters" "test" {
  context              = { resource = { properties = { password = "hunter2" } } }
  parameters           = { password = "{{context.resource.properties.password}}" }
  sensitive_paths      = ["context.resource.properties.password2"]
  sensitive_parameters = terraform_data.names.output
  strict               = true
}

output "result" {
  value = data.paramresolver_parameters.test.resolved
}`, knownvalue.ObjectExact(checks{})))
}
