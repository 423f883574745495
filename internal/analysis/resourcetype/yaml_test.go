// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package resourcetype_test

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/resourcetype"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
)

func TestYAMLValues(t *testing.T) {
	const want = `{
		"NO": "on", "a.b": "text", "alias": "text", "day": "2026-01-01", "large": 9007199254740993,
		"merged": "other", "n": 8, "tenth": 0.1, "version": "8.0"
	}`

	stores := readStores(t)

	for name, contents := range map[string]string{
		"plain":            stores,
		"CRLF":             strings.ReplaceAll(stores, "\n", "\r\n"),
		"document markers": "---\n" + stores + "...\n",
	} {
		t.Run(name, func(t *testing.T) {
			checkDefaults(t, loadType(t, contents, "acme.data/STORES").Schema, want)
			checkDefaults(t, loadType(t, contents, "Acme.Data/others").Schema, `{"first": 1}`)
		})
	}
}

func TestYAMLEnumRange(t *testing.T) {
	schema := loadType(t, readStores(t), "Acme.Data/stores").Schema

	if got, want := schema.Properties["mb"].EnumRange.String(), "types.yaml:31:34"; got != want {
		t.Errorf("EnumRange = %s, want %s", got, want)
	}
}

// manifestWith returns a manifest whose type A.B/c has the given properties.
func manifestWith(properties string) string {
	const header = "namespace: A.B\ntypes:\n c:\n  apiVersions:\n   2026-01-01:\n    schema:\n     properties:"

	return header + strings.ReplaceAll("\n"+properties, "\n", "\n      ")
}

func TestYAMLUnquotedStringKeepsItsSpelling(t *testing.T) {
	registry, _ := load(manifestWith("version:\n  default: 24.10  \n  type: string"))

	checkDefaults(t, registry.Find("A.B/c", "").Schema, `{"version": "24.10"}`)
}

// TestYAMLPositions combines each invalid property with each valid one before it, and with each
// line ending.
func TestYAMLPositions(t *testing.T) {
	valid := []string{
		"",
		"# größe: 'a\n\n  # b\n",
		"a: # b\n  type: string # c\n",
		"a:\n  description: two\n    lines\n",
		"a:\n  description: 'it''s\n\n    long'\n",
		"a:\n  description: \"b \\\"\n    \\u00e9\"\n",
		"a:\n  description: | # b\n    'c: # d\n\n      😀\n\n",
		"a:\n  description: >-\n    b\n    c\n  title: |\n",
		"a: &a !!map\n  type: !!str string\nb:\n  <<: *a\n",
		"a: {\n  enum: [b, # c\n    d],\n  }\n",
	}

	// The diagnostic must cover exactly the code.
	invalid := []struct{ before, code, after string }{
		{"p:\n  type: ", "strin", ""},
		{"p:\n  type:   ", "strin", "  # a comment"},
		{"p:\n  type: # a comment\n    ", "strin", ""},
		{"p:\n  type:\t", "strin", ""},
		{"p:\n  type: ", "two\n    lines", ""},
		{"p:\n  'type' : ", "'it''s'", ""},
		{"p:\n  \"type\": ", `"stri\u006e"`, ""},
		{"p:\n  type: !!str ", "strin", ""},
		{"p:\n  type: &t ", "strin", ""},
		{"p:\n  type: ", ">-", "\n    strin"},
		{"p: !!map\n  type: ", "strin", ""},
		{"p:\n  ", "readonly", "  : true"},
		{"p:\n  ", `"readonly"`, ": true"},
		{"p:\n  !!str ", "readonly", ": true"},
		{"p:\n  ? ", "readonly", "\n  : true"},
		{"p:\n  type: string\n  enum:\n    - a\n    - ", "1.10", ""},
		{"p: { type: string, enum: !!seq [é , ", "1.10", " ] }"},
		{"größe: { title: 日本😀, type: ", "strin", "  }"},
		{`p: {"title":"\u00e9\x41\"","type":`, `"strin"`, "}"},
		{"p: { title: !!str 1, ", "readonly", ": true }"},
		{"p: { title: !!str é, ", "title", ": b }"},
		{"p: { title: !!str é, type: ", "@", "a }"},
		{"p: { title: !!str é, items: ", "*", "missing }"},
	}

	for _, ending := range []string{"\n", "\r\n", "   \n", " \r\n"} {
		newFile := func(properties string) *source.File {
			return source.NewFile("", strings.ReplaceAll(manifestWith(properties), "\n", ending))
		}

		for _, prefix := range valid {
			for _, test := range invalid {
				before := prefix + test.before
				file := newFile(before + test.code + test.after + "\nz: {}")
				want := file.Range(len(newFile(before).Text), len(newFile(before+test.code).Text))

				diags := resourcetype.Parse(file).Diagnostics
				if len(diags) != 1 {
					t.Errorf("%q: diagnostics = %v, want one", file.Text, diags)
				} else if diff := cmp.Diff(want, diags[0].Range); diff != "" {
					t.Errorf("%q: range differs (-want +got):\n%s", file.Text, diff)
				}
			}
		}
	}
}
