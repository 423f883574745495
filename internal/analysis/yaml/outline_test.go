// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package yaml_test

import (
	"slices"
	"testing"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/yaml"
)

func TestStructuralLines(t *testing.T) {
	got := yaml.StructuralLines("---\n# c\na: |- # c\n  text\n\n  more\nb: x|y\t# c\n  - >\n    text\n  - d  \n")
	if want := []string{"a: |-", "b: x|y", "  - >", "  - d"}; !slices.Equal(got, want) {
		t.Errorf("StructuralLines() = %q, want %q", got, want)
	}
}
