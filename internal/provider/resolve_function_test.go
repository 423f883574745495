// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package provider_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/hashicorp/terraform-plugin-testing/knownvalue"
	"github.com/hashicorp/terraform-plugin-testing/plancheck"
	"github.com/hashicorp/terraform-plugin-testing/tfjsonpath"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/testing/acctest"
)

// A map stays a map, and a number equals Terraform's own.
func TestAccResolveFunction(t *testing.T) {
	runSteps(t, acctest.ProviderFunctions, outputStep(`
locals {
  context = { resource = { name = "db", properties = { n = 0.1 } } }
}

output "result" {
  value = [
    provider::paramresolver::resolve(local.context, tomap({ a = "{{context.resource.name}}" })) == tomap({ a = "db" }),
    provider::paramresolver::resolve(local.context, "{{context.resource.properties.n}}") == 0.1,
  ]
}`, knownvalue.ListExact([]knownvalue.Check{knownvalue.Bool(true), knownvalue.Bool(true)})))
}

func TestAccResolveFunctionStrict(t *testing.T) {
	const config = `
output "result" {
  value = provider::paramresolver::resolve({}, "{{resource.name}}", { %s })
}`

	runSteps(t, acctest.ProviderFunctions,
		errorStep(fmt.Sprintf(config, "strict = true"), "This string is not evaluated."),
		errorStep(fmt.Sprintf(config, "strict = 1"), "options.strict must be a bool, not a number."),
		errorStep(fmt.Sprintf(config, "stirct = true"), `options cannot have "stirct".`),
		outputStep(fmt.Sprintf(config, "strict = false"), knownvalue.StringExact("{{resource.name}}")),
	)
}

func TestAccResolveFunctionUnknown(t *testing.T) {
	name, host := knownvalue.StringExact("db"), knownvalue.StringExact("db.example.com")

	step := outputStep(upstream+`
output "result" {
  value = provider::paramresolver::resolve(
    { resource = { name = "db", properties = { host = terraform_data.host.output } } },
    { name = "{{context.resource.name}}", host = "{{context.resource.properties.host}}" },
    { strict = true },
  )
}`, knownvalue.ObjectExact(checks{"name": name, "host": host}))

	step.ConfigPlanChecks = planChecks(
		plancheck.ExpectKnownOutputValueAtPath("result", tfjsonpath.New("name"), name),
		plancheck.ExpectUnknownOutputValueAtPath("result", tfjsonpath.New("host")),
	)

	runSteps(t, acctest.ProviderFunctions, step)
}

func TestAccResolveFunctionStrictPaths(t *testing.T) {
	const config = `
output "result" {
  value = provider::paramresolver::resolve(
    { resource = { properties = { %s } } }, "{{context.resource.properties.open ? 1 : 2}}", { strict_paths = true },
  )
}`

	runSteps(t, acctest.ProviderFunctions,
		errorStep(fmt.Sprintf(config, ""), `has no key "open"`),
		outputStep(fmt.Sprintf(config, "open = null"), knownvalue.Int64Exact(2)),
	)
}

// The CLI rejects a resource whose input changes its type or a known value between plan and apply.
func TestAccResolveFunctionUnknownInCollections(t *testing.T) {
	names := knownvalue.ListExact(slices.Repeat([]knownvalue.Check{knownvalue.StringExact("db")}, 6))

	step := outputStep(upstream+`
resource "terraform_data" "config" {
  input = { tls = { mode = "on" } }
}

locals {
  id      = terraform_data.host.id
  name    = "{{context.resource.name}}"
  port    = "{{context.resource.properties.port}}"
  mixed   = "{{context.resource.properties.id ? 1 : \"a\"}}"
  context = {
    resource = { name = "db", properties = { id = local.id, port = 80, config = terraform_data.config.output } }
  }

  resolved = provider::paramresolver::resolve(local.context, {
    maps = [
      tomap({ name = local.name, a = "{{context.resource.properties.id ? context.resource.name : \"a\"}}" }),
      tomap({ name = local.name, a = "{{context.resource.properties.id ? 1 : 2}}" }),
      tomap({ name = local.name, a = "{{context.resource.properties.config.tls.mode}}" }),
      tomap({ name = local.name, a = local.id }),
      tomap({ name = local.name, a = local.mixed, b = local.port }),
    ]
    undecided = tomap({ a = local.mixed })
    objects   = tolist([{ name = local.name, ids = [local.id] }])
    nested    = tomap({ a = toset([for id in split("-", local.id) : local.port]) })
    reordered = toset([{ n = length(local.id), port = local.port }, { n = 77, port = local.port }])
    merged    = toset([{ n = min(length(local.id), 1), port = local.port }, { n = 1, port = local.port }])
    equal     = toset([local.name, "db", "{{context.resource.properties.id ? \"db\" : \"a\"}}"])
  })
}

resource "terraform_data" "consumer" {
  input = local.resolved
}

output "result" {
  value = concat(local.resolved.maps[*].name, [local.resolved.objects[0].name])
}`, names)

	step.ConfigPlanChecks = planChecks(plancheck.ExpectKnownOutputValue("result", names))

	runSteps(t, acctest.ProviderFunctions, step)
}

