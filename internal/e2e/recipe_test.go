// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package e2e_test

import (
	"encoding/json"
	"path/filepath"
	"regexp"
	"testing"
)

// These tests run the example of the guide "Use the provider in a Radius recipe" as Radius does.

const idPrefix = "/planes/radius/local/resourcegroups/shop/providers/"

type object = map[string]any

// deployContext returns the context of a create or an update. It has no key for an unset property,
// and the secret of the connected resource is null.
func deployContext(properties object) object {
	const databaseID = idPrefix + "Acme.Cloud/databases/orders"

	properties["connections"] = object{"database": object{"source": databaseID}}

	return radiusContext(object{"properties": properties, "connections": object{"database": object{
		"id": databaseID, "name": "orders", "type": "Acme.Cloud/databases",
		"properties": object{"host": "orders.db.internal", "password": nil},
	}}})
}

// deleteContext returns the context of a delete. The resource has its outputs, but no connections,
// and its own secret is null.
func deleteContext() object {
	return radiusContext(object{"properties": object{
		"size": "L", "apiToken": nil, "url": "http://shop-web", "status": object{},
		"connections": object{"database": object{"source": idPrefix + "Acme.Cloud/databases/orders"}},
	}})
}

func radiusContext(resource object) object {
	resource["id"] = idPrefix + "Acme.Cloud/services/web"
	resource["name"], resource["type"] = "web", "Acme.Cloud/services"

	return object{
		"resource":    resource,
		"application": object{"name": "shop", "id": idPrefix + "Radius.Core/applications/shop"},
		"environment": object{"name": "prod", "id": idPrefix + "Radius.Core/environments/prod"},
		"runtime":     object{"kubernetes": object{"namespace": "prod", "environmentNamespace": "prod"}},
	}
}

// packParameter matches a parameter of the example, each of which has an expression.
var packParameter = regexp.MustCompile(`(\w+): '(.*\{\{.*)'`)

// runRecipe writes the configuration that Radius generates for the pack in dir, and runs a
// subcommand.
func (r runner) runRecipe(t *testing.T, dir, subcommand string, context object) (string, error) {
	t.Helper()

	call := object{"source": "./modules/service"}
	for _, match := range packParameter.FindAllStringSubmatch(readFile(t, filepath.Join(dir, "pack.bicep")), -1) {
		call[match[1]] = match[2]
	}

	write := func() {
		config, err := json.Marshal(object{
			"module": object{"default": call},
			"output": object{"result": object{"value": "${module.default.result}"}},
		})
		if err != nil {
			t.Fatal(err)
		}

		writeFile(t, filepath.Join(dir, "main.tf.json"), string(config))
	}

	// Radius downloads the module to learn whether it declares the context.
	write()
	r.mustRun(t, dir, "get")

	call["context"] = context

	write()
	r.mustRun(t, dir, "init")

	return r.run(t, dir, subcommand)
}

func (r runner) mustRunRecipe(t *testing.T, dir, subcommand string, context object) string {
	t.Helper()

	output, err := r.runRecipe(t, dir, subcommand, context)
	if err != nil {
		t.Fatalf("%s: %v\n%s", subcommand, err, output)
	}

	return output
}

func TestRecipeFromCreateToDelete(t *testing.T) {
	t.Parallel()

	r, dir := newRunner(t), copyExample(t, recipeExample)

	checkContains(t, r.mustRun(t, dir, "check"), "0 errors, 0 warnings")

	checkContains(t, r.mustRunRecipe(t, dir, "apply", deployContext(object{"size": "S"})),
		"2 added", `database_host = "orders.db.internal"`, "replicas = 1", `"url" = "http://shop-web"`)

	// Only the token is replaced.
	checkContains(t, r.mustRunRecipe(t, dir, "apply", deployContext(object{"size": "L", "apiToken": secret})),
		"1 added, 1 changed, 1 destroyed", "replicas = 1 -> 3")
	checkContains(t, readFile(t, filepath.Join(dir, "terraform.tfstate")), secret)

	checkContains(t, r.mustRunRecipe(t, dir, "destroy", deleteContext()), "Resources: 2 destroyed")
}

func TestRecipeRequiresItsConnection(t *testing.T) {
	t.Parallel()

	r, dir := newRunner(t), copyExample(t, recipeExample)

	output, err := r.runRecipe(t, dir, "apply", radiusContext(object{"properties": object{"size": "S"}}))
	if err == nil {
		t.Error("the resource deploys without a connection")
	}

	checkContains(t, output, `The service needs a connection named "database".`)
}

// Radius applies defaults only when it saves a resource, so an older one lacks a new property.
func TestRecipeGuardFreesOlderResource(t *testing.T) {
	t.Parallel()

	const tier = "context.resource.properties.tier"

	r, dir := newRunner(t), copyExample(t, recipeExample)
	pack := filepath.Join(dir, "pack.bicep")

	r.mustRunRecipe(t, dir, "apply", deployContext(object{"size": "L"}))

	replaceInFile(t, filepath.Join(dir, "types.yaml"),
		"url: {", "tier: { type: string, default: basic }\n            url: {")
	replaceInFile(t, pack, "'shop-", "'{{"+tier+"}}-")

	output, _ := r.runRecipe(t, dir, "destroy", deleteContext())
	checkContains(t, output, tier+" is not set")

	replaceInFile(t, pack, tier, tier+` == null ? "basic" : `+tier)
	checkContains(t, r.mustRun(t, dir, "check"), "0 errors, 0 warnings")
	checkContains(t, r.mustRunRecipe(t, dir, "destroy", deleteContext()), "Resources: 2 destroyed")
}

// Each of these mistakes deploys, and fails the delete until it is corrected.
func TestRecipeMistakesFailTheDelete(t *testing.T) {
	t.Parallel()

	tests := map[string]struct{ file, correct, mistaken, failure, finding string }{
		"unguarded connection": {
			file: "pack.bicep", correct: `{{context.resource.connections.database.name == null ? "" : `,
			mistaken: "{{ ",
			failure:  "context.resource.connections.database.properties.host is not set", finding: "[null-on-delete]",
		},
		"unguarded secret": {
			file: "pack.bicep", correct: `{{context.resource.properties.apiToken == null ? "" : `,
			mistaken: "{{ ",
			failure:  "context.resource.properties.apiToken is not set", finding: "[null-on-delete]",
		},
		"strict_paths": {
			file: "modules/service/main.tf", correct: "strict               =", mistaken: "strict_paths =",
			failure: `has no key "connections", which strict_paths requires`,
			finding: "0 errors, 0 warnings", // check does not read the module's data source
		},
	}

	r := newRunner(t)

	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			t.Parallel()

			dir := copyExample(t, recipeExample)
			replaceInFile(t, filepath.Join(dir, test.file), test.correct, test.mistaken)

			checkContains(t, r.mustRun(t, dir, "check"), test.finding)
			r.mustRunRecipe(t, dir, "apply", deployContext(object{"size": "L", "apiToken": secret}))

			output, err := r.runRecipe(t, dir, "destroy", deleteContext())
			if err == nil {
				t.Fatal("the delete succeeds")
			}

			checkContains(t, output, test.failure)

			replaceInFile(t, filepath.Join(dir, test.file), test.mistaken, test.correct)
			checkContains(t, r.mustRunRecipe(t, dir, "destroy", deleteContext()), "Resources: 2 destroyed")
		})
	}
}
