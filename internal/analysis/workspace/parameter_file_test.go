// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package workspace_test

import (
	"errors"
	"testing"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/workspace"
)

func TestDifferentVariantsRequireAChoice(t *testing.T) {
	for size, want := range map[string]bool{"S": false, "L": true} {
		ws := loadFiles(t, files{
			"a.bicep": "param size string\n" + packWith("parameters: { a: size }") +
				environmentWith("recipePacks: ['shared']"),
			"a.bicepparam": "using 'a.bicep'\nparam size = 'S'",
			"a.json":       `{"parameters": {"size": {"value": "` + size + `"}}}`,
		}, workspace.Options{})
		outcome{}.check(t, ws)

		for _, selector := range []string{"", "prod"} {
			_, err := ws.Recipes(selector, workspace.Usage{})
			if (err != nil) != want || want && !errors.Is(err, workspace.ErrNeedsInput) {
				t.Errorf("Recipes(%q) with S and %s: error = %v, want a choice: %t", selector, size, err, want)
			}
		}
	}
}
