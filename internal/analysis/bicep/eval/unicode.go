// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package eval

import (
	"strings"
	"unicode"
	"unicode/utf16"
)

// This file imitates the strings of .NET, in which Azure evaluates templates.

// utf16Len returns the number of UTF-16 code units in s.
func utf16Len(s string) int {
	units := 0
	for _, r := range s {
		units += utf16.RuneLen(r)
	}

	return units
}

// byteOffset converts an offset in UTF-16 code units to one in bytes, and reports whether it is at
// the boundary of a code point.
func byteOffset(s string, units int) (int, bool) {
	for offset, r := range s {
		if units <= 0 {
			return offset, units == 0
		}

		units -= utf16.RuneLen(r)
	}

	return len(s), units == 0
}

// toUpper is like [strings.ToUpper] in the invariant culture, which keeps the dotless i and the
// long s. Azure ignores case by comparing strings in upper case.
func toUpper(s string) string { return mapExcept(unicode.ToUpper, s, "ıſ") }

// toLower is like [strings.ToLower] in the invariant culture, which keeps the dotted I.
func toLower(s string) string { return mapExcept(unicode.ToLower, s, "İ") }

// mapExcept is like [strings.Map], but does not change the characters in kept.
func mapExcept(mapping func(rune) rune, s, kept string) string {
	return strings.Map(func(r rune) rune {
		if r > unicode.MaxASCII && strings.ContainsRune(kept, r) {
			return r
		}

		return mapping(r)
	}, s)
}
