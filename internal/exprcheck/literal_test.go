// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package exprcheck_test

import (
	"testing"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/exprcheck"
)

func TestQuotedExpressions(t *testing.T) {
	runWarningTests(t, exprcheck.QuotedExpressions, []warningTest{
		{
			`⟦{{context.resource.properties.size == "S ? 1 : 2}}⟧ p {{context.resource.properties.size == M" ? 1 : 2}}`,
			"A double quote is missing, or there is one too many. " +
				"Strings must start and end with a double quote, and cannot contain one.",
		},
		{
			`{{context.resource.properties.size == null ? "⟦{{context.resource.name}}⟧" : 1}}`,
			"An expression inside a string literal is not evaluated. " +
				"Write its path without quotes and braces, or write two expressions side by side.",
		},
		{
			`{{context.resource.properties.size == null ? "S" : ⟦"context.resource.properties.size"⟧}}`,
			"In quotes, this is a string and not a path. Remove the quotes.",
		},
	})
}

func TestSuspiciousLiterals(t *testing.T) {
	runWarningTests(t, exprcheck.SuspiciousLiterals, []warningTest{
		{
			`{{context.resource.properties.tier == ⟦"S "⟧ ? 1 : 2}}`,
			"This string begins or ends with a space, so values without that space do not match. Remove the space.",
		},
		{
			"{{context.resource.properties.version == ⟦8.0⟧ ? 1 : 2}}",
			`The number 8.0 equals the string "8", not "8.0". ` +
				"To match the string as written, put the number in double quotes.",
		},
	})
}
