// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package diag

import (
	"strings"
	"unicode/utf8"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// excerptWidth is the maximum number of characters of an excerpt that are shown. A longer line
// would wrap in a terminal, away from its underline.
const excerptWidth = 100

// An Excerpt is a piece of source code, such as an expression or a line of a file, with the
// offending part marked.
type Excerpt struct {
	// Text is the source code, and Offset is where it starts in the string or file that it is taken
	// from.
	Text   string
	Offset int

	// Span is the offending part of Text.
	Span value.Span
}

// String formats e as two indented lines, each ending in a newline: the text, and carets below the
// offending part. It returns "" for the zero Excerpt.
func (e Excerpt) String() string {
	if e.Text == "" {
		return ""
	}

	line := []rune(Printable(e.Text))
	start := utf8.RuneCountInString(Printable(e.Text[:e.Span.Start]))
	end := start + utf8.RuneCountInString(Printable(e.Span.Of(e.Text)))

	var prefix, suffix string
	if cut := min(start-excerptWidth/2, len(line)-excerptWidth); cut > 0 {
		prefix = "..."
		line = line[cut:]
		start -= cut
		end -= cut
	}

	if len(line) > excerptWidth {
		suffix = "..."
		line = line[:excerptWidth]
		end = min(end, excerptWidth)
	}

	underline := strings.Repeat(" ", len(prefix)+start) + strings.Repeat("^", max(1, end-start))

	return "  " + prefix + string(line) + suffix + "\n  " + underline + "\n"
}
