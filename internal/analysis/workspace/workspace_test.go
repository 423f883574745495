// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package workspace_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/lint"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/workspace"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/testing/fixture"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// TestLoad loads each fixture and selects its recipes. The fixtures expect either an error with its
// excerpt, or the merged parameters by type.
func TestLoad(t *testing.T) {
	fixture.Run(t, "testdata/load/*.txtar", func(t *testing.T, c *fixture.Case) {
		parameters, err := mergedParameters(c)

		message := ""
		if err != nil {
			message = err.Error() + "\n" + err.Excerpt.String()
		}

		c.Check(t, "error", message)
		c.Check(t, "parameters.json", fixture.JSON(t, parameters))
	})
}

func mergedParameters(c *fixture.Case) (value.Value, *diag.Diagnostic) {
	ws, err := workspace.Load(c.Files(), workspace.Options{Parameters: value.MapOf(c.Options["parameters"])})
	if err != nil {
		return nil, err
	}

	recipes, err := lint.Recipes(ws, c.Option("environment"))
	if err != nil {
		return nil, err
	}

	byType := value.Map{}
	for _, recipe := range recipes {
		byType[recipe.Type] = recipe.Parameters.Value
	}

	return byType, nil
}

func TestImportedFileIsReadOnce(t *testing.T) {
	const pack = `import { zone } from '../shared.bicep'
resource pack 'Radius.Core/recipePacks@2025-08-01-preview' = {
  name: '%s'
  properties: { recipes: { 'A.B/c': { kind: 'bicep', source: 's', parameters: { zone: zone } } } }
}`

	files := fixture.Files(map[string]string{
		"a/pack.bicep": fmt.Sprintf(pack, "a"),
		"b/pack.bicep": fmt.Sprintf(pack, "b"),
	})

	var opened []string

	ws, err := workspace.Load(files, workspace.Options{Open: func(name string) (*source.File, error) {
		opened = append(opened, name)
		return source.NewFile(name, "var zone = 'north'"), nil
	}})
	if err != nil {
		t.Fatal(err)
	}

	if diff := cmp.Diff([]string{"shared.bicep"}, opened); diff != "" {
		t.Errorf("opened files (-want +got):\n%s", diff)
	}

	if zone := ws.Packs[1].Recipes[0].Parameters.Get("zone").Value; zone != value.String("north") {
		t.Errorf("zone = %v, want north", zone)
	}
}

func TestTypeWithARecipeIsNotForeign(t *testing.T) {
	pack := strings.Replace(packWith(""), "A.B/c", "Oracle.Database/schemas", 1)
	ws := loadFiles(t, files{"a.bicep": pack}, workspace.Options{})

	expect(t, "with a recipe", ws.IsForeignType("Oracle.Database/schemas"), false)
	expect(t, "without a recipe", ws.IsForeignType("Oracle.Database/clusters"), true)
}
