// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package provider_test

import (
	"testing"

	"github.com/hashicorp/terraform-plugin-testing/knownvalue"
)

func TestAccRecipesFunction(t *testing.T) {
	runSteps(t, outputStep(`
output "result" {
  value = provider::paramresolver::recipes(local.pack)["Radius.Data/postgreSqlDatabases"].source
}`, knownvalue.StringExact("ghcr.io/acme/postgres")))
}

func TestRecipesFunction(t *testing.T) { runFixtures(t, "recipes") }
