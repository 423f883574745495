// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package source_test

import (
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// fileContents generates strings with mixed line endings and characters of every length.
var fileContents = rapid.StringMatching(`(a|\t|ä|€|😀|\n|\r\n){0,20}`)

// drawSpan returns a span that is not empty and ends at or before length.
func drawSpan(t *rapid.T, length int) value.Span {
	start := rapid.IntRange(0, length-1).Draw(t, "start")
	return value.Span{Start: start, End: rapid.IntRange(start+1, length).Draw(t, "end")}
}

func TestPositionsMatchNaiveCount(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		byteOrderMark := rapid.SampledFrom([]string{"", "\ufeff"}).Draw(t, "byte order mark")
		contents := fileContents.Draw(t, "contents")
		file := source.NewFile("file", byteOrderMark+contents)
		want := diag.Pos{Line: 1, Column: 1}

		for _, r := range contents + "$" { // one more character, for the end of the file
			if got := file.Pos(want.Byte); got != want {
				t.Fatalf("Pos(%d) = %+v, want %+v", want.Byte, got, want)
			}

			if got := file.Point(want.Line, want.Column).Start; got != want {
				t.Fatalf("Point(%d, %d) = %+v, want %+v", want.Line, want.Column, got, want)
			}

			if r == '\n' {
				want = diag.Pos{Line: want.Line + 1, Column: 1, Byte: want.Byte + 1}
			} else if r != '\r' {
				want.Column++
				want.Byte += utf8.RuneLen(r)
			}
		}
	})
}

func TestContentsKeepsLineEndings(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		contents := fileContents.Draw(t, "before") + "!" + fileContents.Draw(t, "after")
		file := source.NewFile("file", contents)

		node := file.Contents()
		if node.Value != value.String(contents) {
			t.Fatalf("Contents() = %q, want %q", node.Value, contents)
		}

		offset := strings.Index(file.Text, "!")
		got := node.RangeOf(value.SpanOf("!").Shift(strings.Index(contents, "!")))

		if diff := cmp.Diff(file.Range(offset, offset+1), got); diff != "" {
			t.Errorf("range differs (-want +got):\n%s", diff)
		}
	})
}

func TestErrorfShowsFirstLine(t *testing.T) {
	file := source.NewFile("file", "one\ntwo\nthree")
	want := diag.Excerpt{Text: "two", Offset: 4, Span: value.Span{Start: 1, End: 3}}

	if diff := cmp.Diff(want, file.Errorf(nil, file.Range(5, 10), "Invalid.").Excerpt); diff != "" {
		t.Errorf("excerpt differs (-want +got):\n%s", diff)
	}
}

func TestNewFileDecodes(t *testing.T) {
	for _, contents := range []string{
		"é\nb", "\ufeffé\r\nb", "é\rb", "\xff\xfe\xe9\x00\n\x00b\x00", "\xfe\xff\x00\xe9\x00\n\x00b",
	} {
		if got := source.NewFile("", contents).Text; got != "é\nb" {
			t.Errorf("text of %q = %q, want %q", contents, got, "é\nb")
		}
	}

	const mixed = "a\rb\r\nc\n\r"
	if got, _ := source.NewFile("", mixed).Contents().AsString(); got != mixed {
		t.Errorf("Contents() = %q, want %q", got, mixed)
	}
}
