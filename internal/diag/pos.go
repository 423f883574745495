// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package diag

import (
	"cmp"
	"fmt"
)

// A Pos is a position in a source file.
type Pos struct {
	// Line is the line number, starting at 1. It is 0 in the zero Pos.
	Line int

	// Column counts Unicode code points from the start of the line, starting at 1. A tab is one
	// column.
	Column int

	// Byte is the offset from the start of the decoded file, starting at 0.
	Byte int
}

// A Range is the part of a source file from Start up to, but not including, End. The zero Range
// means that there is no position.
type Range struct {
	// File is the file name as the user gave it. It is empty for a file that was passed to a
	// function without a name.
	File       string
	Start, End Pos
}

// IsValid reports whether r has a position.
func (r Range) IsValid() bool { return r.Start.Line > 0 }

// To returns the range from the start of r to the end of last.
func (r Range) To(last Range) Range {
	r.End = last.End
	return r
}

// Contains reports whether other lies within r.
func (r Range) Contains(other Range) bool {
	return r.File == other.File && r.Start.Byte <= other.Start.Byte && other.End.Byte <= r.End.Byte
}

// Compare orders ranges by file name, and then by start position.
func (r Range) Compare(other Range) int {
	return cmp.Or(
		cmp.Compare(r.File, other.File),
		cmp.Compare(r.Start.Line, other.Start.Line),
		cmp.Compare(r.Start.Column, other.Start.Column),
	)
}

// String formats the start of r as "pack.bicep:18:5". It returns "" for the zero Range.
func (r Range) String() string {
	switch {
	case !r.IsValid():
		return ""
	case r.File == "":
		return fmt.Sprintf("line %d, column %d", r.Start.Line, r.Start.Column)
	default:
		return fmt.Sprintf("%s:%d:%d", r.File, r.Start.Line, r.Start.Column)
	}
}
