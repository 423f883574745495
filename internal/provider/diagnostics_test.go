// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package provider_test

import (
	"slices"
	"strings"
	"testing"
)

func TestDiagnosticsAreLimited(t *testing.T) {
	_, diags := read(t, "paramresolver_parameters", object{
		"context":    object{},
		"parameters": object{"a": slices.Repeat(tuple{"{{context.resource.nam}}"}, 102)},
	})

	const want = "ERROR: Too many problems\n2 more are not shown. Fix the others first."
	if got := formatDiagnostics(diags); !strings.HasSuffix(got, want) {
		t.Errorf("got\n%s\nwant the suffix\n%s", got, want)
	}
}

func TestWarningsOverTheLimit(t *testing.T) {
	parameters := object{"a": slices.Repeat(tuple{"{{context.resource.properties.sise == null}}"}, 101)}
	arguments := object{"context": contextWith(object{"size": "S"}), "parameters": parameters}

	_, diags := read(t, "paramresolver_parameters", arguments)
	checkEqual(t, formatDiagnostics(diags[100:]),
		"WARNING: Too many problems\n1 more are not shown. Fix the others first.")

	// They do not hide the error of a later parameter, which both validation and the read report.
	parameters["z"] = "{{context.resource.nam}}"

	_, diags = read(t, "paramresolver_parameters", arguments)
	checkEqual(t, diags[1].Summary, "Cannot resolve parameter z")
}

// The CLI embeds a function error in a sentence, and appends a period.
func TestFunctionErrorFormat(t *testing.T) {
	tests := map[string]struct {
		parameters any
		want       string
	}{
		"excerpt and advice": {"{{context.environment.name}}", `cannot resolve this expression:

  {{context.environment.name}}
    ^^^^^^^^^^^^^^^^^^^^^^^^
The context has no environment.name. Add the field, or use paramresolver_context with environment_id`},

		"suggestion": {object{"a": tuple{"{{context.resource.nam}}"}}, `cannot resolve parameter a[0]:

  {{context.resource.nam}}
                     ^^^
context.resource has no "nam". Perhaps you mean "name"`},

		"several errors": {
			object{"a": "{{context.resource.nam}}", "b": "{{context.azure.resourceGroup.name}}"},
			`cannot resolve parameter a:

  {{context.resource.nam}}
                     ^^^
context.resource has no "nam". Did you mean "name"?

Cannot resolve parameter b:

  {{context.azure.resourceGroup.name}}
    ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^
The context has no azure.resourceGroup.name. Radius sets it if the environment has a provider for Azure. ` +
				"Add the field, or use paramresolver_context with azure_scope",
		},
	}

	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			err := callError(t, "resolve", contextWith(nil), test.parameters)

			checkEqual(t, err.Text, test.want)
			checkEqual(t, err.FunctionArgument, new(int64(1)))
		})
	}
}
