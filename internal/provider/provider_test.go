// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package provider_test

import (
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/hashicorp/terraform-plugin-go/tfprotov6"
	"github.com/hashicorp/terraform-plugin-testing/echoprovider"
	"github.com/hashicorp/terraform-plugin-testing/helper/resource"
	"github.com/hashicorp/terraform-plugin-testing/knownvalue"
	"github.com/hashicorp/terraform-plugin-testing/plancheck"
	"github.com/hashicorp/terraform-plugin-testing/statecheck"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/testing/acctest"
)

// This file has the inputs that tests share, and the helpers of acceptance tests.

const (
	group         = "/planes/radius/local/resourceGroups/shop/providers/"
	databaseID    = group + "Radius.Data/postgreSqlDatabases/orders-db"
	cacheID       = group + "Radius.Data/redisCaches/cache"
	environmentID = group + "Radius.Core/environments/production"
	applicationID = group + "Radius.Core/applications/shop"
	azureScope    = "/subscriptions/00000000-0000-0000-0000-000000000000/resourceGroups/shop"
)

const manifest = `namespace: Radius.Data
types:
  postgreSqlDatabases:
    apiVersions:
      '2026-01-01-preview':
        schema:
          type: object
          properties:
            size: { type: string, enum: [S, L], default: S }
            password: { type: string, x-radius-sensitive: true }
`

// pack misspells the property "size".
const pack = `resource pack 'Radius.Core/recipePacks@2025-08-01-preview' = {
  name: 'shop'
  properties: {
    recipes: {
      'Radius.Data/postgreSqlDatabases': {
        kind: 'bicep'
        source: 'ghcr.io/acme/postgres'
        parameters: { sku: '{{context.resource.properties.sise == "S" ? 1 : 2}}' }
      }
    }
  }
}
`

// locals makes the shared inputs available to a configuration.
var locals = fmt.Sprintf(`
locals {
  database_id    = %q
  environment_id = %q
  manifest       = %q
  pack           = %q
}
`, databaseID, environmentID, manifest, pack)

// runSteps runs an acceptance test with a real CLI, or skips it if the CLI lacks a feature.
func runSteps(t *testing.T, required acctest.Feature, steps ...resource.TestStep) {
	t.Helper()

	terraform := acctest.FindCLI(t)
	terraform.Require(t, required)

	t.Setenv("TF_ACC_TERRAFORM_PATH", terraform.Path)
	t.Setenv("TF_CLI_CONFIG_FILE", os.DevNull) // ignore the user's configuration

	if terraform.IsOpenTofu {
		t.Setenv("TF_ACC_PROVIDER_HOST", "registry.opentofu.org")
	}

	resource.UnitTest(t, resource.TestCase{
		ProtoV6ProviderFactories: map[string]func() (tfprotov6.ProviderServer, error){
			"paramresolver": func() (tfprotov6.ProviderServer, error) { return newServer(), nil },
			"echo":          echoprovider.NewProviderServer(),
		},
		Steps: steps,
	})
}

// outputStep returns a step that applies a configuration with [locals], and checks its output
// "result".
func outputStep(config string, want knownvalue.Check) resource.TestStep {
	return resource.TestStep{
		Config:            locals + config,
		ConfigPlanChecks:  planChecks(),
		ConfigStateChecks: []statecheck.StateCheck{statecheck.ExpectKnownOutputValue("result", want)},
	}
}

// errorStep returns a step in which the plan of a configuration with [locals] fails with a message,
// wherever the CLI wraps its lines.
func errorStep(config, message string) resource.TestStep {
	return resource.TestStep{
		Config:      locals + config,
		PlanOnly:    true,
		ExpectError: regexp.MustCompile(strings.ReplaceAll(regexp.QuoteMeta(message), " ", `\s+`)),
	}
}

// planChecks runs checks on the first plan of a step, and expects the second plan to be empty.
func planChecks(first ...plancheck.PlanCheck) resource.ConfigPlanChecks {
	return resource.ConfigPlanChecks{
		PreApply:             first,
		PostApplyPostRefresh: []plancheck.PlanCheck{plancheck.ExpectEmptyPlan()},
	}
}

// checks are the checks for the attributes of an object.
type checks = map[string]knownvalue.Check

// upstream is a resource whose output is unknown in the first plan.
const upstream = `
resource "terraform_data" "host" {
  input = "db.example.com"
}
`
