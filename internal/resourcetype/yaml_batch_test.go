// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package resourcetype

import (
	"fmt"
	"strings"
	"testing"

	"github.com/goccy/go-yaml/lexer"
	"github.com/goccy/go-yaml/parser"
)

func TestBatchingChangesNoTreeOrError(t *testing.T) {
	starts := []string{"a:\n", "a: &a\n", "a:\n  # comment\n", "- a: 1\n", "a: {\n", "---\n"}
	entries := []string{
		"  x: 1", "  x:", "  x:\n    y: 1", "  x:\n  - 1", "  x: |\n    y: 1", "  x: {\n    y: 1 }", "  # comment",
		"  k0: duplicate", "  &x x: 1", "  - x: 1", " - x: 1", " x: 1", "   x: 1", "x:", "  x", "---",
	}

	for _, boundary := range []int{0, batchSize - 1, batchSize, 2*batchSize + 1} {
		lines := make([]string, 2*batchSize+2)
		for i := range lines {
			lines[i] = fmt.Sprintf("  k%d: %[1]d", i)
		}

		for _, entry := range entries {
			lines[boundary] = entry

			for _, start := range starts {
				t.Run(fmt.Sprintf("%q with %q at %d", start, entry, boundary), func(t *testing.T) {
					checkSameParse(t, start+strings.Join(lines, "\n")+"\nb: 1\n")
				})
			}
		}
	}
}

func checkSameParse(t *testing.T, text string) {
	t.Helper()

	want, wantErr := parser.Parse(lexer.Tokenize(text), 0)
	got, gotErr := parseTokens(lexer.Tokenize(text))

	if fmt.Sprint(gotErr) != fmt.Sprint(wantErr) {
		t.Fatalf("error = %v, want %v", gotErr, wantErr)
	}

	if wantErr == nil && got.String() != want.String() {
		t.Fatalf("tree = %s\nwant %s", got, want)
	}
}
