// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package resourcetype

import (
	"fmt"
	"strings"
	"testing"

	"github.com/goccy/go-yaml/lexer"
	"github.com/goccy/go-yaml/parser"
	"pgregory.net/rapid"
)

func TestBatchingChangesNoTreeOrError(t *testing.T) {
	starts := []string{"a:\n", "a: &a\n", "a:\n  # comment\n", "- a: 1\n", "a: {\n", "---\n"}
	entries := []string{
		"  x: 1", "  x:", "  x:\n    y: 1", "  x:\n  - 1", "  x: |\n    y: 1", "  x: {\n    y: 1 }", "  # comment",
		"  k0: duplicate", "  &x x: 1", "  - x: 1", " - x: 1", " x: 1", "   x: 1", "x:", "  x", "---",
	}

	rapid.Check(t, func(t *rapid.T) {
		lines := make([]string, 2*batchSize+2)
		for i := range lines {
			lines[i] = fmt.Sprintf("  k%d: %[1]d", i)
		}

		boundary := rapid.SampledFrom([]int{0, batchSize - 1, batchSize, len(lines) - 1}).Draw(t, "line")
		lines[boundary] = rapid.SampledFrom(entries).Draw(t, "entry")
		text := rapid.SampledFrom(starts).Draw(t, "start") + strings.Join(lines, "\n") + "\nb: 1\n"

		want, wantErr := parser.Parse(lexer.Tokenize(text), 0)
		got, gotErr := parseTokens(lexer.Tokenize(text))

		if fmt.Sprint(gotErr) != fmt.Sprint(wantErr) {
			t.Fatalf("error = %v, want %v", gotErr, wantErr)
		}

		if wantErr == nil && got.String() != want.String() {
			t.Fatalf("tree = %s\nwant %s", got, want)
		}
	})
}
