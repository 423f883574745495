// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package exprcheck_test

import (
	"errors"
	"testing"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/exprcheck"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/paramresolver"
)

func TestSurroundingWhitespace(t *testing.T) {
	runWarningTests(t, exprcheck.SurroundingWhitespace, []warningTest{
		{"a {{context.resource.name⟦}}⟧ ", "The result keeps the space after this expression. Remove the space."},
		{
			`{{context.resource.properties.size == "S" ? ⟦"small "⟧ : "large"}}`,
			"The result begins or ends with a space. Remove the space.",
		},
		{
			` ⟦{{⟧context.resource.properties.size == "S" ? "small" : "large"}}`,
			"The result keeps the space before this expression. Remove the space.",
		},
	})
}

func TestErrLineBreak(t *testing.T) {
	tests := map[string]error{
		"{{context.resource.name}}\n":   exprcheck.ErrLineBreak,
		"\n{{context.resource.name}}":   exprcheck.ErrLineBreak,
		"Server=h;User={{context.a}}\n": exprcheck.ErrLineBreak,
		"db-{{context.a == 1}}\n":       exprcheck.ErrLineBreak,
		"{{context.resource.name}} ":    nil,
	}

	for input, want := range tests {
		diags := exprcheck.SurroundingWhitespace(paramresolver.Scan(input))
		if len(diags) != 1 || !errors.Is(diags[0].Cause, want) {
			t.Errorf("SurroundingWhitespace(%q) = %v, want one warning with the cause %v", input, diags, want)
		}
	}
}
