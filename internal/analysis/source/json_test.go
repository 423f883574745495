// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package source_test

import (
	"errors"
	"maps"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

func TestRangeOfThroughJSONEscapes(t *testing.T) {
	decodings := map[string]string{
		"a":            "a",
		"ä":            "ä",
		"😀":            "😀",
		`\n`:           "\n",
		`\"`:           `"`,
		`\\`:           `\`,
		`\u00e4`:       "ä",
		`\ud83d\ude00`: "😀",
		`\ud83d`:       "\ufffd", // an unpaired surrogate
	}
	character := rapid.SampledFrom(slices.Sorted(maps.Keys(decodings)))

	rapid.Check(t, func(t *rapid.T) {
		encoded, decoded := "[\n\"", ""
		encodedOffsets, decodedOffsets := []int{len(encoded)}, []int{0}

		characters := rapid.SliceOfN(character, 1, 10).Draw(t, "characters")
		for _, c := range characters {
			encoded, decoded = encoded+c, decoded+decodings[c]
			encodedOffsets = append(encodedOffsets, len(encoded))
			decodedOffsets = append(decodedOffsets, len(decoded))
		}

		file := source.NewFile("file", encoded+`"]`)

		document, err := file.JSON()
		if err != nil {
			t.Fatal(err)
		}

		node := document.Index(0)
		if node.Value != value.String(decoded) {
			t.Fatalf("got %q, want %q", node.Value, decoded)
		}

		selected := drawSpan(t, len(characters))
		span := value.Span{Start: decodedOffsets[selected.Start], End: decodedOffsets[selected.End]}
		want := file.Range(encodedOffsets[selected.Start], encodedOffsets[selected.End])

		if diff := cmp.Diff(want, node.RangeOf(span)); diff != "" {
			t.Errorf("range differs (-want +got):\n%s", diff)
		}

		if diff := cmp.Diff(want, node.Slice(span).RangeOf(span.Shift(-span.Start))); diff != "" {
			t.Errorf("range in a slice differs (-want +got):\n%s", diff)
		}
	})
}

func TestJSONPositions(t *testing.T) {
	file := source.NewFile("file", `{"a" : [1.50 , {"b":null}], "c": "x"}`)

	document, err := file.JSON()
	if err != nil {
		t.Fatal(err)
	}

	tests := []struct {
		path      *value.Path
		key, code string
	}{
		{value.PathOf("a"), `"a"`, `[1.50 , {"b":null}]`},
		{value.PathOf("a").Item(0), "1.50", "1.50"},
		{value.PathOf("a").Item(1).Child("b"), `"b"`, "null"},
		{value.PathOf("c"), `"c"`, `"x"`},
		{value.PathOf("c").Item(0), `"c"`, `"c"`},
		{value.PathOf("a").Item(-1), `"a"`, `"a"`},
		{value.PathOf("a").Item(2).Child("absent"), `"a"`, `"a"`},
	}

	for _, test := range tests {
		node := document.At(test.path)

		key, code := file.Code(node.Key), file.Code(node.Range)
		if key != test.key || code != test.code {
			t.Errorf("%s is at %#q with the key %#q, want %#q and %#q", test.path, code, key, test.code, test.key)
		}
	}
}

func TestJSONSyntaxErrors(t *testing.T) {
	tests := []struct{ input, want string }{
		{"", "file:1:1"},
		{"[1", "file:1:2"},
		{"[1e9999, 2e9999]", "file:1:2"},
		{"{} x", "file:1:4"},
		{"{\r\n\"ä\": 1,}", "file:2:8"},
	}

	for _, test := range tests {
		_, err := source.NewFile("file", test.input).JSON()
		if err == nil || !errors.Is(err, source.ErrSyntax) || err.Range.String() != test.want {
			t.Errorf("%q: got %v, want a syntax error at %s", test.input, err, test.want)
		}
	}
}
