// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package value

// A Span is the half-open range of byte offsets [Start, End) in a string.
type Span struct{ Start, End int }

// SpanOf returns the span that covers all of s.
func SpanOf(s string) Span { return Span{End: len(s)} }

// Of returns the part of text that s covers.
func (s Span) Of(text string) string { return text[s.Start:s.End] }

// Shift returns s moved by offset bytes.
func (s Span) Shift(offset int) Span { return Span{Start: s.Start + offset, End: s.End + offset} }

// Contains reports whether other lies within s.
func (s Span) Contains(other Span) bool { return s.Start <= other.Start && other.End <= s.End }

// Overlaps reports whether s and other have a byte in common.
func (s Span) Overlaps(other Span) bool { return s.Start < other.End && other.Start < s.End }
