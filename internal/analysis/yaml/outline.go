// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package yaml

import (
	"regexp"
	"strings"
)

// This file looks at YAML line by line, which also works if it is not valid.

// blockScalarHeader matches the end of a line that starts a string of several lines.
var blockScalarHeader = regexp.MustCompile(`[:-]\s+[|>][-+\d]*$`)

// StructuralLines returns the lines of YAML without blank lines, comments, document markers and the
// contents of block scalars.
func StructuralLines(text string) []string {
	var (
		lines         []string
		inBlockScalar bool
	)

	for line := range strings.Lines(text) {
		line, _, _ = strings.Cut(line, " #")
		line, _, _ = strings.Cut(line, "\t#")
		line = strings.TrimRight(line, yamlSpace)

		isBlank := line == "" || line == "---" || line[0] == '#'
		continuesScalar := inBlockScalar && Indentation(line) > Indentation(lines[len(lines)-1])

		if isBlank || continuesScalar {
			continue
		}

		lines = append(lines, line)
		inBlockScalar = strings.ContainsAny(line, "|>") && blockScalarHeader.MatchString(line)
	}

	return lines
}

// Indentation returns the number of spaces and tabs at the start of a line.
func Indentation(line string) int { return len(line) - len(strings.TrimLeft(line, " \t")) }
