// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package main_test

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"
)

// These tests call the module of the guide "Drive a module" as its users would.

// serviceCaller is a root module with a sensitive variable and a generated password. It takes the
// version of that password, and the remaining arguments of the module.
const serviceCaller = `
variable "secret" {
  default   = "` + secret + `"
  sensitive = true
}

resource "terraform_data" "password" {
  input = "password-%d"
}

module "services" {
  source = "./modules/services"
  %s
}

output "services" {
  value = module.services.resolved
}
`

func (r runner) callServices(t *testing.T, dir, command string, version int, arguments string) string {
	t.Helper()

	writeFile(t, filepath.Join(dir, "main.tf"), fmt.Sprintf(serviceCaller, version, arguments))

	return r.mustRun(t, dir, command)
}

func TestModuleHidesSensitiveVariables(t *testing.T) {
	r := newRunner(t)

	// With a generated password, the plan shows the arguments of the data source instead of its results.
	for name, password := range map[string]string{"known": `"a"`, "generated": "terraform_data.password.output"} {
		t.Run(name, func(t *testing.T) {
			dir := r.prepare(t, "examples/drive-a-module")

			output := r.callServices(t, dir, "apply", 1, `
  services          = { web = { size = var.secret } }
  database_host     = var.secret
  database_password = `+password+`
  strict            = true

  parameters = {
    name   = "shop-{{context.resource.name}}"
    apiKey = var.secret
    env    = { STRIPE_KEY = "key ${var.secret}" }
    size   = "{{context.resource.properties.size}}"
    host   = "{{context.resource.connections.database.properties.host}}"
  }`)

			if strings.Contains(output, secret) {
				t.Errorf("the output has the secret:\n%s", output)
			}

			checkContains(t, output, `services = { "web" = { "name" = "shop-web" } }`)
		})
	}
}

func TestModuleHidesSensitiveCollections(t *testing.T) {
	r := newRunner(t)

	for name, arguments := range map[string]string{
		"parameters": `
  services   = { web = { size = "S" } }
  parameters = merge({ name = "web" }, sensitive({ region = "` + secret + `" }))`,
		"service": `
  services   = { web = sensitive({ size = "` + secret + `" }) }
  parameters = { name = "web", size = "{{context.resource.properties.size}}" }`,
	} {
		t.Run(name, func(t *testing.T) {
			output := r.callServices(t, r.prepare(t, "examples/drive-a-module"), "apply", 1, arguments+`
  database_host     = "orders.example.com"
  database_password = "a"`)

			if strings.Contains(output, secret) {
				t.Errorf("the output has the secret:\n%s", output)
			}
		})
	}
}

func TestModuleSurvivesRotatedPassword(t *testing.T) {
	const arguments = `
  services          = { web = { size = "S" }, worker = { size = "S" } }
  database_host     = "orders.example.com"
  database_password = terraform_data.password.output
  parameters        = yamldecode(file("parameters.yaml"))`

	r := newRunner(t)
	dir := r.prepare(t, "examples/drive-a-module")

	r.callServices(t, dir, "apply", 1, arguments)

	checkContains(t, r.callServices(t, dir, "apply", 2, arguments),
		"will be read during apply", "Plan: 0 to add, 3 to change, 0 to destroy.")
}

func TestModuleLeavesStrictToCaller(t *testing.T) {
	r := newRunner(t)
	dir := r.prepare(t, "examples/drive-a-module")

	replaceInFile(t, filepath.Join(dir, "parameters.yaml"), "port:", "chart: '{{resource.name}}'\nport:")

	output, _ := r.run(t, dir, "plan")
	checkContains(t, output, "Error: Cannot resolve parameter chart", "only because strict is true")

	replaceInFile(t, filepath.Join(dir, "main.tf"), "strict     = true", "")
	checkContains(t, r.mustRun(t, dir, "plan"), "Warning: Possible mistake in parameter chart")
}
