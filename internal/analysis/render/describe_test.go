// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package render_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/render"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/workspace"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/testing/fixture"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

const displayedType = `namespace: Acme.Data
types:
  caches:
    capabilities: [%s]
    apiVersions:
      '2026-01-01':
        schema:
          type: object
          properties:
            image: { type: string, default: latest }
            password: { type: string, x-radius-sensitive: true }
            login: &login
              type: object
              properties: { user: { type: string }, key: { type: string, x-radius-sensitive: true } }
            users: { type: array, items: *login }
            byName: { type: object, additionalProperties: *login }
`

const displayedPack = `resource pack 'Radius.Core/recipePacks@2025-08-01-preview' = {
  name: 'shop'
  properties: { recipes: { 'Acme.Data/caches': { kind: 'bicep', source: 'ghcr.io/acme/cache:1', parameters: {
    url: 'db://{{context.resource.properties.password}}@host'
    key: '{{context.resource.properties.image == null ? "" : context.resource.properties.login.key}}'
    users: '{{context.resource.properties.users}}'
    text: 'all: {{context.resource.properties.byName}}'
  } } } }
}`

func TestDisplayShowsEveryChangeAndNoSecret(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		pick := func(label string, choices ...string) string { return rapid.SampledFrom(choices).Draw(t, label) }
		secret := func() string { return pick("secret", "'SECRET'", "'SECRET${text}'", "flag ? 'SECRET' : ''") }
		rest := func() string { return pick("rest", "", ", ...more", ", ...(flag ? { key: 'SECRET' } : {})") }
		login := func() string { return "{ user: 'PLAIN', key: " + secret() + rest() + " }" }

		files := map[string]string{
			"types.yaml": fmt.Sprintf(displayedType, pick("capability", "", "ManualResourceProvisioning")),
			"pack.bicep": pick("pack", displayedPack, ""),
			"app.bicep": "param environment string\nparam text string\nparam flag bool\nparam more object\n" +
				"resource cache 'Acme.Data/caches@2026-01-01' = " + pick("condition", "", "if (flag) ") +
				"{ name: 'carts', properties: { environment: environment, image: 'PLAIN', undeclared: ['PLAIN'], " +
				"pasword: 'SECRET', password: " + secret() + ", login: " + login() + ", users: [" + login() + "], " +
				"byName: { a: " + login() + " }" + pick("rest", "", ", ...more") + " } }",
		}

		before := display(t, files)
		if strings.Contains(before, "SECRET") {
			t.Fatalf("%s\nshows a secret:\n%s", files["app.bicep"], before)
		}

		parts := strings.SplitAfter(files["app.bicep"], "PLAIN")
		parts[rapid.IntRange(0, len(parts)-2).Draw(t, "literal")] += "-CHANGED"
		files["app.bicep"] = strings.Join(parts, "")

		if display(t, files) == before {
			t.Fatalf("%s\nhides the change:\n%s", files["app.bicep"], before)
		}
	})
}

// display returns all strings in the result for people.
func display(t *rapid.T, files map[string]string) string {
	ws, err := workspace.Load(fixture.Files(files), workspace.Options{})
	if err != nil {
		t.Fatal(err)
	}

	var b strings.Builder

	for path, v := range value.Walk(render.Application(ws, render.Options{Display: true}).Calls) {
		switch v := v.(type) {
		case value.String:
			fmt.Fprintln(&b, path, v)
		case *value.Deferred:
			fmt.Fprintln(&b, path, v.Source)
		}
	}

	return b.String()
}

func TestOnlyCreatedResourcesAreDisplayed(t *testing.T) {
	application := cache("db", "") + declare("manual", "servers", "", "") +
		"resource old 'Acme.Data/caches@2026-01-01' existing = { name: 'old' }\n" +
		"resource site 'Microsoft.Web/sites@2024-04-01' = { name: 'site' }\n"
	ws := loadApplication(t, application, platformWith(""), "")

	for display, want := range map[bool][]string{false: {"db"}, true: {"db", "manual"}} {
		result := render.Application(ws, render.Options{Display: display})
		if got := result.Calls.Keys(); !slices.Equal(got, want) {
			t.Errorf("with Display %t: resources = %v, want %v", display, got, want)
		}
	}
}

func TestUnevaluatedPropertyIsNotedUnlessSensitive(t *testing.T) {
	for property, want := range map[string]int{"label": 1, "password": 0} {
		ws := loadApplication(t, cache("db", property+": toUpper(text)"), platformWith(""), "")
		if got := render.Application(ws, render.Options{Display: true}).Problems; len(got) != want {
			t.Errorf("%s: problems = %v, want %d", property, got, want)
		}
	}
}
