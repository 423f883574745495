// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package provider_test

import (
	"testing"

	"github.com/hashicorp/terraform-plugin-testing/knownvalue"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/testing/acctest"
)

func TestAccMatrixFunction(t *testing.T) {
	runSteps(t, acctest.ProviderFunctions, outputStep(`
output "result" {
  value = keys(provider::paramresolver::matrix([local.pack, local.manifest])["Radius.Data/postgreSqlDatabases"])
}`, knownvalue.ListExact([]knownvalue.Check{knownvalue.StringExact("sise = null")})))
}

func TestAccMatrixFunctionError(t *testing.T) {
	runSteps(t, acctest.ProviderFunctions, errorStep(`
output "result" {
  value = provider::paramresolver::matrix(local.pack, { enviroment = "dev" })
}`, `options cannot have "enviroment".`))
}
