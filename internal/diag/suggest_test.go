// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package diag_test

import (
	"slices"
	"testing"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
)

func TestSuggestions(t *testing.T) {
	candidates := []string{"size", "password", "tag", "gpu", "environment", "Acme.Data/caches", "no-such-key"}

	tests := []struct{ name, closest, misspelled string }{
		{"SIZE", "size", "size"},
		{"sise", "size", "size"},
		{"szie", "size", "size"},
		{"pasword", "password", "password"},
		{"size", "size", ""},
		{"tags", "tag", ""},
		{"cpu", "gpu", ""},
		{"env", "environment", ""},
		{"envs", "environment", ""},
		{"key", "no-such-key", ""},
		{"en", "", ""},
		{"xxsize", "size", ""},
		{"ze", "", ""},
		{"sxie", "", ""},
		{"szxe", "", ""},
		{"caches", "Acme.Data/caches", ""},
		{"Acme.Data/queues", "", ""},
		{"", "", ""},
	}

	for _, test := range tests {
		if got := diag.Closest(test.name, candidates); got != test.closest {
			t.Errorf("Closest(%q) = %q, want %q", test.name, got, test.closest)
		}

		if got := diag.Misspelled(test.name, candidates); got != test.misspelled {
			t.Errorf("Misspelled(%q) = %q, want %q", test.name, got, test.misspelled)
		}
	}
}

func TestNearest(t *testing.T) {
	got := diag.Nearest(4, "abcd", []string{"wxyz", "d", "xxabcd", "bacd", "abc"})
	if want := []string{"bacd", "abc", "xxabcd", "d"}; !slices.Equal(got, want) {
		t.Errorf("Nearest() = %q, want %q", got, want)
	}
}
