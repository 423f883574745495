// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package provider_test

import (
	"strings"
	"testing"

	"github.com/hashicorp/terraform-plugin-testing/helper/resource"
	"github.com/hashicorp/terraform-plugin-testing/knownvalue"
	"github.com/hashicorp/terraform-plugin-testing/statecheck"
	"github.com/hashicorp/terraform-plugin-testing/tfjsonpath"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/testing/acctest"
)

func TestAccParametersEphemeralResource(t *testing.T) {
	login := tfjsonpath.New("data").AtMapKey("login")

	// OpenTofu 1.11 lists the opening of an ephemeral resource among the changes of every plan. See
	// https://github.com/opentofu/opentofu/issues/3781.
	plansOpening := strings.HasPrefix(acctest.FindCLI(t).Version, "OpenTofu v1.11.")

	runSteps(t, acctest.EphemeralResources, resource.TestStep{
		Config: `
ephemeral "paramresolver_parameters" "db" {
  context    = { resource = { properties = { password = "hunter2" } } }
  parameters = { login = "{{context.resource.properties.password}}" }
}

provider "echo" {
  data = ephemeral.paramresolver_parameters.db.resolved
}

resource "echo" "db" {}`,
		ExpectNonEmptyPlan: plansOpening,
		ConfigStateChecks: []statecheck.StateCheck{
			statecheck.ExpectKnownValue("echo.db", login, knownvalue.StringExact("hunter2")),
		},
	})
}

func TestAccParametersEphemeralResourceStrict(t *testing.T) {
	runSteps(t, acctest.EphemeralResources, errorStep(`
ephemeral "paramresolver_parameters" "db" {
  context    = { resource = { properties = { public = true } } }
  parameters = { n = "{{context.resource.properties.pubilc ? 1 : 2}}" }
  strict     = true
}`, `Did you mean "public"?`))
}

func TestAccParametersEphemeralResourceStrictPaths(t *testing.T) {
	runSteps(t, acctest.EphemeralResources, errorStep(`
ephemeral "paramresolver_parameters" "db" {
  context      = { resource = { properties = { public = true } } }
  parameters   = { n = "{{context.resource.properties.open ? 1 : 2}}" }
  strict_paths = true
}`, `has no key "open"`))
}
