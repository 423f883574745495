// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package provider_test

import (
	"testing"

	"github.com/hashicorp/terraform-plugin-testing/knownvalue"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/testing/acctest"
)

func TestAccRecipesFunction(t *testing.T) {
	runSteps(t, acctest.ProviderFunctions, outputStep(`
output "result" {
  value = provider::paramresolver::recipes(local.pack)["Radius.Data/postgreSqlDatabases"].source
}`, knownvalue.StringExact("ghcr.io/acme/postgres")))
}

func TestAccRecipesFunctionError(t *testing.T) {
	runSteps(t, acctest.ProviderFunctions, errorStep(`
output "result" {
  value = provider::paramresolver::recipes(local.pack, { enviroment = "dev" })
}`, `options cannot have "enviroment".`))
}

func TestRecipesFunction(t *testing.T) { runFixtures(t, "recipes") }
