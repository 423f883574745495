// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package provider_test

import (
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
