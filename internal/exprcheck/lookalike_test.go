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
			`{"size": "⟦{context.resource.properties.size⟧", "password": "p"}`,
			"This text is not evaluated. An expression has two braces on each side.",
		},
		{
			"⟦{{context}}⟧",
			"This text is not evaluated. Select a field of the context, such as {{context.resource.name}}.",
		},
		{"⟦{{resource.name}}⟧", "This text is not evaluated. For an expression, write {{context.resource.name}}."},
		{
			"⟦{{contxt.resource.name}}⟧",
			"This text is not evaluated. For an expression, write {{context.resource.name}}.",
		},
		{"⟦{context.resource.name}⟧", "This text is not evaluated. An expression has two braces on each side."},
		{"⟦$⟧{{context.application.name}}", "The dollar sign before this expression stays in the result. Remove it."},
		{"⟦context.resource.name⟧", "This text is not evaluated. Write {{context.resource.name}}."},
		{"{{context.resource.properties.size == null ? 1 : 2}}⟦}⟧", "The third brace stays in the result. Remove it."},
		{"⟦{{ctx.resource.name}}⟧", "This text is not evaluated. For an expression, write {{context.resource.name}}."},
		{
			"⟦{{ properties.size }}⟧",
			"This text is not evaluated. For an expression, write {{context.resource.properties.size}}.",
		},
		{"⟦{{ .context.resource.name }}⟧", "This text is not evaluated. Remove the dot before context.resource.name."},
	})
}
