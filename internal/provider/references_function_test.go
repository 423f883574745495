// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package provider_test

import (
	"testing"

	"github.com/hashicorp/terraform-plugin-testing/knownvalue"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/testing/acctest"
)

func TestAccReferencesFunction(t *testing.T) {
	runSteps(t, acctest.ProviderFunctions, outputStep(`
output "result" {
  value = provider::paramresolver::references(provider::paramresolver::recipes(local.pack))
}`, knownvalue.ListExact([]knownvalue.Check{knownvalue.StringExact("context.resource.properties.sise")})))
}

func TestAccReferencesFunctionError(t *testing.T) {
	runSteps(t, acctest.ProviderFunctions, errorStep(`
output "result" {
  value = provider::paramresolver::references("{{context.resource.name")
}`, `This expression is never closed.`))
}

func TestReferencesFunctionWithoutExpressions(t *testing.T) {
	checkEqual(t, call(t, "references", "plain"), tuple{})
}

func TestReferencesFunctionWithUnknownString(t *testing.T) {
	checkEqual(t, call(t, "references", tuple{"{{context.resource.name}}", unknownString}), unknownResult)
}
