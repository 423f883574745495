// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package exprcheck_test

import (
	"testing"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/exprcheck"
)

func TestConstantConditions(t *testing.T) {
	runWarningTests(t, exprcheck.ConstantConditions, []warningTest{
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
