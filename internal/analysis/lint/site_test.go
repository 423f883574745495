// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package lint_test

import (
	"fmt"
	"maps"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/lint"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/testing/fixture"
)

// TestCommentsOnlyMoveFindings inserts comments and blank lines into every fixture, and may convert
// it to CRLF. The findings must stay the same, except that they move with their lines.
func TestCommentsOnlyMoveFindings(t *testing.T) {
	fixture.Run(t, allFixtures, func(t *testing.T, c *fixture.Case) {
		run := func(t failer, inputs map[string]string) string {
			report, err := lint.Check(load(t, c.Options, inputs), optionsOf(c))
			findings := report.Findings
			return fixture.Lines(append(findings, err)...)
		}

		original := run(t, c.Inputs)

		rapid.Check(t, func(t *rapid.T) {
			inputs, newLines := map[string]string{}, map[string][]int{}
			for _, name := range slices.Sorted(maps.Keys(c.Inputs)) {
				inputs[name], newLines[name] = insertTrivia(t, name, c.Inputs[name])
			}

			if diff := cmp.Diff(movePositions(original, newLines), run(t, inputs)); diff != "" {
				t.Fatalf("findings (-want +got):\n%s", diff)
			}
		})
	})
}

// triviaByExtension lists what can be inserted before a line of each language. CODE is replaced by
// another line of the file, since a comment that repeats code is the most likely one to be mistaken
// for it.
var triviaByExtension = map[string][]string{
	".bicep": {"\n", "// CODE\n", "\t/* größe\nCODE\n*/\n"},
	".yaml":  {"\n", "# CODE\n", "      # größe CODE\n"},
	".json":  {"\n", "  \n"},
}

// insertTrivia returns the changed contents of a file, and the new number of each of its lines.
func insertTrivia(t *rapid.T, name, contents string) (changed string, newLines []int) {
	var b strings.Builder

	lines := strings.Split(contents, "\n")
	trivia := triviaByExtension[path.Ext(name)]
	inserted, quotes := 0, 0

	for i, line := range lines {
		inMultilineString := quotes%2 == 1
		wanted := rapid.IntRange(0, 3).Draw(t, "insert") == 3

		if wanted && trivia != nil && !inMultilineString {
			code := strings.ReplaceAll(rapid.SampledFrom(lines).Draw(t, "code"), "*/", "")
			text := strings.Replace(rapid.SampledFrom(trivia).Draw(t, "trivia"), "CODE", code, 1)

			b.WriteString(text)
			inserted += strings.Count(text, "\n")
		}

		b.WriteString(line + "\n")
		newLines = append(newLines, i+1+inserted)
		quotes += strings.Count(line, "'''")
	}

	newline := rapid.SampledFrom([]string{"\n", "\r\n"}).Draw(t, "newline")

	return strings.ReplaceAll(strings.TrimSuffix(b.String(), "\n"), "\n", newline), newLines
}

var position = regexp.MustCompile(`(\S+):(\d+):(\d+)`)

// movePositions renumbers the lines of all positions in formatted findings.
func movePositions(findings string, newLines map[string][]int) string {
	return position.ReplaceAllStringFunc(findings, func(text string) string {
		match := position.FindStringSubmatch(text)
		file, column := match[1], match[3]
		line, _ := strconv.Atoi(match[2]) // the pattern matches only digits

		return fmt.Sprintf("%s:%d:%s", file, newLines[file][line-1], column)
	})
}
