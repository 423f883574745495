// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package provider_test

import (
	"regexp"
	"strings"
	"testing"

	"github.com/hashicorp/terraform-plugin-go/tftypes"
	"pgregory.net/rapid"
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
		"{{context.resource.properties.pin}}":   `Did you mean "context.resource.properties.pin"?`,
		"hunter2":                               "Each entry must be a full path",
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
		"dns": "x", "dsn": "x", "tokenUrl": "x", "pin": nil, "pins": "x", "tags": tuple{object{"key": "x"}},
	})

	// An empty suggestion means that the path is accepted.
	tests := []struct{ listed, expression, suggestion string }{
		{"auht.password", "auth.password", "auth.password"},
		{"auht.passwd", "auth.password", "auth.password"},
		{"auth.passwd", "auth", ""},
		{"Auth", "auth.password", "auth"},
		{"tls.kye", "tls.key", "tls.key"},
		{"password", "auth.password", "auth.password"},
		{"password", "auth", "auth"},
		{"password", "dns", ""},
		{"pin.password", "auth.password", ""},
		{"auth.passwd", "dns", ""},
		{"auth.passwd", "auth.password != null", ""},
		{"dsn", "dns", ""},
		{"dsn.key", "dns", ""},
		{"key", "tags", ""},
		{"pin", "pins", ""},
		{"token", "tokenUrl", ""},
		{"config.Db:Pin", "config", ""},
		{"config.Cache:Secret", "dns", ""},
	}

	for _, test := range tests {
		t.Run(test.listed+" beside "+test.expression, func(t *testing.T) {
			state, diags := read(t, "paramresolver_parameters", object{
				"context":                 context,
				"parameters":              object{"p": "{{" + prefix + test.expression + "}}"},
				"sensitive_paths":         stringSet(prefix + test.listed),
				"nonsensitive_parameters": stringSet("p"),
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

func TestSensitiveParametersMustBeTopLevel(t *testing.T) {
	for _, entry := range []string{"env.PIN", "PIN", "1234", "logi", "context.resource.properties.pin"} {
		state, diags := read(t, "paramresolver_parameters", object{
			"context":              object{},
			"parameters":           object{"env": object{"PIN": "1234"}, "login": "x"},
			"sensitive_parameters": stringSet(entry),
		})

		got := formatDiagnostics(diags)
		if state != nil || !strings.Contains(got, "protects nothing") || strings.Contains(got, entry) {
			t.Errorf("%q: got %q, want an error that does not repeat the entry", entry, got)
		}
	}
}

// Neither a condition nor a waiver moves a parameter.
func TestSensitivityIsStable(t *testing.T) {
	for auth, want := range map[bool]string{true: "hunter2", false: ""} {
		state, diags := read(t, "paramresolver_parameters", object{
			"context": contextWith(object{"auth": auth, "pin": "hunter2"}),
			"parameters": object{
				"a": `{{context.resource.properties.auth ? context.resource.properties.pin : ""}}`,
				"b": "x",
			},
			"sensitive_paths":         stringSet("context.resource.properties.pin"),
			"sensitive_parameters":    stringSet("b"),
			"nonsensitive_parameters": stringSet("a", "b"),
		})

		checkEqual(t, formatDiagnostics(diags), "")
		checkEqual(t, state["sensitive_resolved"], object{"a": want, "b": "x"})
		checkEqual(t, state["resolved"], object{})
	}
}

// On delete, Radius sends no connections. Their listed paths must not look like mistakes then.
func TestSensitivePathThatParameterReadsMayBeAbsent(t *testing.T) {
	const secret = "context.resource.connections.db.properties.key"

	state, diags := read(t, "paramresolver_parameters", object{
		"context": contextWith(object{"key": "orders"}),
		"parameters": object{
			"partition": "{{context.resource.properties.key}}",
			"login":     "{{" + secret + ` == null ? "" : ` + secret + "}}",
		},
		"sensitive_paths": stringSet(secret),
	})

	checkEqual(t, formatDiagnostics(diags), "")
	checkEqual(t, state["resolved"], object{"partition": "orders"})
}

func TestDiagnosticsHideListedParameters(t *testing.T) {
	const (
		path   = `{{context.resource.properties.teir}}`
		rule   = `{{context.resource.properties.teir == "paid" ? "key" : 0}}`
		masked = `{{context.resource.properties.teir == *** ? *** : ***}}`

		listed  = "Part of the parameter is hidden, because it is listed in sensitive_parameters."
		unknown = "Part of the parameter is hidden, because sensitive_parameters is not known yet. " +
			"To see the hidden text, temporarily set that argument to a literal list of the parameters " +
			"that hold secrets. Restore the computed list once the problem is fixed, " +
			"or plans will show any secret that is added later."
	)

	nested, unknownList := object{"KEY": rule}, unknownOf(tftypes.Set{ElementType: tftypes.String})

	tests := map[string]struct {
		list                     tftypes.Value
		env                      any
		summary, excerpt, reason string
	}{
		"listed":                {stringSet("env"), nested, "env", masked, listed},
		"not listed":            {stringSet("other"), nested, "env.KEY", rule, ""},
		"empty list":            {stringSet(), nested, "env.KEY", rule, ""},
		"unknown element":       {stringSet("other", unknownString), nested, "env", masked, unknown},
		"listed beside unknown": {stringSet("env", unknownString), nested, "env", masked, listed},
		"unknown list":          {unknownList, nested, "env", masked, unknown},
		"only text to hide":     {unknownList, rule, "env", masked, unknown},
		"only a key to hide":    {unknownList, object{"KEY": path}, "env", path, unknown},
		"nothing to hide":       {unknownList, path, "env", path, ""},
	}

	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			_, diags := read(t, "paramresolver_parameters", object{
				"context":              contextWith(object{"tier": "paid"}),
				"parameters":           object{"env": test.env, "other": "x"},
				"sensitive_parameters": test.list,
				"strict_paths":         true,
			})

			checkEqual(t, len(diags), 2) // one from validation, and one from the read

			for _, d := range diags {
				excerpt, _, _ := strings.Cut(d.Detail, "\n")
				_, reason, _ := strings.Cut(d.Detail, "\n\n")

				checkEqual(t, d.Summary, "Cannot resolve parameter "+test.summary)
				checkEqual(t, excerpt, "  "+test.excerpt)
				checkEqual(t, reason, test.reason)
			}
		})
	}
}

// secretMark is part of each form of the secret. It has only digits, so that a number can have it.
const secretMark = "7391"

// secretInPath matches a secret that is part of a path, which a diagnostic may show.
var secretInPath = regexp.MustCompile(`context\.[^\s"(){}!=&|?:+,]*` + secretMark)

func TestListedSecretAppearsInNoDiagnostic(t *testing.T) {
	secrets := rapid.SampledFrom([]string{
		`"k7391"`, `" k7391"`, `"k7391}}k7391"`, `"{{k7391 context.resource.name}}"`, `'k7391'`, "`k7391`",
		`k7391`, `7391k`, `properties.k7391`, `k7391!k7391`, `7391`, `0.73910`, `-7391`,
	})

	// Each $ is a secret.
	templates := rapid.SampledFrom([]string{
		`{{context.resource.properties.teir == $ ? $ : $}}`,
		`{{context.resource.properties.pin == $}}`,
		`{{context.resource.name == "a" || $}}`,
		`{{$ == context.resource.name && $}}`,
		`{{context.resource.properties.key || $}}`,
		`{{!context.resource.name == $ ? context.resource.nam : $}}`,
		`{{($ ? context.resource.properties.unset : $)}}`,
		` {{context.resource.name ? $ : $}}`,
		`user={{context.resource.name}} $ {{resource.name == $}} {{context.resource.properties.tags}}`,
		`{"a": {"b": "{{context.resource.name}}", "c": $}}`,
	})

	typos := rapid.SampledFrom([]string{"", `"`, "'", " ", "{", "}", "}}", "(", "?", ":", "=", "+", ",", "\n"})

	rapid.Check(t, func(r *rapid.T) {
		// One read takes many parameters, which is faster than a read for each.
		var parameters tuple

		for range 20 {
			text := templates.Draw(r, "template")
			for strings.Contains(text, "$") {
				text = strings.Replace(text, "$", secrets.Draw(r, "secret"), 1)
			}

			for range rapid.IntRange(0, 2).Draw(r, "typos") {
				start := rapid.IntRange(0, len(text)).Draw(r, "start")
				end := rapid.IntRange(start, min(len(text), start+2)).Draw(r, "end")
				text = text[:start] + typos.Draw(r, "typo") + text[end:]
			}

			if !secretInPath.MatchString(text) {
				parameters = append(parameters, object{text: text})
			}
		}

		_, diags := read(t, "paramresolver_parameters", object{
			"context":              contextWith(object{"tier": "paid", "pin": "0.73910", "tags": object{}}),
			"parameters":           object{"p": parameters},
			"sensitive_parameters": stringSet("p"),
			"strict":               rapid.Bool().Draw(r, "strict"),
			"strict_paths":         rapid.Bool().Draw(r, "strict_paths"),
		})

		for _, d := range diags {
			if shown := d.Summary + d.Attribute.String() + d.Detail; strings.Contains(shown, secretMark) {
				r.Fatalf("a diagnostic shows the secret:\n%s", shown)
			}
		}
	})
}
