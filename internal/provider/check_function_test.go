// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package provider_test

import (
	"fmt"
	"strings"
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

func TestCheckFunctionHidesSecureParameters(t *testing.T) {
	for decorator, want := range map[string]bool{"": true, "@secure()\n": false} {
		compared := strings.Replace(pack, `sise == "S"`, `size == "${token}"`, 1)
		files := object{"pack.bicep": decorator + "param token string\n" + compared, "types.yaml": manifest}

		findings := fmt.Sprint(call(t, "check", files, object{"parameters": object{"token": "hunter2"}}))
		if strings.Contains(findings, "hunter2") != want {
			t.Errorf("with %q: findings = %s, want the value in them: %t", decorator, findings, want)
		}
	}
}
