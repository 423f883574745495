// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package diag_test

import (
	"testing"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
)

func TestRangeContains(t *testing.T) {
	span := func(file string, start, end int) diag.Range {
		return diag.Range{File: file, Start: diag.Pos{Byte: start}, End: diag.Pos{Byte: end}}
	}

	outer := span("a", 2, 3).To(span("a", 4, 5))
	for inner, want := range map[diag.Range]bool{
		span("a", 2, 5): true, span("a", 1, 5): false, span("a", 2, 6): false, span("b", 2, 5): false,
	} {
		if got := outer.Contains(inner); got != want {
			t.Errorf("Contains(%#v) = %t, want %t", inner, got, want)
		}
	}
}
