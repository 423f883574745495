// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package render_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/module"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/render"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/workspace"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/testing/fixture"
)

const cacheTypes = `namespace: Acme.Data
types:
  caches:
    apiVersions: &versions
      2026-01-01:
        schema:
          properties:
            size: { type: string, enum: [S, L], default: S }
            label: { type: string }
            tags: { type: object, additionalProperties: { type: string } }
            password: { type: string, x-radius-sensitive: true }
            login: { properties: { user: { type: string }, key: { type: string, x-radius-sensitive: true } } }
            host: { type: string, readOnly: true }
            secrets: { readOnly: true, properties: { name: { type: string, readOnly: true }, url: { type: string } } }
  servers: { capabilities: [ManualResourceProvisioning], apiVersions: *versions }
`

// declare returns a resource of a type in Acme.Data, whose name is its symbol in lower case.
func declare(symbol, resourceType, condition, properties string) string {
	return fmt.Sprintf("resource %s 'Acme.Data/%s@2026-01-01' = %s {\nname: '%s'\n"+
		"properties: {\nenvironment: environment\n%s\n}\n}\n",
		symbol, resourceType, condition, strings.ToLower(symbol), properties)
}

func cache(symbol, properties string) string { return declare(symbol, "caches", "", properties) }

func cacheIf(condition, symbol, properties string) string {
	return declare(symbol, "caches", "if ("+condition+")", properties)
}

// packFor returns a pack with one Terraform recipe. "$." abbreviates the path of the properties.
func packFor(resourceType, fields string) string {
	return fmt.Sprintf("resource %s 'Radius.Core/recipePacks@2025-08-01-preview' = { name: '%[1]s', properties: {\n"+
		"recipes: { 'Acme.Data/%[1]s': { kind: 'terraform', source: 'a/b/aws'\n%s\n} } } }\n",
		resourceType, strings.ReplaceAll(fields, "$.", "context.resource.properties."))
}

func environmentWith(name, properties string) string {
	return fmt.Sprintf("resource %s 'Radius.Core/environments@2025-08-01-preview' = "+
		"{ name: '%[1]s', properties: { %s } }\n", name, properties)
}

func platformWith(fields string) string {
	return packFor("caches", fields) + environmentWith("prod", "recipePacks: [caches.id]")
}

// loadApplication loads an application and a platform. terraform is the module of all recipes, or "".
func loadApplication(t *testing.T, application, platform, terraform string) *workspace.Workspace {
	t.Helper()

	const head = "param environment string\nparam flag bool\nparam text string\n" +
		"param extra object\nparam blank string = ''\n"

	files := fixture.Files(map[string]string{
		"types.yaml": cacheTypes, "app.bicep": head + application, "platform.bicep": platform,
	})

	m, err := module.Parse(fixture.Files(map[string]string{"main.tf": terraform}))
	if err != nil && terraform != "" {
		t.Fatal(err)
	}

	ws, err := workspace.Load(files, workspace.Options{
		FindModule: func(module.Language, string) *module.Module { return m },
		Open: func(name string) (*source.File, error) {
			return source.NewFile(name, "param environment string\nparam n int = 1\n"+cache("db", "size: 'L'")), nil
		},
	})
	if err != nil {
		t.Fatal(err)
	}

	if len(ws.Problems) > 0 {
		t.Fatal(ws.Problems)
	}

	return ws
}

// checkProblems compares the cause of each problem, and the symbol or word in app.bicep that it points to.
func checkProblems(t *testing.T, ws *workspace.Workspace, want string, selectors ...string) {
	t.Helper()

	problems := render.Check(ws, selectors...).Problems

	var got []string
	for _, p := range problems {
		description := p.Cause.Error()
		if p.Range.File == "app.bicep" {
			code := strings.TrimPrefix(ws.Bicep[0].Source.Code(p.Range), "resource ")
			description += " at " + strings.Fields(code)[0]
		}

		if p.Sensitive {
			description += " (sensitive)"
		}

		got = append(got, description)
	}

	if got := strings.Join(got, "; "); got != want {
		t.Errorf("problems = %q, want %q: %v", got, want, problems)
	}
}

