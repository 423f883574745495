// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package provider_test

import (
	"testing"
)

func TestContextDependsOnlyOnTheTypesItUses(t *testing.T) {
	broken := tuple{manifest, "namespace: Radius.Data\ntypes:\n  redisCaches:\n    apiVersions: 1"}
	versions := manifest + "      2020-01-01: { schema: { properties: { size: { type: string, default: XS } } } }"

	for _, test := range []struct {
		arguments object
		size      any // nil for an error
	}{
		{object{"api_version": "2020-01-01", "properties": object{"size": "S"}}, nil},
		{object{"resource_types": broken}, "S"},
		{object{"resource_types": broken, "connections": object{"c": object{"id": cacheID}}}, nil},
		{object{"resource_types": manifest + "other: 1"}, nil},
		{object{"resource_types": versions, "properties": object{"ignored": true}}, "S"},
		{object{"resource_types": versions, "api_version": "2020-01-01"}, "XS"},
		{object{"resource_types": versions, "api_version": "2021-01-01"}, nil},
	} {
		state, diags := read(t, "paramresolver_context", withIDs(test.arguments))
		if got := lookup(state, "context", "resource", "properties", "size"); got != test.size {
			t.Errorf("%v: size = %v, want %v\n%s", test.arguments, got, test.size, formatDiagnostics(diags))
		}
	}
}

func TestContextRequiresIDs(t *testing.T) {
	callError(t, "context", object{"resource_id": databaseID})
	callError(t, "context", object{"environment_id": environmentID})
}
