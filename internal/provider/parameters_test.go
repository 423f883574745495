// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package provider_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
)

func TestResolveOptions(t *testing.T) {
	const suspicious, absent = "{context.resource.properties.n}", "{{context.resource.properties.other == 1}}"

	strict := object{"strict": true}

	for _, test := range []struct {
		parameter string
		options   tuple
		fails     bool
	}{
		{suspicious, tuple{strict}, true},
		{suspicious, tuple{object{"strict": false}}, false},
		{suspicious, tuple{object{"strict": object{unknownKey: "dynamic"}}}, false},
		{absent, nil, false},
		{absent, tuple{object{"strict_paths": true}}, true},
		{"a", tuple{object{"strict": "true"}}, true},
		{"a", tuple{object{"other": true}}, true},
	} {
		arguments := append(tuple{contextWith(object{"n": true}), object{"p": test.parameter}}, test.options...)
		if _, err := callRaw(t, "resolve", arguments...); (err != nil) != test.fails {
			t.Errorf("%+v: error = %v", test, err)
		}
	}
}

func TestFunctionsRejectSecondOptions(t *testing.T) {
	for name, arguments := range map[string]tuple{
		"resolve": {object{}, "a"}, "check": {pack}, "recipes": {pack}, "matrix": {pack}, "render": {pack},
	} {
		err := callError(t, name, append(arguments, object{}, object{})...)
		checkEqual(t, err.Text, "options must be one object. Combine the objects with merge(...)")
	}
}

func TestErrorsOfStrictModeSaySo(t *testing.T) {
	const note = "This is an error only because strict is true"

	for parameter, want := range map[string]bool{
		"{context.resource.name}":                     true,
		"{{context.resource.properties.sise == 1}}":   true, // has a suggestion
		"postgres://shop:hunter2@db":                  true,
		"{{context.resource.properties.size = 1}}":    false,
		"{{context.resource.properties.connections}}": false,
	} {
		context, parameters := contextWith(object{"size": "S"}), object{"p": parameter}

		_, diags := read(t, "paramresolver_parameters",
			object{"context": context, "parameters": parameters, "strict": true})
		if got := formatDiagnostics(diags); got == "" || strings.HasSuffix(got, note+".") != want {
			t.Errorf("the data source reports %q for %s, want the note: %t", got, parameter, want)
		}

		// The function does not look for secrets.
		if strings.Contains(parameter, "hunter2") {
			continue
		}

		err := callError(t, "resolve", context, parameters, object{"strict": true})
		if strings.HasSuffix(err.Text, note) != want {
			t.Errorf("the function reports %q for %s, want the note: %t", err.Text, parameter, want)
		}
	}
}

func TestValuesThatWereNotMeant(t *testing.T) {
	const (
		x      = "context.resource.properties.x"
		secret = "hunter2" // in the text of each parameter
	)

	tests := []struct {
		x                any
		expression, want string
	}{
		{
			json.Number("4711"), x + ` == "04711"`,
			x + " is a number in this context, and does not equal the string. " +
				"Put the value in quotes, or compare the path with a number.",
		},
		{
			"db.example.com", x + " || context.resource.name",
			"The result of || is true or false, not one of its operands. " +
				"For a default, write " + x + " ? " + x + " : context.resource.name. " +
				"For a bool, write " + x + " || context.resource.name ? true : false.",
		},
		{
			"OFF", "!" + x,
			x + " is a string, and every non-empty string is true. " +
				"CSV has only strings, and a variable of type map(any) can turn a bool into one. " +
				"Pass a bool, or compare the path with a string. To test whether it is set, write != null.",
		},
		{
			object{"a.b": "gold"},
			"!" + x + ".a.b",
			x + `.a.b is not set. The context has the key "a.b", but the path cannot read it, ` +
				"because the key contains a dot. Copy the value to a key without dots.",
		},
	}

	for _, test := range tests {
		t.Run(test.expression, func(t *testing.T) {
			context := object{"resource": object{"name": "orders", "properties": object{"x": test.x}}}
			parameters := object{"p": fmt.Sprintf(`{{context.resource.name == %q ? 1 : %s}}`, secret, test.expression)}

			state, diags := read(t, "paramresolver_parameters", object{
				"context": context, "parameters": parameters, "sensitive_parameters": stringSet("p"),
			})

			got := formatDiagnostics(diags)
			if state == nil || len(diags) != 1 || !strings.Contains(got, test.want) {
				t.Errorf("the data source reports %q, want the warning %q", got, test.want)
			}

			if strings.Contains(got, secret) || strings.Contains(got, "4711") {
				t.Errorf("the warning shows a literal of a sensitive parameter:\n%s", got)
			}

			checkEqual(t, call(t, "resolve", context, parameters), state["sensitive_resolved"])

			err := callError(t, "resolve", context, parameters, object{"strict": true})
			if !strings.Contains(err.Text, test.want) {
				t.Errorf("the function reports %q, want %q", err.Text, test.want)
			}
		})
	}
}
