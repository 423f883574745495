// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package eval_test

import (
	"testing"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/bicep/eval"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/testing/fixture"
)

func TestLoadYAMLContent(t *testing.T) {
	const notEvaluated = `"${loadYamlContent('a.yaml')}"`

	for contents, want := range map[string]string{
		"[a, 1, true, null, '1.10']": `["a", 1, true, null, "1.10"]`,
		"[1.10, 0755, 1e3]":          `["${1.10}", "${0755}", "${1e3}"]`,
		"a:":                         `{"a": "${}"}`,
		"a: &a {}\nb: { <<: *a }":    notEvaluated,
		"[":                          notEvaluated,
	} {
		files := newFileSet(map[string]string{"a.bicep": "var result = loadYamlContent('a.yaml')", "a.yaml": contents})
		got := evalResult(t, files["a.bicep"], eval.Config{Files: files})

		if fixture.JSON(t, got.Value) != fixture.JSON(t, fixture.Value(t, want)) {
			t.Errorf("%q: got %s, want %s", contents, fixture.JSON(t, got.Value), want)
		}
	}
}
