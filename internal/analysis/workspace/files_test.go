// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package workspace

import (
	"testing"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
)

func TestFormatOf(t *testing.T) {
	tests := []struct {
		name, contents string
		want           format
	}{
		{"A.BICEP", "", formatBicep},
		{"a.bicepparam", "using 'a.bicep'", formatBicepParams},
		{"", "param a string", formatBicep},
		{"", "using 'a.bicep'", formatBicepParams},
		{"a.yaml", "param a string", formatOther},
		{"a.yaml", "namespace: Shop.Cart", formatOther},
		{"a.yaml", "namespace: Shop.Cart\ntypes:\n  - Item", formatOther},
		{"a.yaml", "namespace: prod\n# apiVersions:\nreplicas: 1", formatOther},
		{"a.yaml", "types: |\n  apiVersions:\n    a: 1", formatOther},
		{"a.yaml", "types: # all\n  a:\n# note\n    apiVersions: # [\n      v: [", formatManifest},
		{"a.yaml", "# note\n{types: {a: {apiVersions: {v: {}}}}}", formatManifest},
		{"a.json", `{"types": {"a": {"apiVersions": {"v": {`, formatManifest},
		{"a.json", `{"types": "a", "b": {"apiVersions": {"v": 1}}}`, formatOther},
		{"a.json", `[{"name": "a" "properties": {"recipes": {"A.B/c": {}}}}]`, formatJSON},
		{"a.json", `{"properties": {"recipes": {"type": "array"},}}`, formatOther},
		{"a.json", `{"properties": {/* "recipePacks": [] */}}`, formatOther},
		{"a.json", `{"parameters": {"a": {"value": 1}}}`, formatJSONParams},
		{"a.json", `{"$schema": "deploymentTemplate.json#", "resources": []}`, formatOther},
	}

	for _, test := range tests {
		if got := formatOf(source.NewFile(test.name, test.contents)); got != test.want {
			t.Errorf("formatOf(%q, %q) = %d, want %d", test.name, test.contents, got, test.want)
		}
	}
}
