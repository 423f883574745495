// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package e2e_test

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// These tests call the module of the guide "Drive a module" as its users would. Each of them
// also fails if any output has the secret; see [runner.run].

// serviceCaller is a root module with a sensitive variable and a generated password. It takes the
// version of that password, and the remaining arguments of the module.
const serviceCaller = `
variable "secret" {
  default   = "` + secret + `"
  sensitive = true
}

resource "terraform_data" "password" {
  triggers_replace = %d
}

locals {
  generated = sensitive("${var.secret}-${terraform_data.password.id}")
}

module "services" {
  source = "./modules/services"
  %s
}
`

// callServices runs a subcommand on a caller of the module.
func (r runner) callServices(t *testing.T, dir, subcommand string, version int, arguments string) (string, error) {
	t.Helper()

	writeFile(t, filepath.Join(dir, "main.tf"), fmt.Sprintf(serviceCaller, version, arguments))

	return r.run(t, dir, subcommand)
}

func (r runner) applyServices(t *testing.T, dir string, version int, arguments string) string {
	t.Helper()

	output, err := r.callServices(t, dir, "apply", version, arguments)
	if err != nil {
		t.Fatalf("apply: %v\n%s", err, output)
	}

	return output
}

// passwords are the values of database_password with which the data source is read during the plan,
// and during apply.
var passwords = map[string]string{"known": `"a"`, "generated": "local.generated"}

func TestModuleKeepsSettingThatGainsSecret(t *testing.T) {
	t.Parallel()

	const arguments = `
  services          = { web = { size = "S" } }
  database_host     = "orders.example.com"
  database_password = "a"
  parameters        = { name = "shop-{{context.resource.name}}", env = { LOG_LEVEL = "info"%s } }`

	r := newRunner(t)
	dir := r.prepare(t, "examples/drive-a-module")

	checkContains(t, r.applyServices(t, dir, 1, fmt.Sprintf(arguments, "")), `LOG_LEVEL = "info"`)
	checkContains(t, r.applyServices(t, dir, 1, fmt.Sprintf(arguments, ", STRIPE_KEY = var.secret")),
		"~ env = (sensitive value)")

	state := strings.Join(strings.Fields(readFile(t, filepath.Join(dir, "terraform.tfstate"))), "")
	checkContains(t, state, `"triggers_replace":{"value":{"env":{"LOG_LEVEL":"info","STRIPE_KEY":"`+secret+`"}`)
}

func TestModuleHidesSensitiveVariables(t *testing.T) {
	t.Parallel()

	r := newRunner(t)

	for name, password := range passwords {
		t.Run(name, func(t *testing.T) {
			t.Parallel()

			dir := r.prepare(t, "examples/drive-a-module")

			arguments := `
  services          = { web = { size = var.secret } }
  database_host     = var.secret
  database_password = ` + password + `
  strict            = true

  parameters = {
    name   = "shop-{{context.resource.name}}"
    apiKey = var.secret
    env    = { STRIPE_KEY = "key ${var.secret}" }
    size   = "{{context.resource.properties.size}}"
    host   = "{{context.resource.connections.database.properties.host}}"
  }`

			r.applyServices(t, dir, 1, arguments)
			r.applyServices(t, dir, 2, arguments)

			// This plan shows what the state has.
			output, _ := r.callServices(t, dir, "destroy", 2, arguments)
			checkContains(t, output, "Destroy complete!", `- apiKey = (sensitive value) - env = (sensitive value) `+
				`- host = (sensitive value) - name = "shop-web" - size = (sensitive value)`)
		})
	}
}

func TestModuleHidesSensitiveCollections(t *testing.T) {
	t.Parallel()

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
			t.Parallel()

			r.applyServices(t, r.prepare(t, "examples/drive-a-module"), 1, arguments+`
  database_host     = "orders.example.com"
  database_password = "a"`)
		})
	}
}

func TestModuleRejectsInvalidExpressionInFirstPlan(t *testing.T) {
	t.Parallel()

	const arguments = `
  services          = { web = { size = "S" } }
  database_host     = "orders.example.com"
  database_password = local.generated
  strict            = true
  parameters        = { name = "web", apiKey = local.generated, id = terraform_data.password.id, broken = %q }`

	r := newRunner(t)
	dir := r.prepare(t, "examples/drive-a-module")

	for expression, message := range map[string]string{
		`{{context.resource.properties.size == 'S'}}`:  "Strings must use double quotes",
		`{{context.resource.properties.prot == null}}`: `has no key "prot"`,
		`{{resource.name}}`:                            "only because strict is true",
	} {
		output, err := r.callServices(t, dir, "plan", 1, fmt.Sprintf(arguments, expression))
		if err == nil {
			t.Errorf("the plan accepts %s", expression)
		}

		checkContains(t, output, "cannot resolve parameter broken", message)
	}
}

