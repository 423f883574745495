// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package resourcetype_test

import (
	"strings"
	"testing"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/resourcetype"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
)

func TestIsManifest(t *testing.T) {
	const flow = `{"types": {"c": {"apiVersions": {"v": {}}}}}`

	for want, sources := range map[bool][]string{
		true: {
			flow, "# Types\n" + flow, "typse:\n c:\n  apiVersions: {}", "namespace: A.B\nc:\n apiVersions: {}",
			"namespace: A.B\ntypes:\n c:\n  schema: {}",
		},
		false: {
			"# apiVersions: {}", "c:\n apiVersions: {}", "types:\n apiVersions: [v1]", "namespace: A.B\ntypes: [a]",
			"namespace: a\ntypes:\n schema: {}", strings.Replace(flow, "types", "kinds", 1),
			`{"types": {"c": {"apiVersions": 1, "a": {"b": 1}}}}`, "a: 1", `{"namespace": "A.B", "types": {}}`,
		},
	} {
		for _, text := range sources {
			if got := resourcetype.IsManifest(source.NewFile("a.yaml", text)); got != want {
				t.Errorf("IsManifest(%q) = %t, want %t", text, got, want)
			}
		}
	}
}
