// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package cli_test

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/cli"
)

// secureTypes declares types that are or contain a secret, partly through further files.
const secureTypes = `import { token } from 'token.bicep'
@export()
type login = { user: string, @secure() password: string }
@export()
type account = { user: string, password: token }
@export()
type accounts = { *: account }
@export()
type node = { next: node?, password: token? }
@export()
type tree = { root: branch? }
type branch = { link: link?, password: token }
@export()
type link = { tree: tree? }
`

// A secureParameter declares the parameter p. Its value has %s in place of the secret, and read
// selects that part.
type secureParameter struct{ declaration, value, read string }

var secureParameters = []secureParameter{
	{"@secure()\nparam p string", "%s", "p"},
	{"@sys.secure()\nparam p object", "{ a: [%s] }", "p.a[0]"},
	{"@secure()\ntype int = string\nparam p int", "%s", "p"},
	{"param p token", "%s", "p"},
	{"param p token?", "%s", "p"},
	{"param p token[]", "[%s]", "p[0]"},
	{"param p [int, token]", "[1, %s]", "p[1]"},
	{"param p login", "{ user: 'a', password: %s }", "p.password"},
	{"param p login.password", "%s", "p"},
	{"param p types.login", "{ user: 'a', password: %s }", "p"},
	{"param p account", "{ user: 'a', password: %s }", "p.password"},
	{"param p accounts", "{ a: { user: 'a', password: %s } }", "p.a"},
	{"param p node", "{ next: { password: %s } }", "p.next"},
	{"param first tree = {}\nparam p link", "{ tree: { root: { password: %s } } }", "p.tree"},
	{"param p resourceInput<'A.B/c@1'>.properties.password", "%s", "p"},
	{"param p { a: token, b: int }", "{ a: %s, b: 1 }", "p.a"},
	{"param p login | account", "{ user: 'a', password: %s }", "p.password"},
	{"param p remote", "%s", "p"},
}

func drawSecureFiles(t *rapid.T) map[string]string {
	pick := func(label string, choices ...string) string { return rapid.SampledFrom(choices).Draw(t, label) }

	p := rapid.SampledFrom(secureParameters).Draw(t, "parameter")
	value := strings.Replace(p.value, "%s", pick("secret",
		"'SECRET'", "'SECRET@${host}'", "concat('SECRET', host)", "host == 'a' ? 'SECRET' : 'SECRET2'",
		"readEnvironmentVariable('A', 'SECRET')", "'SECRET${loadTextContent('lib/suffix.txt')}'"), 1)
	read := strings.Replace(pick("use", "%s", "[%s]", "'a${%s}'", "string(%s)", "{ a: %s }.a"), "%s", p.read, 1)

	const (
		host    = "import { host } from 'lib/host.bicep'\n"
		imports = host + "import { login, account, accounts, node, tree, link } from 'lib/types.bicep'\n" +
			"import * as types from 'lib/types.bicep'\nimport { token } from 'lib/token.bicep'\n" +
			"import { remote } from 'br:example.com/types:1'\nparam environment string\n"
	)

	resource := func(note string) string {
		return "\nparam label string = 'VISIBLE'\nresource db 'Acme.Data/caches@2026-01-01' = " +
			"{ name: 'db', properties: { environment: environment, label: label, note: " + note + " } }\n"
	}

	files := map[string]string{
		"lib/types.bicep": secureTypes,
		"lib/token.bicep": "@export()\n@secure()\ntype token = string",
		"lib/host.bicep":  "@export()\nvar host = 'db'",
		"lib/suffix.txt":  "x",
		"app.bicep":       imports + p.declaration + resource(read),
		"types.yaml": "namespace: Acme.Data\ntypes: { caches: { apiVersions: { 2026-01-01: " +
			"{ schema: { type: object, properties: { note: { nullable: true } } } } } } }",
		"pack.bicep": "resource pack 'Radius.Core/recipePacks@2025-08-01-preview' = { name: 'p', properties: " +
			"{ recipes: { 'Acme.Data/caches': { kind: 'bicep', source: 'a.io/m:1', parameters: " +
			"{ note: '{{context.resource.properties.note}}' } } } } }",
	}

	switch pick("source", "default", "parameter file", "copy", "inherited", "module", "output") {
	case "default":
		files["app.bicep"] = imports + p.declaration + " = " + value + resource(read)
	case "parameter file":
		files["app.bicepparam"] = "using 'app.bicep'\n" + host + "param p = " + value
	case "copy":
		files["app.bicepparam"] = "using 'app.bicep'\n" + host + "param p = " + value + "\nparam q = [p]"
		files["app.bicep"] = imports + p.declaration + "\nparam q array" + resource("q")
	case "inherited":
		files["base.bicepparam"] = "using none\n" + host + "param p = " + value
		files["app.bicepparam"] = "using 'app.bicep'\nextends 'base.bicepparam'\nparam q = [base.p]"
		files["app.bicep"] = imports + p.declaration + "\nparam q array" + resource("q")
	case "module":
		files["main.bicep"] = host + "param environment string\n" +
			"module m 'app.bicep' = { params: { environment: environment, p: " + value + " } }"
	case "output":
		files["m.bicep"] = imports + strings.Replace(p.declaration, "param p", "output p", 1) + " = " + value
		files["app.bicep"] = "param environment string\nmodule m 'm.bicep' = {}" + resource("m.outputs."+p.read)
	}

	for _, name := range []string{"lib/types.bicep", "lib/token.bicep", "lib/host.bicep", "lib/suffix.txt"} {
		if rapid.Bool().Draw(t, "omit "+name) {
			delete(files, name)
		}
	}

	return files
}

func TestSecureValueIsNeverPrinted(t *testing.T) {
	scratch := t.TempDir()

	rapid.Check(t, func(t *rapid.T) {
		files, dir := drawSecureFiles(t), filepath.Join(scratch, "case")
		if err := errors.Join(os.RemoveAll(dir), os.MkdirAll(filepath.Join(dir, "lib"), 0o700)); err != nil {
			t.Fatal(err)
		}

		for name, contents := range files {
			if err := os.WriteFile(filepath.Join(dir, name), []byte(contents), 0o600); err != nil {
				t.Fatal(err)
			}
		}

		for _, command := range []string{"render", "render -format json", "check", "check -format json"} {
			var output strings.Builder

			status := cli.Run("", append(strings.Fields(command), dir), &output, &output)
			if status != 0 || strings.Contains(output.String(), "SECRET") {
				t.Fatalf("%s exits with %d or prints the secret in %q:\n%s", command, status, files, &output)
			}

			if command == "render" && !strings.Contains(output.String(), "VISIBLE") {
				t.Fatalf("render hides a plain parameter in %q:\n%s", files, &output)
			}
		}
	})
}
