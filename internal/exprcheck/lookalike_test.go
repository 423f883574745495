// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package exprcheck_test

import (
	"testing"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/exprcheck"
)

func TestLookalikes(t *testing.T) {
	runWarningTests(t, exprcheck.Lookalikes, []warningTest{
		{
			"{{context.resource.name}} a ⟦{context.resource.name}⟧ b {{context.resource.name}}",
			"This string is not evaluated. Use two braces on each side of an expression.",
		},
		{
			`{"size": "⟦{context.resource.properties.size⟧", "password": "p"}`,
			"This string is not evaluated. Use two braces on each side of an expression.",
		},
		{
			"⟦{{context}}⟧",
			"This string is not evaluated. Select a field of the context, such as {{context.resource.name}}.",
		},
		{"⟦{{resource.name}}⟧", "This string is not evaluated. For an expression, write {{context.resource.name}}."},
		{
			"⟦{{contxt.resource.name}}⟧",
			"This string is not evaluated. For an expression, write {{context.resource.name}}.",
		},
		{"⟦{context.resource.name}⟧", "This string is not evaluated. Use two braces on each side of an expression."},
		{"⟦$⟧{{context.application.name}}", "The dollar sign before this expression stays in the result. " +
			"Remove the dollar sign."},
		{"⟦context.resource.name⟧", "This string is not evaluated. Write {{context.resource.name}}."},
		{"{{context.resource.properties.size == null ? 1 : 2}}⟦}⟧", "The third brace stays in the result. " +
			"Remove the extra brace."},
		{"⟦{{ctx.resource.name}}⟧", "This string is not evaluated. " +
			"For an expression, write {{context.resource.name}}."},
		{
			"⟦{{ properties.size }}⟧",
			"This string is not evaluated. For an expression, write {{context.resource.properties.size}}.",
		},
		{"⟦{{ .context.resource.name }}⟧", "This string is not evaluated. " +
			"Remove the dot before context.resource.name."},
	})
}