func TestResourceValidation(t *testing.T) {
	const (
		invalid     = "invalid resource at "
		badArgument = "invalid parameter value at n"
		existing    = "resource db 'Acme.Data/caches@2026-01-01' existing = { name: 'db' }\n"
		local       = "module m 'db.bicep' = { params: { environment: environment } }\n"
	)

	db := cache("db", "")
	connect := func(id string) string { return "connections: { c: { source: " + id + " } }" }

	for name, test := range map[string]struct{ application, want string }{
		"duplicate":             {db + cache("DB", ""), invalid + "DB"},
		"first is conditional":  {cacheIf("flag", "db", "") + cache("DB", ""), ""},
		"second is conditional": {db + cacheIf("flag", "DB", ""), ""},
		"first exists":          {existing + cache("DB", ""), ""},
		"module agrees":         {local + cache("db", "size: 'L'"), ""},
		"module may agree":      {local + cache("db", "size: text"), ""},
		"module disagrees":      {local + db, invalid + "db"},
		"module argument":       {"module m 'db.bicep' = { params: { environment: environment, n: '' } }", badArgument},
		"typo":                  {cache("db", "lable: 'a'"), "ignored property at lable"},
		"similar key is set":    {cache("db", "lable: 'a', label: 'b'"), "ignored property at lable"},
		"read-only property":    {cache("db", "host: 'a'"), ""},
		"blank parameter":       {cache("db", "size: blank"), invalid + "''"},
		"placeholder":           {cacheIf("flag", "db", "size: blank, "+connect("blank")), ""},
		"blank literal":         {cacheIf("flag", "db", "size: ''"), invalid + "''"},
		"invalid default":       {"param s string = 'X'\n" + cacheIf("flag", "db", "size: s"), invalid + "'X'"},
		"invalid branch":        {cache("db", "size: flag ? 'X' : ''"), invalid + "'X'"},
		"branch ruled out":      {cacheIf("flag", "db", "size: flag ? 'S' : 'X'"), ""},
		"computed key":          {cache("db", "tags: { '${text}': 1, ...extra }"), invalid + "1"},
		"disabled resource":     {cacheIf("false", "db", "size: 'X'"), ""},
		"ID behind a default":   {cacheIf("blank != ''", "db", "application: 'a'"), invalid + "application"},
		"empty application":     {cache("db", "application: ''"), ""},
		"source is a URL":       {cache("web", connect("'http://${text}'")), invalid + "source"},
		"source may be an ID":   {cache("web", connect("'${text}/db'")), ""},
		"source is an output":   {db + cache("web", connect("db.label")), ""},
		"source is disabled":    {cacheIf("false", "db", "") + cache("web", connect("db.id")), invalid + "source"},
		"both may be disabled":  {cacheIf("false", "db", "") + cacheIf("flag", "web", connect("db.id")), ""},
		"line with a secret":    {cache("db", "size: 'X', password: 'p'"), invalid + "'X' (sensitive)"},
		"line before a secret":  {cache("db", "size: 'X'\npassword: 'p'"), invalid + "'X'"},
	} {
		t.Run(name, func(t *testing.T) {
			checkProblems(t, loadApplication(t, test.application, platformWith(""), ""), test.want)
		})
	}
}

func TestRegistryModuleMayHideResources(t *testing.T) {
	for params, want := range map[string]bool{
		"extra": true, "{ ...extra }": true, "{ appId: text }": true, "{ a: environment }": true,
		"{ a: '{{context.resource.name}}' }":                                                  true,
		"{ a: '/planes/radius/local/resourceGroups/g/providers/Radius.Core/applications/a' }": true,
		"{ env: 'prod' }": false, "{ a: text }": false, "{ a: '${text}-a', b: 1 }": false,
	} {
		ws := loadApplication(t, "extension radius\nmodule m 'br:a.io/m:1' = { params: "+params+" }", "", "")
		if problems := render.Check(ws).Problems; (len(problems) > 0) != want {
			t.Errorf("%s: problems = %v, want any: %t", params, problems, want)
		}
	}
}

func TestResourceIsCountedOnce(t *testing.T) {
	platform := platformWith("") + environmentWith("dev", "recipePacks: [caches.id]")

	if got := render.Check(loadApplication(t, cache("db", ""), platform, "")).Checked; len(got) != 1 {
		t.Errorf("%d resources were checked, want 1", len(got))
	}
}
