// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package diag

import (
	"strings"
	"unicode"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// Quote returns name in double quotes, with control characters replaced.
func Quote(name string) string { return `"` + Printable(name) + `"` }

// List joins words as in a sentence: "a, b and c" for the conjunction "and".
func List(words []string, conjunction string) string {
	if len(words) < 2 {
		return strings.Join(words, "")
	}

	last := len(words) - 1

	return strings.Join(words[:last], ", ") + " " + conjunction + " " + words[last]
}

// QuotedList is like [List], but quotes each name.
func QuotedList(names []string, conjunction string) string {
	quoted := make([]string, len(names))
	for i, name := range names {
		quoted[i] = Quote(name)
	}

	return List(quoted, conjunction)
}

var kindNames = [...]string{
	value.KindAny:    "unknown",
	value.KindNull:   "null",
	value.KindBool:   "a bool",
	value.KindNumber: "a number",
	value.KindString: "a string",
	value.KindObject: "an object",
	value.KindArray:  "a list",
}

// KindName returns the name of a kind with its article, such as "an object".
func KindName(kind value.Kind) string { return kindNames[kind] }

// Printable replaces the characters of s that would move a terminal's cursor.
func Printable(s string) string {
	return strings.Map(func(r rune) rune {
		switch {
		case r == '\r':
			return -1
		case unicode.IsSpace(r):
			return ' '
		case !unicode.IsPrint(r):
			return unicode.ReplacementChar
		default:
			return r
		}
	}, s)
}
