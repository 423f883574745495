// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package render_test

import (
	"errors"
	"testing"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/render"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/workspace"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/testing/fixture"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

func TestStoredProperties(t *testing.T) {
	const (
		host   = `output "host" {}`
		secret = `output "host" { sensitive = true }`
		unset  = "unset"
	)

	for _, test := range []struct{ resourceType, properties, module, read, want string }{
		{"caches", "", "", "db.size", "S"},
		{"caches", "label: 'a'", "", "db.label", "a"},
		{"caches", "codeReference: 'a'", `output "codeReference" {}`, "db.codeReference", "a"},
		{"caches", "label: 'a'", `output "label" {}`, "db.label", "${db.properties.label}"},
		{"caches", "", "", "db.label", "${db.properties.label}"},
		{"caches", "", host, "db.label", unset},
		{"caches", "...extra", host, "db.label", "${db.properties.label}"},
		{"caches", "", host, "db.application", "${db.properties.application}"},
		{"caches", "", host, "db.provisioningState", "${db.properties.provisioningState}"},
		{"caches", "host: 'a'", "", "db.host", "${db.properties.host}"},
		{"caches", "", host, "db.host", "${db.properties.host}"},
		{"caches", "", secret, "db.host", unset},
		{"caches", "", `output "other" {}`, "db.properties.host", unset},
		{"caches", "tags: { a: 'b' }", "", "db.properties.tags.a", "b"},
		{"caches", "tags: { a: 'b' }", "", "db.tags.a", "${db.tags.a}"},
		{"caches", "", "", "'${db.name} ${db.type} ${db.apiVersion}'", "db Acme.Data/caches 2026-01-01"},
		{"caches", "password: 'p'", "", "db.password", unset},
		{"caches", "password: text", "", "db.password", unset},
		{"caches", "login: { user: 'u', key: 'k' }", "", "db.login.user", "u"},
		{"caches", "login: { user: 'u', key: 'k' }", "", "db.login.key", unset},
		{"caches", "login: flag ? { key: 'k' } : {}", "", "db.login.key", "${db.login.key}"},
		{"caches", "", secret, "db.secrets.name", "${db.properties.secrets.name}"},
		{"caches", "", secret, "db.secrets.url", unset},
		{"caches", "", host, "db.secrets", unset},
		{"caches", "secrets: { url: 'u' }", host, "db.secrets.url", "u"},
		{"caches", "secrets: { url: 'u' }", host, "db.secrets.name", unset},
		{"servers", "", "", "db.host", unset},
		{"servers", "", "", "db.secrets.name", unset},
		{"servers", "password: 'p'", "", "db.password", "${db.properties.password}"},
		{"untyped", "label: 'a'", "", "db.label", "${db.properties.label}"},
		{"untyped", "codeReference: 'a'", "", "db.codeReference", "a"},
		{"untyped", "", "", "db.other", "${db.other}"},
	} {
		application := declare("db", test.resourceType, "", test.properties) + cache("web", "label: "+test.read)
		ws := loadApplication(t, application, platformWith(""), test.module)
		result := render.Application(ws, render.Options{Display: true})

		got := fixture.Native(value.Lookup(result.Calls, "web", "properties", "label"))
		for _, p := range result.Problems {
			if errors.Is(p, render.ErrUnsetOutput) {
				got = unset
			} else if !errors.Is(p, render.ErrNoRecipe) && !errors.Is(p, workspace.ErrCaveat) {
				t.Errorf("%+v: %v", test, p)
			}
		}

		if got != test.want {
			t.Errorf("%+v: got %v", test, got)
		}
	}
}

func TestUnsetOutputIsReportedWhereverItIsRead(t *testing.T) {
	for _, reader := range []string{
		"output o string = db.host",
		"module m 'br:a.io/m:1' = { params: { a: db.host } }",
		"resource r 'Microsoft.Web/sites@2024-01-01' = { name: db.host }",
	} {
		ws := loadApplication(t, declare("db", "servers", "", "")+reader, "", "")
		checkProblems(t, ws, "output is not set at db.host")
	}
}

func TestDisplayMasksWhatMayBeSecret(t *testing.T) {
	peer := cache("peer", "")

	for _, test := range []struct{ resourceType, properties, path, want string }{
		{"caches", "login: flag ? { key: 'k' } : {}", "$.login", "${db.properties.login}"},
		{"untyped", "label: 'k'", "$.label", "${db.properties.label}"},
		{"untyped", "connections: { c: { source: peer.id } }", "context.resource.connections.c.properties.size", "S"},
	} {
		platform := packFor(test.resourceType, "parameters: { p: '{{"+test.path+"}}' }")
		ws := loadApplication(t, peer+declare("db", test.resourceType, "", test.properties), platform, "")

		calls := render.Application(ws, render.Options{Display: true}).Calls
		if got := fixture.Native(value.Lookup(calls, "db", "parameters", "p")); got != test.want {
			t.Errorf("%+v: got %v", test, got)
		}
	}
}