func TestResolveFunctionRejectsStringAsContext(t *testing.T) {
	err := callError(t, "resolve", "context", object{})

	checkEqual(t, err.Text, "context is a string, but must be an object. "+
		`Pass the recipe context, such as { resource = { name = "db", properties = { size = "S" } } }`)
}

func TestResolveFunctionRejectsSwappedArguments(t *testing.T) {
	err := callError(t, "resolve", object{"a": "{{context.resource.name}}"}, object{"name": "db"})

	checkEqual(t, err.Text, "The context has expressions, and the parameters have none. Swap them")
}

func TestResolveFunctionRejectsMisplacedKeys(t *testing.T) {
	const condition = `{{context.resource.properties.size == "S" ? 1 : 9}}`

	properties := object{"size": "S"}

	for want, context := range map[string]object{
		"context.properties is at the wrong level. Move it to context.resource.properties": {"properties": properties},
		`You passed an object that contains the context. Pass its "context" attribute instead`: {
			"context": contextWith(properties),
		},
	} {
		checkEqual(t, callError(t, "resolve", context, condition).Text, want)
		checkEqual(t, callError(t, "resolve", context, condition, object{"strict": true}).Text, want)
	}

	// Radius sends keys that no expression can read, and may add more.
	checkEqual(t, call(t, "resolve", object{
		"resource": object{
			"properties":  object{"size": "S", "environment": environmentID, "context": object{}},
			"connections": object{"context": object{"properties": object{}, "secrets": object{}}},
		},
		"runtime": object{"azureContainerInstances": object{}},
		"gcp":     object{"project": "shop"},
	}, condition+" replica"), "1 replica")
}

// The oracle is yamldecode: a comparison is reported if it fails although the value was decoded from
// the very string that it is compared with. Every supported CLI must decode each string alike, which
// rules out "1_000": it is a number in Terraform 1.8, and a string in 1.10.
func TestAccResolveFunctionReportsValuesWithoutQuotes(t *testing.T) {
	runSteps(t, acctest.ProviderFunctions, outputStep(`
locals {
  words = ["y", "n", "yes", "no", "on", "off", "true", "false", "daily"]
  texts = concat(
    flatten([for w in local.words : [w, title(w), upper(w), replace(upper(w), "/^./", substr(w, 0, 1))]]),
    ["0", "8", "8.0", "1.10", "012", "1e3", ".5", "5.", "+5", "-0.50", "1e", "123456789012"],
  )

  calls = flatten([for text in local.texts : [for v in [yamldecode(text), true, false, 1000] : {
    context    = { resource = { properties = { v = v } } }
    expression = "{{context.resource.properties.v == \"${text}\"}}"
    is_decoded = v == yamldecode(text)
  }]])
}

output "result" {
  value = [
    for c in local.calls : "${c.expression} with ${c.context.resource.properties.v}"
    if can(provider::paramresolver::resolve(c.context, c.expression, { strict = true })) !=
    (!c.is_decoded || provider::paramresolver::resolve(c.context, c.expression))
  ]
}`, knownvalue.ListExact(nil)))
}
