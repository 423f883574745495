// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package provider_test

import (
	"testing"

	"github.com/hashicorp/terraform-plugin-testing/knownvalue"
)

// A map stays a map, and a number equals Terraform's own.
func TestAccResolveFunction(t *testing.T) {
	runSteps(t, outputStep(`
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

func TestResolveFunctionRejectsStringAsContext(t *testing.T) {
	err := callError(t, "resolve", "context", object{})

	checkEqual(t, err.Text, "context is a string, but must be an object. "+
		`Pass the recipe context, such as { resource = { name = "db", properties = { size = "S" } } }`)
}

func TestResolveFunctionRejectsSwappedArguments(t *testing.T) {
	err := callError(t, "resolve", object{"a": "{{context.resource.name}}"}, object{"name": "db"})

	checkEqual(t, err.Text, "The context has expressions, and the parameters have none. Swap them")
}