func TestModuleHidesSecretInInvalidExpression(t *testing.T) {
	t.Parallel()

	r := newRunner(t)

	for name, password := range passwords {
		t.Run(name, func(t *testing.T) {
			t.Parallel()

			output, _ := r.callServices(t, r.prepare(t, "examples/drive-a-module"), "apply", 1, `
  services          = { web = { size = "S" } }
  database_host     = "orders.example.com"
  database_password = `+password+`
  parameters        = { name = "web", key = "{{context.resource.properties.sise ? \"${var.secret}\" : 0}}" }`)

			checkContains(t, output, "Cannot resolve parameter key", "{{context.resource.properties.sise ? *** : ***}}")
		})
	}
}

func TestModuleSurvivesRotatedPassword(t *testing.T) {
	t.Parallel()

	const arguments = `
  services          = { web = { size = "S" } }
  database_host     = "orders.example.com"
  database_password = local.generated
  parameters        = merge(yamldecode(file("parameters.yaml")), { apiKey = local.generated })`

	r := newRunner(t)
	dir := r.prepare(t, "examples/drive-a-module")

	r.applyServices(t, dir, 1, arguments)

	output := r.applyServices(t, dir, 2, arguments)
	checkContains(t, output, "will be read during apply", `terraform_data.configuration["web"] must be replaced`)

	if strings.Contains(output, "terraform_data.service[\"web\"] must be replaced") {
		t.Errorf("the service is replaced:\n%s", output)
	}

	checkContains(t, r.applyServices(t, dir, 2, arguments), "No changes.")
}

func TestModuleLeavesStrictToCaller(t *testing.T) {
	t.Parallel()

	r := newRunner(t)
	dir := r.prepare(t, "examples/drive-a-module")

	replaceInFile(t, filepath.Join(dir, "parameters.yaml"), "port:", "chart: '{{resource.name}}'\nport:")

	output, _ := r.run(t, dir, "plan")
	checkContains(t, output, "Error: Cannot resolve parameter chart", "only because strict is true")

	replaceInFile(t, filepath.Join(dir, "main.tf"), "strict     = true", "")
	checkContains(t, r.mustRun(t, dir, "plan"), "Warning: Possible mistake in parameter chart")
}

func TestModuleLoopsOverSensitiveSetting(t *testing.T) {
	t.Parallel()

	loop := regexp.MustCompile(`(?s)resource "terraform_data" "env" \{.*?\n\}\n`).
		FindString(readFile(t, "docs/guides/drive-a-module.md"))

	r := newRunner(t)

	for name, env := range map[string]string{
		"no secret":        `{ KEY = "{{context.resource.name}}" }`,
		"generated secret": `{ KEY = local.generated }`,
		"sensitive map":    `sensitive({ KEY = var.secret })`,
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()

			dir := r.prepare(t, "examples/drive-a-module")
			writeFile(t, filepath.Join(dir, "modules/services/env.tf"), loop)

			checkContains(t, r.applyServices(t, dir, 1, `
  services          = { web = { size = "S" } }
  database_host     = "orders.example.com"
  database_password = "a"
  parameters        = { name = "web", env = `+env+` }`), `terraform_data.env["KEY"]: Creation complete`)
		})
	}
}

func TestModuleIsTestedInItsOwnDirectory(t *testing.T) {
	t.Parallel()

	r := newRunner(t)
	dir := filepath.Join(copyExample(t, "examples/drive-a-module"), "modules/services")

	if err := os.MkdirAll(filepath.Join(dir, "tests/caller"), 0o700); err != nil {
		t.Fatal(err)
	}

	for from, to := range map[string]string{
		"main.tf": "tests/caller", "parameters.yaml": "tests/caller", "tests/services.tftest.hcl": "tests",
	} {
		writeFile(t, filepath.Join(dir, to, filepath.Base(from)), readFile(t, "examples/drive-a-module/"+from))
	}

	replaceInFile(t, filepath.Join(dir, "tests/caller/main.tf"), `"./modules/services"`, `"../.."`)
	replaceInFile(t, filepath.Join(dir, "tests/services.tftest.hcl"),
		`run "create" {`, `run "create" {`+"\n"+`module { source = "./tests/caller" }`)

	r.mustRun(t, dir, "init")
	checkContains(t, r.mustRun(t, dir, "test"), "1 passed")
}

func TestSecretsGuideShowsTheLineOfTheModule(t *testing.T) {
	const line = "for k in keys(var.parameters) : k => try(result.resolved[k], result.sensitive_resolved[k])"

	checkContains(t, readFile(t, "examples/drive-a-module/modules/services/main.tf"), line)
	checkContains(t, readFile(t, "docs/guides/secrets.md"), line)
}

// A literal list that is left in place would show the next secret that a caller adds.
func TestSecretsGuideSaysToRestoreTheComputedList(t *testing.T) {
	checkContains(t, readFile(t, "docs/guides/secrets.md"), "Restore the computed list")
}
