// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package schema_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/resourcetype"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/schema"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
)

func TestSensitivePaths(t *testing.T) {
	const manifest = `{ namespace: A.B, types: { c: { apiVersions: { 2026-01-01: { schema: { properties: {
		password: { type: string, x-radius-sensitive: true },
		public: { type: string, x-radius-sensitive: false },
		login: { properties: { user: {}, key: { type: string, x-radius-sensitive: true } } },
		whole: { type: object, x-radius-sensitive: true, properties: { a: { x-radius-sensitive: true } } },
		data: { additionalProperties: { properties: { value: { type: string, x-radius-sensitive: true } } } },
		users: { properties: { all: { items: { properties: { key: { type: string, x-radius-sensitive: true } } } } } },
	} } } } } } }`

	got := schemaOf(t, manifest).SensitivePaths("p")

	want := []string{"p.data", "p.login.key", "p.password", "p.users.all", "p.whole"}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("paths differ (-want +got):\n%s", diff)
	}
}

// schemaOf returns the schema of the last type in a manifest, which is easier to read than a Go
// literal.
func schemaOf(t *testing.T, contents string) *schema.Schema {
	t.Helper()

	manifest := resourcetype.Parse(source.NewFile("types.yaml", contents))
	if len(manifest.Diagnostics) > 0 {
		t.Fatal(manifest.Diagnostics)
	}

	return manifest.Types[len(manifest.Types)-1].Schema
}

// objectWith returns the schema of an object with the given properties, in YAML's flow style.
func objectWith(t *testing.T, properties string) *schema.Schema {
	t.Helper()

	return schemaOf(t, "{ namespace: A.B, types: { c: { apiVersions: { 2026-01-01: { schema: { properties: { "+
		properties+" } } } } } } }")
}
