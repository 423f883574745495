// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package resourcetype_test

import (
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/resourcetype"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/schema"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/testing/fixture"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// load returns the types and the diagnostics of one manifest.
func load(contents string) (resourcetype.Registry, diag.Diagnostics) {
	manifest := resourcetype.Parse(source.NewFile("types.yaml", contents))
	return resourcetype.NewRegistry([]*resourcetype.Manifest{manifest})
}

// loadType returns a type of a manifest that must be valid.
func loadType(t *testing.T, contents, name string) *resourcetype.Type {
	t.Helper()

	registry, diags := load(contents)
	if len(diags) > 0 || registry.Find(name, "") == nil {
		t.Fatalf("types = %v, diagnostics = %v, want a valid type %s", registry.Names(), diags, name)
	}

	return registry.Find(name, "")
}

func readStores(t *testing.T) string {
	t.Helper()

	contents, err := os.ReadFile("testdata/stores.yaml")
	if err != nil {
		t.Fatal(err)
	}

	return string(contents)
}

// checkDefaults checks the properties of a resource that sets none.
func checkDefaults(t *testing.T, s *schema.Schema, wantJSON string) {
	t.Helper()

	got := s.ApplyDefaults(value.Map{}, schema.NullIsAbsent)
	if diff := cmp.Diff(fixture.Native(fixture.Value(t, wantJSON)), fixture.Native(got)); diff != "" {
		t.Errorf("defaults differ (-want +got):\n%s", diff)
	}
}

func TestParseDiagnostics(t *testing.T) {
	fixture.Run(t, "testdata/*.txtar", func(t *testing.T, c *fixture.Case) {
		var manifests []*resourcetype.Manifest
		for _, file := range c.Files() {
			manifests = append(manifests, resourcetype.Parse(file))
		}

		_, diags := resourcetype.NewRegistry(manifests)

		var b strings.Builder
		for _, d := range diags {
			fmt.Fprintf(&b, "%s: %s (%v)\n", d.Severity, d, d.Cause)
		}

		c.Check(t, "diagnostics", b.String())
	})
}

// After an error, a type keeps the parts that could be read, and otherwise accepts anything.
func TestParseRecovers(t *testing.T) {
	const (
		version = "  queues:\n    apiVersions:\n      2026-01-01:"
		s       = "schema: { properties: { size: { type: string, default: S } } }"
		queues  = version + " { " + s + " }\n"
	)

	tests := []struct {
		name, types string
		readable    bool
	}{
		{"invalid sibling", "  stores: { apiVersions: { 2026-01-01: { schema: { type: [] } } } }\n" + queues, true},
		{"misspelled keyword", strings.Replace(queues, "properties", "propertees", 1), true},
		{"outdented schema", version + "\n      " + s, true},
		{"invalid property", strings.Replace(queues, "size:", "host: { type: array }, size:", 1), true},
		{"undefined alias", version + " { schema: *store }", false},
		{"syntax error", queues + "  stores: [}", false},
	}

	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			registry, diags := load("namespace: Acme.Data\ntypes:\n" + test.types)

			typ := registry.Find("Acme.Data/queues", "")
			if typ == nil || len(diags) != 1 {
				t.Fatalf("types = %v, diagnostics = %v, want the queues and one diagnostic", registry.Names(), diags)
			}

			if test.readable {
				checkDefaults(t, typ.Schema, `{"size": "S"}`)
				return
			}

			checkDefaults(t, typ.Schema, "{}")

			properties := fixture.Value(t, `{"environment": "e", "size": "L", "host": []}`)
			if violations := typ.Schema.Validate(properties, schema.NullIsAbsent); len(violations) > 0 {
				t.Errorf("unexpected violations: %v", violations)
			}
		})
	}
}

func TestParseVersions(t *testing.T) {
	stores := loadType(t, readStores(t), "Acme.Data/stores")

	want := []string{"2025-12-31", "2026-01-01", "2026-01-01-preview"}
	if diff := cmp.Diff(want, slices.Sorted(maps.Keys(stores.Versions))); diff != "" {
		t.Errorf("versions differ (-want +got):\n%s", diff)
	}

	checkDefaults(t, stores.Version("2025-12-31"), `{"older": 1}`)

	if stores.Version("2026-01-01") != stores.Schema {
		t.Error("Schema is not that of the latest version")
	}

	if stores.Version("2024-01-01") != nil {
		t.Error("an undeclared version has a schema")
	}
}

func TestParseCapabilities(t *testing.T) {
	for name, want := range map[string]bool{"Acme.Data/stores": true, "Acme.Data/others": false} {
		if got := loadType(t, readStores(t), name).Manual; got != want {
			t.Errorf("%s: Manual = %t, want %t", name, got, want)
		}
	}
}
