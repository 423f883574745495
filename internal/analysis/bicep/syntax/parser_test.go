// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package syntax_test

import (
	"errors"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/bicep/syntax"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
)

// parse parses a file that must be valid.
func parse(t *testing.T, code string) *syntax.File {
	t.Helper()

	file := syntax.Parse(source.NewFile("main.bicep", code))
	if len(file.Errors) > 0 {
		t.Fatal(file.Errors)
	}

	return file
}

func TestParseErrors(t *testing.T) {
	tests := []struct{ code, position, message string }{
		{"var a = [\n  1 2\n]", "2:5", `Expected a line break, a comma or "]" here.`},
		{"var a = { b = 1 }", "1:13", `Expected ":" here.`},
		{
			"var a = -0.5", "1:9",
			"Bicep has no decimal numbers. Write json('-0.5') for a number, or '-0.5' for a string.",
		},
		{"var a =", "1:8", "Expected a value here."},
		{"var a = 'b\nvar c = 1", "1:9", "This string is never closed. End it with a single quote on the same line."},
		{"var a = '''b\n", "1:9", "This string is never closed. End it with '''."},
		{"var a = '${b'", "1:10", `This "${" is never closed. End it with "}".`},
		{
			"var a = '${{context.resource.name}}'", "1:10",
			`Bicep reads "${" as an interpolation. For an expression in double braces, remove this dollar sign.`,
		},
		{
			`var a = 'C:\dir'`, "1:12",
			`A backslash must start an escape sequence: \n, \r, \t, \u{…}, \\, \' or \$. For a backslash, write two.`,
		},
		{"\nresorce a 'T' = {}", "2:1", `Expected a statement here, such as "param", "var" or "resource".`},
		{
			"resource a T = {}", "1:12",
			"Expected the type of the resource here, such as 'Acme.Data/caches@2026-01-01'.",
		},
		{"var a = " + strings.Repeat("(", 1000), "1:1009", "This code is nested too deeply. " +
			"Split it into several declarations."},
		{"type a = {\n  b: string\nvar c = 1", "1:10", `This "{" is never closed.`},
		{
			"import { a } form 'b.bicep'", "1:14",
			"Expected a file at the end, as in import { tags } from 'shared.bicep'.",
		},
		{"var a = 1\n\n@b('c'\nvar c = 2", "4:1", `Expected ")" here.`},
		{"/* a\nvar b = 1", "1:1", `This comment is never closed. End it with "*/".`},
		{"var a = b ? 1", "1:14", `Expected ":" and another value here, to complete the "?".`},
		{"var a = (1", "1:9", `This "(" is never closed.`},
		{"var a = [for b of c: b]", "1:16", `Expected "in" here.`},
		{`var a = { "b": 1 }`, "1:11", "Expected the name of a property here. Bicep strings use single quotes."},
		{
			"var a = { b-c: 1 }", "1:12",
			`Expected ":" here. Use single quotes around a name that contains special characters: 'a-b': value.`,
		},
		{"var a = 1 2", "1:11", "Expected a line break here."},
		{"var a 1", "1:8", `Expected "=" here.`},
		{"var = 1", "1:5", "Expected a name here."},
		{"}", "1:1", `This "}" has no matching "{". Remove this brace or an earlier one.`},
		{"var a = 'größe😀' 2", "1:18", "Expected a line break here."},
		{"var a = 18446744073709551616", "1:9", "This integer is too large. Bicep integers have 64 bits."},
		{"var a = {\n  b: {\n}", "2:6", `This "{" is never closed.`},
	}

	for _, test := range tests {
		errs := syntax.Parse(source.NewFile("main.bicep", test.code)).Errors
		if len(errs) != 1 || !errors.Is(errs[0], source.ErrSyntax) {
			t.Errorf("Parse(%q) reports %v, want one syntax error", test.code, errs)
			continue
		}

		if diff := cmp.Diff("main.bicep:"+test.position+": "+test.message, errs[0].Error()); diff != "" {
			t.Errorf("Parse(%q): error differs (-want +got):\n%s", test.code, diff)
		}
	}
}

func TestParseDeclaresSymbols(t *testing.T) {
	tests := []struct {
		code string
		want []string
	}{
		{"targetScope = 'subscription'\nmetadata a = 1\nassert b = true\noutput c int = 1", nil},
		{"test a 'main.bicep' = { params: {} }", nil},
		{"extension a\nextension 'br:x/y:1' with { z: 1 } as b", []string{"a", "b"}},
		{"import { a, 'x-y' as b } from 'x.bicep'\nimport * as c from 'x.bicep'", []string{"a", "b", "c"}},
		{"type a = [int, -1]\nparam b a[0]?\nvar c a[*][] = []", []string{"a", "b", "c"}},
		{"resource a 'A.B/c@1' = {\n  resource b 'd' = {}\n}", []string{"a", "b"}},
	}

	for _, test := range tests {
		if diff := cmp.Diff(test.want, parse(t, test.code).Symbols()); diff != "" {
			t.Errorf("Parse(%q): symbols differ (-want +got):\n%s", test.code, diff)
		}
	}
}

func TestParseDirectives(t *testing.T) {
	file := parse(t, "#disable-next-line a b // why\n#disable-next-line c\n\n// A comment.\nvar d = 1\nvar e = 2")

	if diff := cmp.Diff(map[int][]string{5: {"a", "b", "c"}}, file.Disabled); diff != "" {
		t.Errorf("Disabled differs (-want +got):\n%s", diff)
	}
}

func TestStartsWithStatement(t *testing.T) {
	for code, want := range map[string]bool{
		"// A comment.\nparam a int": true,
		"@secure()\nparam a string":  true,
		"For example:\nparam a int":  false,
		"":                           false,
	} {
		if got := syntax.StartsWithStatement(source.NewFile("", code)); got != want {
			t.Errorf("StartsWithStatement(%q) = %t, want %t", code, got, want)
		}
	}
}

func TestParseResumesAfterHugeLine(t *testing.T) {
	code := "var a = [" + strings.Repeat("1,", 100_000) + "]\nvar b = 2\n"
	file := syntax.Parse(source.NewFile("main.bicep", code))

	if len(file.Errors) != 1 || !strings.Contains(file.Errors[0].Text(), "line is too long") {
		t.Errorf("errors = %v, want one about the length of the line", file.Errors)
	}

	if file.Lookup("b") == nil {
		t.Error("the next line was not parsed")
	}
}
