// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package diag_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

func rangeAt(file string, line, column int) diag.Range {
	return diag.Range{File: file, Start: diag.Pos{Line: line, Column: column}}
}

func TestDiagnosticError(t *testing.T) {
	names := []string{"size"}

	tests := []struct {
		diagnostic *diag.Diagnostic
		want       string
	}{
		{diag.Newf("Invalid."), "Invalid."},
		{diag.Errorf(nil, rangeAt("", 2, 3), "Invalid."), "line 2, column 3: Invalid."},
		{diag.Newf("Invalid.").Suggest("sise", names).OrAdvise("Remove it."), `Invalid. Did you mean "size"?`},
		{diag.Newf("Invalid.").Suggest("port", names).OrAdvise("Remove it."), "Invalid. Remove it."},
		{
			&diag.Diagnostic{
				Rule:            "rule",
				Range:           rangeAt("a.bicep", 9, 4),
				ResourceType:    "Acme.Data/caches",
				Path:            value.PathOf("sku"),
				Message:         "Invalid.",
				Advice:          "Rename it.",
				Suggestion:      "size",
				SuggestionRange: rangeAt("b.yaml", 1, 2),
			},
			`a.bicep:9:4: Acme.Data/caches, sku: Invalid. Rename it. Did you mean "size", as in b.yaml:1:2? [rule]`,
		},
	}

	for _, test := range tests {
		if got := test.diagnostic.Error(); got != test.want {
			t.Errorf("Error() = %q, want %q", got, test.want)
		}
	}
}

func TestSorted(t *testing.T) {
	want := diag.Diagnostics{
		{Range: rangeAt("a", 2, 1)},
		{Range: rangeAt("a", 2, 5)},
		{Range: rangeAt("a", 10, 1)},
		{Range: rangeAt("b", 1, 1), ResourceType: "A"},
		{Range: rangeAt("b", 1, 1), ResourceType: "B"},
	}
	withDuplicate := append(slices.Clone(want), want[0].Clone())

	rapid.Check(t, func(t *rapid.T) {
		shuffled := rapid.Permutation(withDuplicate).Draw(t, "diagnostics")
		if diff := cmp.Diff(want, shuffled.SortedUnique()); diff != "" {
			t.Errorf("SortedUnique() differs (-want +got):\n%s", diff)
		}
	})
}

func TestSeverities(t *testing.T) {
	diags := diag.Diagnostics{{Severity: diag.Warning}, {Severity: diag.Error}}
	if diags[:1].HasErrors() || !diags.HasErrors() || !slices.Equal(diags.Errors(), diags[1:]) {
		t.Error("want only the second diagnostic to count as an error")
	}

	if got, want := fmt.Sprint(diag.Warning, diag.Error), "warning error"; got != want {
		t.Errorf("names = %q, want %q", got, want)
	}
}
