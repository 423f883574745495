// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package exprcheck_test

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/exprcheck"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/paramresolver"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/testing/fixture"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// A warningTest is an input that only one check reports, with ⟦ and ⟧ around the offending part.
type warningTest struct{ input, want string }

func runWarningTests(t *testing.T, check exprcheck.Check, tests []warningTest) {
	t.Helper()

	for _, test := range tests {
		t.Run(test.input, func(t *testing.T) {
			input := strings.NewReplacer("⟦", "", "⟧", "").Replace(test.input)

			diags := check(paramresolver.Scan(input))
			if len(diags) != 1 || diags[0].Severity != diag.Warning {
				t.Fatalf("got %v, want one warning", diags)
			}

			span := diags[0].Excerpt.Span.Shift(diags[0].Excerpt.Offset)
			marked := input[:span.Start] + "⟦" + span.Of(input) + "⟧" + input[span.End:]

			if diff := cmp.Diff([]string{test.input, test.want}, []string{marked, diags[0].Text()}); diff != "" {
				t.Errorf("warning differs (-want +got):\n%s", diff)
			}

			if diff := cmp.Diff(fixture.Lines(diags...), allDiagnostics(input)); diff != "" {
				t.Errorf("diagnostics differ (-this check +all):\n%s", diff)
			}
		})
	}
}

// allDiagnostics returns what the resolver and all checks report about input.
func allDiagnostics(input string) string {
	_, diags := resolver.Resolve(value.String(input))
	diags = append(diags, exprcheck.NewerPaths(paramresolver.Scan(input))...)

	return fixture.Lines(append(diags, exprcheck.All(value.String(input), resolver.Read)...)...)
}

var resolver = paramresolver.Resolver{Context: value.Map{"resource": value.Map{"properties": value.Map{
	"tier": value.String("S"), "version": value.String("8.0"), "cpu": value.Int(1), "count": value.String("1"),
	"separator": value.String(", "),
}, "name": value.String("db")}}}

func TestAllAcceptsValidExpressions(t *testing.T) {
	inputs := []string{
		"{{context.aws.resourceNameHash}}",
		"{{context.resource.properties.cpu == 1.0}}",
		"{{1.0 == context.resource.properties.count}}",
		"{{context.resource.properties.unset == 1.0}}",
		`{{context.resource.properties.separator == ", "}}`,
		"{{context.resource.properties.unset || false}}",
		"{{true && context.resource.properties.unset}}",
		"echo {{context.resource.name}}\n",
		"NAME={{context.resource.name}}\n",
		"a\n{{context.resource.name}}\n",
		"{{!context.resource.name == true}}{{!context.resource.name == false}}",
		"{{!context.resource.name == context.resource.id}}",
		"{{context.resource.properties.count == 1}}",
		" {{context.resource.properties.tier}} ",
		" {{context.resource.name ? 1 : 2}} ",
		`a{{context.resource.name ? " b" : ""}}`,
		"{resource.name} {context}",
	}

	for _, input := range inputs {
		if diags := exprcheck.All(value.String(input), resolver.Read); len(diags) > 0 {
			t.Errorf("%#q has unexpected diagnostics:\n%s", input, fixture.Lines(diags...))
		}
	}
}

func TestNewerPaths(t *testing.T) {
	runWarningTests(t, exprcheck.NewerPaths, []warningTest{
		{
			"{{context.resource.properties.size == null ? 1 : ⟦context.aws.resourceNameHash⟧}}",
			"context.aws.resourceNameHash requires Radius 0.63 or later. In 0.62 the deployment fails.",
		},
	})
}

func TestAllAcceptsOtherLanguages(t *testing.T) {
	inputs := []string{
		`{"context": {{context.resource.properties.size == null ? 1 : 2}}}`,
		`{{ .Values.size }} {{ $x.context.resource }} {{"context.resource.name"}}`,
		"{{ .context.Release.Name }}",
		"Answer from this: {{context}}",
		"<h1>{{ properties.title }}</h1>",
		`${var.name} {"context": {"resource": {}}}`,
	}

	for _, input := range inputs {
		if got := allDiagnostics(input); got != "" {
			t.Errorf("%#q has unexpected diagnostics:\n%s", input, got)
		}
	}
}

func TestAllChecksNestedKeysAndStrings(t *testing.T) {
	parameters := fixture.Value(t, `{"names": [1, "context.resource.name"], "tags": {"{{context.aws.region}}": 1}}`)
	want := `warning: names[1]: This string is not evaluated. Write {{context.resource.name}}.
warning: tags["{{context.aws.region}}"]: An expression in a key is not evaluated. Use a literal key.
`

	if diff := cmp.Diff(want, fixture.Lines(exprcheck.All(parameters, resolver.Read)...)); diff != "" {
		t.Errorf("warnings differ (-want +got):\n%s", diff)
	}
}
