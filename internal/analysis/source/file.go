// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

// Package source connects values to the files that they were read from.
//
// A [File] translates byte offsets into lines and columns. A [Node] is a value with its position.
// Collections keep the nodes of their elements, and strings keep the position of every byte through
// escapes, slicing and concatenation, so no position ever has to be searched for.
package source

import (
	"encoding/binary"
	"errors"
	"sort"
	"strings"
	"sync"
	"unicode/utf16"
	"unicode/utf8"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// ErrSyntax is the cause of a diagnostic about a file that is not valid in its language.
var ErrSyntax = errors.New("syntax error")

// ErrTooComplex is the cause of a diagnostic about a file that takes far more work than its size
// accounts for.
var ErrTooComplex = errors.New("too complex")

// A File is a decoded source file. It is immutable.
type File struct {
	// Name is the file name as the user gave it, with forward slashes.
	Name string

	// Text is the contents in UTF-8, without a byte order mark, and with LF for every line ending.
	Text string

	// HasBOM reports whether the contents started with a byte order mark.
	HasBOM bool

	raw string // Text with its original line endings

	// Most files of a repository are of no interest, so these are computed on demand.
	index     func() *lineIndex
	parseJSON func() (Node, *diag.Diagnostic)
}

// NewFile decodes the contents of a file. They are UTF-8, unless they start with the byte order
// mark of UTF-16.
func NewFile(name, contents string) *File {
	raw, hasBOM := strings.CutPrefix(toUTF8(contents), "\ufeff")
	text := strings.ReplaceAll(strings.ReplaceAll(raw, "\r\n", "\n"), "\r", "\n")

	file := &File{Name: name, Text: text, HasBOM: hasBOM, raw: raw}
	file.index = sync.OnceValue(func() *lineIndex { return newLineIndex(text) })
	file.parseJSON = sync.OnceValues(func() (Node, *diag.Diagnostic) {
		return ParseJSON(file.Slice(0, len(file.Text)))
	})

	return file
}

func toUTF8(contents string) string {
	var order binary.ByteOrder

	switch {
	case strings.HasPrefix(contents, "\xff\xfe"):
		order = binary.LittleEndian
	case strings.HasPrefix(contents, "\xfe\xff"):
		order = binary.BigEndian
	default:
		return contents
	}

	encoded := []byte(contents)

	units := make([]uint16, len(encoded)/2)
	for i := range units {
		units[i] = order.Uint16(encoded[2*i:])
	}

	return string(utf16.Decode(units))
}

// A lineIndex holds the offsets from which lines and columns are computed.
type lineIndex struct {
	lines        []int // the offset of the start of each line
	continuation []int // the offset of each byte that does not start a code point
}

func newLineIndex(text string) *lineIndex {
	index := &lineIndex{lines: []int{0}}

	for i := range len(text) {
		if text[i] == '\n' {
			index.lines = append(index.lines, i+1)
		} else if !utf8.RuneStart(text[i]) {
			index.continuation = append(index.continuation, i)
		}
	}

	return index
}

// Pos returns the position of a byte offset in the text.
func (f *File) Pos(offset int) diag.Pos {
	index := f.index()
	line := sort.SearchInts(index.lines, offset+1)
	start := index.lines[line-1]

	// Counting code points instead would be quadratic for a file of one long line.
	extraBytes := sort.SearchInts(index.continuation, offset) - sort.SearchInts(index.continuation, start)

	return diag.Pos{Line: line, Column: offset - start - extraBytes + 1, Byte: offset}
}

// Range returns the range between two byte offsets.
func (f *File) Range(start, end int) diag.Range {
	return diag.Range{File: f.Name, Start: f.Pos(start), End: f.Pos(end)}
}

// Point returns the empty range at a line and column, for parsers that report no offsets. A
// position beyond the end of its line or of the file is clamped.
func (f *File) Point(line, column int) diag.Range {
	span := f.line(min(max(line, 1), len(f.index().lines)))
	offset := span.Start + sort.Search(span.End-span.Start, func(i int) bool {
		return f.Pos(span.Start+i+1).Column > column
	})

	return f.Range(offset, offset)
}

// Code returns the source code that rng covers.
func (f *File) Code(rng diag.Range) string { return f.Text[rng.Start.Byte:rng.End.Byte] }

// line returns the span of a line without its newline.
func (f *File) line(number int) value.Span {
	index := f.index()
	if number == len(index.lines) {
		return value.Span{Start: index.lines[number-1], End: len(f.Text)}
	}

	return value.Span{Start: index.lines[number-1], End: index.lines[number] - 1}
}

// Errorf is like [diag.Errorf] for a range of f, and adds the first line of the range as the
// excerpt.
func (f *File) Errorf(cause error, rng diag.Range, format string, args ...any) *diag.Diagnostic {
	d := diag.Errorf(cause, rng, format, args...)
	d.Excerpt = f.Excerpt(rng)

	return d
}

// Excerpt returns the line on which rng starts, with rng marked.
func (f *File) Excerpt(rng diag.Range) diag.Excerpt {
	line := f.line(rng.Start.Line)
	span := value.Span{Start: rng.Start.Byte, End: min(rng.End.Byte, line.End)}

	return diag.Excerpt{Text: line.Of(f.Text), Offset: line.Start, Span: span.Shift(-line.Start)}
}

// Slice returns the text between two byte offsets as a string node.
func (f *File) Slice(start, end int) Node {
	return Node{Value: value.String(f.Text[start:end]), Range: f.Range(start, end), file: f}
}

// JSON returns the result of [ParseJSON] for the file, which it parses only once.
func (f *File) JSON() (Node, *diag.Diagnostic) { return f.parseJSON() }

// Contents returns the whole file as a string node, with its original line endings.
func (f *File) Contents() Node {
	if f.raw == f.Text {
		return f.Slice(0, len(f.Text))
	}

	var b Builder

	for rest, offset := f.raw, 0; rest != ""; offset++ {
		text, _, hasCR := strings.Cut(rest, "\r")
		b.Append(f.Slice(offset, offset+len(text)))
		rest, offset = rest[len(text):], offset+len(text)

		if hasCR {
			ending := "\r"
			if strings.HasPrefix(rest, "\r\n") {
				ending = "\r\n"
			}

			b.Append(Node{Value: value.String(ending), Range: f.Range(offset, offset+1)})
			rest = rest[len(ending):]
		}
	}

	return b.Node(f.Range(0, len(f.Text)))
}
