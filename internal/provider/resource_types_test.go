// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package provider_test

import (
	"strings"
	"testing"
)

func TestResourceTypesErrors(t *testing.T) {
	tests := map[string]struct {
		arguments object
		want      string
	}{
		"invalid property": {
			object{"resource_types": manifest, "properties": object{"size": "M"}},
			`properties.size must be "S" or "L"`,
		},
		"missing application": {
			object{"resource_types": manifest + "          required: [application]"},
			"properties.application is required. Pass application_id",
		},
		"invalid type": {
			object{"resource_types": strings.Replace(manifest, "object", "map", 1)},
			"line 7, column 17: Radius.Data/postgreSqlDatabases: " +
				`The type must be string, integer, number, boolean, object or array, not "map". ` +
				`Perhaps you mean "object"`,
		},
		"unknown type": {
			object{"resource_types": manifest, "resource_id": group + "Radius.Data/postgreSqlDatabase/db"},
			`No manifest in resource_types describes the type "Radius.Data/postgreSqlDatabase". ` +
				`Perhaps you mean "Radius.Data/postgreSqlDatabases"`,
		},
		"conflicting manifests in different directories": {
			object{"resource_types": object{
				"a/types.yaml": manifest,
				"b/types.yaml": manifest + "          required: [application]",
			}},
			"b/types.yaml:3:3: Radius.Data/postgreSqlDatabases: " +
				"The type is defined twice, with a different schema in a/types.yaml:3:3. " +
				"" +
				"Remove one of the definitions, or exclude one of the two files",
		},
		"decoded manifest": {
			object{"resource_types": object{"namespace": "A.B"}},
			"resource_types has no manifest of a resource type. " +
				`Pass the contents of the files as they are: file("types.yaml")`,
		},
		"file name": {
			object{"resource_types": "types/a.yaml"},
			`resource_types must be the contents of files, but "types/a.yaml" is a file name. ` +
				`Pass file("types/a.yaml") ` + filesetAdvice,
		},
		"no files": {
			object{"resource_types": tuple{}},
			"resource_types has no files. If you use fileset(...), check its directory and pattern",
		},
	}

	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			checkEqual(t, callError(t, "context", withIDs(test.arguments)).Text, test.want)
		})
	}
}

// Only the name of a connected resource's secrets is visible, even if no manifest describes its
// type.
func TestSecretsOfUnknownTypeAreRedacted(t *testing.T) {
	properties := object{"host": "h", "secrets": object{"name": "n", "accessKey": "k"}}

	got := call(t, "context", withIDs(object{
		"resource_types": manifest,
		"connections":    object{"c": object{"id": cacheID, "properties": properties}},
	}))

	checkEqual(t, lookup(got, "resource", "connections", "c", "properties"), object{
		"environment": environmentID,
		"host":        "h",
		"secrets":     object{"name": "n", "accessKey": nil},
	})
}
