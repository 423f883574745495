// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package matrix_test

import (
	"testing"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/lint"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/matrix"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/workspace"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/testing/fixture"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

func TestTable(t *testing.T) {
	fixture.Run(t, "testdata/*.txtar", func(t *testing.T, c *fixture.Case) {
		ws, err := workspace.Load(c.Files(), workspace.Options{Parameters: value.MapOf(c.Options["parameters"])})
		if err != nil {
			t.Fatal(err)
		}

		recipes, err := lint.Recipes(ws, c.Option("environment"))
		if err != nil {
			t.Fatal(err)
		}

		c.Check(t, "matrix.json", fixture.JSON(t, matrix.Table(recipes, ws.Types)))
	})
}
