// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package yaml_test

import (
	"testing"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/yaml"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/testing/fixture"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// Each case has the value of "a" in the first document, and the source code at its position.
func TestParse(t *testing.T) {
	tests := []struct{ contents, want, code string }{
		{"%YAML 1.2\n---\na: 0x10  \n---\nb: 1", "16", "0x10"},
		{"ä: 'it''s' # c\na:\t\"\\u0041\\\"\"", `"A\""`, `"\u0041\""`},
		{"b: |\n  x\na: one\n  two", `"one two"`, "one\n  two"},
		{"a: |\n  x\n", `"x\n"`, "|"},
		{"a:", "null", ""},
		{"a: !!str 1", `"1"`, "1"},
		{"b: &b 1\na: !!seq [*b]", "[1]", "["},
		{"b: &b 1\na: !!map {c: *b}", `{"c": 1}`, "{"},
		{"a:\n  b: true", `{"b": true}`, "b"},
		{"? a\n: 1", "1", "1"},
		{"a:\n  b: {c: 1}", `{"b": {"c": 1}}`, "b"},
		{"!!str a: 1", "1", "1"},
		{"&k a: 1", "1", "1"},
		{"b: &b {a: 1}\n<<: *b", "1", "1"},
		{"b: &b {a: 1}\na: 2\n<<: *b", "2", "2"},
		{"b: &b {a: 1}\nc: &c {a: 2}\n<<: [*b, *c]", "1", "1"},
	}

	for _, test := range tests {
		file := source.NewFile("", test.contents)
		documents, diags := yaml.Parse(file)
		if len(diags) > 0 {
			t.Fatalf("%q: %v", test.contents, diags)
		}

		a := documents[0].Get("a")
		key, code := file.Code(a.Key), file.Code(a.Range)
		if !value.Equal(a.Value, fixture.Value(t, test.want)) || key != "a" || code != test.code {
			t.Errorf("got %s at %q with the key %q, want %q", value.Format(a.Value), code, key, test)
		}
	}
}

func TestParseSkipsEmptyDocuments(t *testing.T) {
	if documents, diags := yaml.Parse(source.NewFile("", "---\n")); len(documents) > 0 || len(diags) > 0 {
		t.Errorf("Parse() = %v, %v, want nothing", documents, diags)
	}
}
