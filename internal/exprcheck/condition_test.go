// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package exprcheck_test

import (
	"testing"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/exprcheck"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/paramresolver"
)

func TestConstantConditions(t *testing.T) {
	runWarningTests(t, exprcheck.ConstantConditions, []warningTest{
		{
			`{{⟦"M"⟧ || context.resource.name == "S"}}`,
			`"M" alone is always true. Write a full comparison: context.resource.name == "M".`,
		},
		{"{{⟦false⟧ && context.resource.name}}", "false alone is always false. Write a full comparison: x == false."},
		{"{{context.resource.name && !⟦0⟧}}", "0 alone is always false. Write a full comparison: x == 0."},
		{"{{⟦1⟧ ? context.resource.name : 2}}", "1 alone is always true. Write a full comparison: x == 1."},
		{
			`{{⟦!context.resource.name != "S "⟧}}`,
			`The "!" applies only to the first value here, so this is always true. Write a != b.`,
		},
		{
			`{{context.resource.properties.size == "S" || ⟦"M"⟧ ? 1 : 2}}`,
			`"M" alone is always true. Write a full comparison: context.resource.properties.size == "M".`,
		},
		{
			`{{⟦!context.resource.properties.size == "S"⟧}}`,
			`The "!" applies only to the first value here, so this is always false. Write a != b.`,
		},
		{
			`{{context.resource.properties.size || ⟦"S"⟧}}`,
			`"S" alone is always true. For a default, write context.resource.properties.size == null ? "S" : ` +
				"context.resource.properties.size.",
		},
	})
}

func TestConstantConditionsReportsBothOperands(t *testing.T) {
	diags := exprcheck.ConstantConditions(paramresolver.Scan("{{true && true ? context.resource.name : 1}}"))
	if len(diags) != 2 {
		t.Errorf("got %v, want two warnings", diags)
	}
}
