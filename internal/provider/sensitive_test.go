// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package provider_test

import (
	"strings"
	"testing"
)

func sensitiveArguments(path string) object {
	return object{
		"context": contextWith(object{"password": "hunter2"}),
		"parameters": object{
			"name":        "{{context.resource.name}}",
			"login":       tuple{"{{context.resource.properties.password}}"},
			"hasPassword": "{{context.resource.properties.password != null}}",
		},
		"sensitive_paths": stringSet(path, "context.azure", "context.resource.properties.token"),
	}
}

func TestSensitivePathsSplitParameters(t *testing.T) {
	for _, path := range []string{"context.resource.properties.password", "context.resource.properties"} {
		t.Run(path, func(t *testing.T) {
			state, diags := read(t, "paramresolver_parameters", sensitiveArguments(path))

			checkEqual(t, formatDiagnostics(diags), "")
			checkEqual(t, state["resolved"], object{"name": "orders"})
			checkEqual(t, state["sensitive_resolved"], object{"hasPassword": true, "login": tuple{"hunter2"}})
		})
	}
}

func TestSensitivePathsErrors(t *testing.T) {
	tests := map[string]string{
		"context.resource.properties.pasword":   `Did you mean "context.resource.properties.password"?`,
		"context.resource.propertis.password":   `Did you mean "properties"?`,
		"context.resource.password":             `context.resource has no "password".`,
		"resource.properties.password":          "A path such as",
		"context.resource.properties.password ": "context.resource.properties.password",
	}

	for path, want := range tests {
		state, diags := read(t, "paramresolver_parameters", sensitiveArguments(path))

		if got := formatDiagnostics(diags); state != nil || !strings.Contains(got, want) {
			t.Errorf("%q: got %q, want an error that contains %q", path, got, want)
		}
	}
}
