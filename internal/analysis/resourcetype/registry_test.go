// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package resourcetype_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/resourcetype"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
)

func TestTwoDefinitions(t *testing.T) {
	first := manifestWith("a: { enum: [S, L], default: S, required: [p, q] }\n" +
		"b: { items: { type: string }, additionalProperties: { type: integer } }")
	edit := func(pairs ...string) string { return strings.NewReplacer(pairs...).Replace(first) }

	for second, conflict := range map[string]bool{
		edit("S, L", "L, S", "p, q", "q, p"): false, first + "\n d: [}": false,
		edit("S, L", "S"): true, edit(": S", ": L"): true,
		edit("string", "number"): true, edit("integer", "number"): true,
		edit("items: { type: string },", ""): true, edit("2026", "2027"): true, first + manual: true,
	} {
		for _, pair := range [][2]string{{first, second}, {second, first}} {
			a := resourcetype.Parse(source.NewFile("a/types.yaml", pair[0]))
			b := resourcetype.Parse(source.NewFile("b/types.yaml", pair[1]))
			r, _ := resourcetype.NewRegistry([]*resourcetype.Manifest{a, b})

			if r.Find("a.b/C", "b/app.bicep") != b.Types[0] || r.Tie("A.B/c", "b/app.bicep") != nil {
				t.Errorf("%s: want the nearest definition", second)
			}

			found, tie := r.Find("A.B/c", "app.bicep"), r.Tie("A.B/c", "app.bicep")
			if (tie != nil) != conflict || (found != a.Types[0]) != conflict ||
				found.Manual != (second == first+manual) {
				t.Errorf("%s: found %+v and the tie %v, want a conflict: %t", second, found, tie, conflict)
			}

			if found.Version("2026-01-01") == nil ||
				resourcetype.Conflict(found, nil) || resourcetype.Conflict(nil, found) {
				t.Errorf("%s: want a usable type", second)
			}
		}
	}
}

func TestFallbacksSupplyOnlyOtherReadableTypes(t *testing.T) {
	own := resourcetype.Parse(source.NewFile("a.yaml", manifestWith("a: {}")))
	fallback := resourcetype.Parse(source.NewFile("b.yaml",
		manifestWith("b: {}")+"\n broken: {}\n b: { apiVersions: { 2026-01-01: { schema: {} } } }"))

	r, diags := resourcetype.NewRegistry([]*resourcetype.Manifest{own, own}, fallback)
	if len(diags) > 0 || r.Find("A.B/c", "") != own.Types[0] || !slices.Equal(r.Names(), []string{"A.B/b", "A.B/c"}) {
		t.Errorf("types = %v, diagnostics = %v, want b from the fallback and c from the manifest", r.Names(), diags)
	}
}
