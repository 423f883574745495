// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package provider_test

import (
	"testing"

	"github.com/hashicorp/terraform-plugin-testing/knownvalue"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/testing/acctest"
)

func TestAccCheckFunction(t *testing.T) {
	runSteps(t, acctest.ProviderFunctions, outputStep(`
locals {
  findings = provider::paramresolver::check({ "pack.bicep" = local.pack, "types.yaml" = local.manifest })
}

output "result" {
  value = one([for finding in local.findings : finding.rule if finding.severity == "error"])
}`, knownvalue.StringExact("no-such-property")))
}

func TestAccCheckFunctionError(t *testing.T) {
	runSteps(t, acctest.ProviderFunctions, errorStep(`
output "result" {
  value = provider::paramresolver::check(local.pack, { enviroment = "dev" })
}`, `options cannot have "enviroment".`))
}

func TestCheckFunction(t *testing.T) { runFixtures(t, "check") }
