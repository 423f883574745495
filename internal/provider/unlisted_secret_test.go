// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package provider_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
)

func TestUnlistedSecrets(t *testing.T) {
	const password = "context.resource.properties.password"

	// An empty secret means that there is no warning.
	tests := []struct {
		name              string
		value             any
		parameter, secret string
	}{
		{"adminPassword", "x", "adminPassword", "adminPassword"},
		{"env", object{"CLIENT_SECRET": "x"}, "env.CLIENT_SECRET", "env.CLIENT_SECRET"},
		{"url", "db://{{" + password + "}}@host", "url", password},
		{"password", "{{" + password + "}}", "password", password},
		{"password_wo", "x", "password_wo", "password_wo"},
		{"vars", tuple{object{"name": "GITHUB_TOKEN", "value": "x"}}, "vars[0].value", "vars[0].value"},
		{"connectionString", "x", "connectionString", "connectionString"},
		{"primary_key", "x", "primary_key", "primary_key"},
		{"cache", "redis://:x@host", "cache", "cache"},
		{"sql", "Server=host;Password=x", "sql", "sql"},
		{name: "reference", value: object{"name": "DB_PASSWORD", "secretRef": "x"}},
		{name: "directory", value: object{"name": "PWD", "value": "/app"}},
		{name: "mode", value: "{{" + password + ` ? "on" : "off"}}`},
		{name: "emptyPassword", value: ""},
		{name: "randomPassword", value: true},
		{name: "requirePassword", value: "yes"},
		{name: "secretName", value: "x"},
		{name: "partitionKey", value: "x"},
		{name: "endpoint", value: "https://app@example.com:443/@me"},
		{name: "passwordAuth", value: "Enabled"},
	}

	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			_, diags := read(t, "paramresolver_parameters", object{
				"context":    contextWith(object{"password": "hunter2"}),
				"parameters": object{test.name: test.value},
			})

			var want string
			if test.secret != "" {
				want = fmt.Sprintf("WARNING: Possible mistake in parameter %s\n"+
					"%s looks like a secret, and plans show it in the resolved attribute. "+
					"List its context path in sensitive_paths, or %q in sensitive_parameters. "+
					"The parameter then moves to sensitive_resolved. "+
					"If you call a module that computes those lists, wrap the value in sensitive() instead. "+
					"If nothing in %[3]q is a secret, list it in nonsensitive_parameters.",
					test.parameter, test.secret, test.name)
			}

			checkEqual(t, formatDiagnostics(diags), want)
		})
	}
}

func TestVariableReferenceIsNotASecret(t *testing.T) {
	warns := func(parameters object) bool {
		_, diags := read(t, "paramresolver_parameters", object{
			"context":    contextWith(object{"password": "$(PIN)"}),
			"parameters": parameters,
		})

		return strings.Contains(formatDiagnostics(diags), "looks like a secret")
	}

	references := []string{"$(DB_PASSWORD)", "${DB_PASSWORD}", "$(_1)"}
	passwords := []string{
		"x", "$PIN", "$(pin)", "${Pin}", "$(1)", "$()", "$(PIN}", "$$(PIN)", "${PIN:-x}", "$(PIN)$(PIN)",
		"x$(PIN)", "$(PIN)x", "$(PIN)@x", "$(PIN)&x", "$(PIN),x",
	}

	// Each %s is a password.
	for _, format := range []string{
		"postgres://app:%s@db/x",
		"redis://:%s@db",
		"smtp://app:%s@db?from=me@example.com",
		"postgres://db/x?password=%s&ssl=true",
		"Server=db;Password=%s",
		"Server=db; Pwd = %s ; User Id=app",
		"AccountKey=%s;AccountName=app",
		"password=%s host=db",
		"cache:6380,password=%s,ssl=True",
		"password=%s\n",
		"redis://:$(PIN)@a,redis://:%s@b",
		"redis://:%s@a,redis://:$(PIN)@b",
		"password=$(PIN) sslpassword=%s",
		"postgres://app:$(PIN)@db/x?sslpassword=%s",
		"postgres://app:%s@db/x?sslpassword=$(PIN)",
	} {
		for _, password := range slices.Concat(references, passwords) {
			s := fmt.Sprintf(format, password)

			if got, want := warns(object{"db": s}), slices.Contains(passwords, password); got != want {
				t.Errorf("%q: got a warning: %t, want %t", s, got, want)
			}
		}
	}

	for _, parameters := range []object{
		{"db": "Password=$(PIN) x;Server=db"},
		{"password": "$(PIN)"},
		{"connectionString": "Password=$(PIN)"},
		{"db": "redis://:{{context.resource.properties.password}}@db"},
	} {
		if !warns(parameters) {
			t.Errorf("%v has no warning", parameters)
		}
	}
}
