// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package source_test

import (
	"slices"
	"testing"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
)

func TestNearest(t *testing.T) {
	tests := []struct {
		from             string
		candidates, want []string
	}{
		{"a/app", []string{"t", "a/b/t", "./a/t"}, []string{"./a/t"}},
		{"a/app", []string{"t", "a/b/c/d/t"}, []string{"a/b/c/d/t"}},
		{"a/app", []string{"ab/t", "t"}, []string{"t"}},
		{"a/app", []string{"b/t", "c/d/t", "c/t"}, []string{"b/t", "c/d/t", "c/t"}},
		{"app", []string{"../t", "a/b/t"}, []string{"a/b/t"}},
		{"../app/app", []string{"t", "../other/t", "a/t"}, []string{"t", "../other/t", "a/t"}},
		{"../app", []string{"t", "../../t"}, []string{"t"}},
		{"app", nil, nil},
	}

	for _, test := range tests {
		got := source.Nearest(test.from, test.candidates, func(name string) string { return name })
		if !slices.Equal(got, test.want) {
			t.Errorf("Nearest(%q, %q) = %q, want %q", test.from, test.candidates, got, test.want)
		}
	}
}
