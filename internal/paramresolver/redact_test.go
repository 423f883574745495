// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package paramresolver_test

import (
	"testing"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/exprcheck"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/paramresolver"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

func TestRedact(t *testing.T) {
	const name = "context.resource.name"

	// The marks show the span of the excerpt.
	tests := []struct{ parameter, excerpt, message string }{
		{
			`{{!(` + name + ` != "a b") && 1 == -2.5 || true != null ? context.resource.nam : "c"}}`,
			`{{!(` + name + ` != ***) && *** == *** || *** != *** ? context.resource.⟦nam⟧ : ***}}`,
			`context.resource has no "nam". Did you mean "name"?`,
		},
		{
			`{{` + name + ` ? 'p!(w)?:d&&x' : 1}}`,
			`{{` + name + ` ? ⟦***⟧}}`,
			`Strings must use double quotes: "***".`,
		},
		{
			`{{` + name + ` ? correct horse, battery : 1}}`,
			`{{` + name + ` ? ⟦***⟧}}`,
			`Unknown name "***". For a property, write context.resource.properties.***. ` +
				`If it is literal text, add double quotes: "***".`,
		},
		{`{{` + name + ` ? properties.horse : 1}}`, `{{` + name + ` ? ⟦***⟧}}`, `A path begins with "context.".`},
		{"{{properties.a}}", "⟦{{***}}⟧", "This string is not evaluated. For an expression, write {{context.***}}."},
		{
			"a${{" + name + "}}",
			"⟦***⟧{{" + name + "}}",
			"The dollar sign before this expression stays in the result. Remove the dollar sign.",
		},
		{
			`{{` + name + ` ? "a" "b" : 1}}`,
			`{{` + name + ` ? ⟦***⟧ : ***}}`,
			"An operator is missing before this value: ==, !=, &&, ||, or ? and :.",
		},
		{
			`{{` + name + ` == "a" || "b"}}`,
			`{{` + name + ` == *** || ⟦***⟧}}`,
			"*** alone is always true. Write a full comparison: " + name + " == ***.",
		},
		{
			`{{"a" == ` + name + ` || "b"}}`,
			`{{*** == ` + name + ` || ⟦***⟧}}`,
			"*** alone is always true. Write a full comparison, or use a conditional expression.",
		},
		{
			`{{` + name + ` == 1.10}}`,
			`{{` + name + ` == ⟦***⟧}}`,
			`The number *** equals the string "***", not "***". ` +
				"To match the string as written, put the number in double quotes.",
		},
	}

	resolver := paramresolver.Resolver{Context: value.Map{"resource": value.Map{"name": value.String("1.10")}}}

	for _, test := range tests {
		_, diags := resolver.Resolve(value.String(test.parameter))
		diags = append(diags, exprcheck.All(value.String(test.parameter), resolver.Read)...)

		if len(diags) == 0 {
			t.Fatalf("%s has no diagnostic", test.parameter)
		}

		d := diags[0]
		paramresolver.Redact(d)

		text, span := d.Excerpt.Text, d.Excerpt.Span

		excerpt := text[:span.Start] + "⟦" + span.Of(text) + "⟧" + text[span.End:]
		if excerpt != test.excerpt || d.Text() != test.message {
			t.Errorf("%s:\ngot  %s\n     %s\nwant %s\n     %s",
				test.parameter, excerpt, d.Text(), test.excerpt, test.message)
		}
	}
}
