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
		"resource.properties.password":          `Did you mean "context.resource.properties.password"?`,
		"hunter2":                               "not the secret itself",
		"context.resource.properties.users[0]":  "A path has only keys and dots",
		"context.resource.properties.password ": "context.resource.properties.password",
	}

	for path, want := range tests {
		state, diags := read(t, "paramresolver_parameters", sensitiveArguments(path))

		if got := formatDiagnostics(diags); state != nil || !strings.Contains(got, want) {
			t.Errorf("%q: got %q, want an error that contains %q", path, got, want)
		}
	}
}

func TestSensitivePathsNearMisses(t *testing.T) {
	const prefix = "context.resource.properties."

	context := contextWith(object{
		"auth": object{"password": "x"}, "config": object{"Db:Pin": "x"}, "tls.key": "x",
		"dns": "x", "dsn": "x", "tokenUrl": "x", "pin": nil, "pins": "x",
	})

	// An empty suggestion means that the path is accepted.
	tests := []struct{ listed, expression, suggestion string }{
		{"auht.password", "auth.password", "auth.password"},
		{"auht.passwd", "auth.password", "auth.password"},
		{"auth.passwd", "auth", ""},
		{"Auth", "auth.password", "auth"},
		{"tls.kye", "tls.key", "tls.key"},
		{"auth.passwd", "dns", ""},
		{"auth.passwd", "auth.password != null", ""},
		{"dsn", "dns", ""},
		{"pin", "pins", ""},
		{"token", "tokenUrl", ""},
		{"config.Db:Pin", "config", ""},
		{"config.Cache:Secret", "dns", ""},
	}

	for _, test := range tests {
		t.Run(test.listed+" beside "+test.expression, func(t *testing.T) {
			state, diags := read(t, "paramresolver_parameters", object{
				"context":         context,
				"parameters":      object{"p": "{{" + prefix + test.expression + "}}"},
				"sensitive_paths": stringSet(prefix + test.listed),
			})

			got := formatDiagnostics(diags)
			if test.suggestion == "" {
				checkEqual(t, got, "")
			} else if state != nil || !strings.HasSuffix(got, prefix+test.suggestion+`"?`) {
				t.Errorf("got %q, want an error that suggests %s", got, test.suggestion)
			}
		})
	}
}

func TestSensitiveParametersRejectsNestedName(t *testing.T) {
	_, diags := read(t, "paramresolver_parameters", object{
		"context":              object{},
		"parameters":           object{"env": object{"PIN": "1234"}},
		"sensitive_parameters": stringSet("env.PIN"),
	})

	checkEqual(t, formatDiagnostics(diags[:1]), "ERROR: Invalid sensitive_parameters\n"+
		`There is no top-level parameter "env.PIN", so this entry protects nothing. Did you mean "env"?`)
}
