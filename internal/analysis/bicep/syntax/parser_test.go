// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package syntax_test

import (
	"errors"
	"fmt"
	"reflect"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/bicep/syntax"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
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
		{"var a = { b:\n1 }", "1:13", "Expected a value here."},
		{`var a = "b"`, "1:9", "Expected a value here. Bicep strings use single quotes."},
		{"var a = 1 #b", "1:11", "Expected a line break here."},
		{"var a = {\n  b: {\n    c: {\n  }\n}", "3:8", `This "{" is never closed.`},
		{"var a = [\n  [\n1]\n  [\n  ]", "1:9", `This "[" is never closed.`},
		{"var a\n= 1", "1:6", `Expected "=" here.`},
		{"var\na = 1", "1:4", "Expected a name here."},
		{"func f int", "1:8", `Expected "(" here.`},
		{"type a = *", "1:10", "Expected a type here."},
		{"type a = '${b}'", "1:10", "A type cannot contain an interpolation."},
		{"var a = ['b' c]", "1:14", `Expected a line break, a comma or "]" here.`},
		{"var a = [1c]", "1:11", `Expected a line break, a comma or "]" here.`},
		{"var a = ['b'c]", "1:13", `Expected a line break, a comma or "]" here. ` +
			`A string ends at its second single quote. Inside it, use double quotes: "S".`},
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

func TestFirstKeyword(t *testing.T) {
	for code, want := range map[string]string{
		"// A comment.\nparam a int": "param",
		"@secure()\nparam a string":  "@",
		"For example:\nparam a int":  "",
		"":                           "",
	} {
		if got := syntax.FirstKeyword(source.NewFile("", code)); got != want {
			t.Errorf("FirstKeyword(%q) = %q, want %q", code, got, want)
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

// describe prints a tree as the types of its nodes, each with the exported fields that are set.
func describe(v reflect.Value) string {
	var parts []string

	switch x := v.Interface().(type) {
	case diag.Range:
		return ""
	case value.Value:
		return value.Format(x)
	case *syntax.Ident:
		return x.Name
	}

	switch kind := v.Kind(); {
	case kind == reflect.Pointer || kind == reflect.Interface:
		return describe(v.Elem())
	case kind == reflect.Slice:
		for _, item := range v.Seq2() {
			parts = append(parts, describe(item))
		}

		return strings.Join(parts, ",")
	case kind != reflect.Struct:
		return v.String()
	}

	for field, content := range v.Fields() {
		if content.Kind() == reflect.Bool && content.Bool() {
			parts = append(parts, field.Name)
		} else if field.IsExported() && !content.IsZero() {
			parts = append(parts, describe(content))
		}
	}

	return strings.TrimSuffix(v.Type().Name(), "Type") + "(" + strings.Trim(strings.Join(parts, " "), " ") + ")"
}

func TestParseTrees(t *testing.T) {
	tests := []struct{ code, want string }{
		{"var v = a - b - c * -d", "Var(Binary(- Binary(- a b) Binary(* c Unary(- d))))"},
		{
			"var v = a ?? b || c && d != e <= f",
			"Var(Binary(?? a Binary(|| b Binary(&& c Binary(!= d Binary(<= e f))))))",
		},
		{"var v =\t(_a\n+ /* c */ Z9)\n? !c\n: null", "Var(Ternary(Binary(+ _a Z9) Unary(! c) Literal(<nil>)))"},
		{"var v = a![?^b][\nc\n]", "Var(Access(Access(a b Safe FromEnd) c))"},
		{"var v = a::b.?c", "Var(Access(Access(a String(Chunk(b))) String(Chunk(c)) Safe))"},
		{"var v = a.f(b => c, (d, e) => g, (h))", "Var(Call(a f Lambda(b c),Lambda(d,e g),h))"},
		{
			"var v = [...a\n-b, { ...c }]",
			"Var(Array(Element(a Spread),Element(Unary(- b)),Element(Object(Element(c Spread)))))",
		},
		{"var v = {\n  resource: a\n}", "Var(Object(Element(String(Chunk(resource)) a)))"},
		{"var v = [\n  type\n  a\n]", "Var(Array(Element(type),Element(a)))"},
		{"var v = [for (a, i) in b: if (c) d]", "Var(For(a,i b c d))"},
		{`var v = 'a\'${b}c${{}}'`, "Var(String(Chunk(a),Chunk(' Escape),Chunk(b),Chunk(c),Chunk(Object())))"},
		{`var v = '\u{10FFFF}\u{D83D}\u{de00}'`, "Var(String(Chunk(\U0010FFFF Escape),Chunk(😀 Escape)))"},
		{"var v = '''\n${a}\n\\n''''", "Var(String(Chunk(${a}\n\\n') Raw))"},
		{"var v = $$'''${a}$${b}'''", "Var(String(Chunk(${a}),Chunk(b)))"},
		{"@f(a)\nparam p (int?)[] = b", "Param(Call(f a) Array(Nullable(Named(int))) b)"},
		{"param p\n| 'a'\n| -1 | 2 | true", "Param(Union(Literal(a),Literal(-1),Literal(2),Literal(true)))"},
		{
			"param p a.b.* | c<'d'>! | resource 'e' | !f | -g",
			"Param(Union(Derived(Derived(Named(a) b)),Derived(Derived(Named(c) OfResource) OfResource)," +
				"Derived(),Derived(),Derived()))",
		},
		{"param p { a: b, *: c }", "Param(Object(TypeMember(String(Chunk(a)) Named(b)),TypeMember(Named(c))))"},
		{"type t = [@f() a]", "TypeDecl(Tuple(TypeMember(Call(f) Named(a))))"},
		{"func f(a int, b int) int => c", "Func(a,b c)"},
		{"var v = { for: a[b\n+ c] }", "Var(Object(Element(String(Chunk(for)) Access(a Binary(+ b c)))))"},
		{"param p\nparam q a<\nb\n[]>", "Param(),Param(Derived(Named(a) OfResource))"},
		{"var v = '${(a.b)}'", "Var(String(Chunk(Access(a String(Chunk(b))))))"},
		{"resource r 'x:A/b@1' existing = if (c) d", "Resource(Resource(A/b 1) Existing c d)"},
		{"module m 'a' = if (b) c\noutput o int = d", "Module(Constant(a) b c),Output(Named(int) d)"},
		{"import { a as b } from 'c'\nimport * as d from 'e'", "Import(Constant(c) a),Import(Constant(e) Wildcard)"},
		{"import 'a@1' as b\nextension b\nusing 'c'", "Opaque()"},
	}

	for _, test := range tests {
		if got := describe(reflect.ValueOf(parse(t, test.code).Decls)); got != test.want {
			t.Errorf("Parse(%q) = %s, want %s", test.code, got, test.want)
		}
	}
}

func TestParseRecovers(t *testing.T) {
	const code = "using 'u'\nextends 'e'\nimport { a } var b = 1\n  var c = 1\ntype: 1\nd\n" +
		"resource e 'T' = ?\nvar f = 1"
	file := syntax.Parse(source.NewFile("", code))

	got := fmt.Sprintln(file.Using.Text, file.Extends.Text, file.Symbols(), len(file.Errors),
		syntax.DeclsOf[*syntax.BadDecl](file)[1].Type.Name)
	if want := "u e [a e f] 2 T\n"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestParseLimitsDepthButNotLength(t *testing.T) {
	for start, steps := range map[string][]string{
		"var a = ":  {"!", "b + ", "b.", "b ? c : "},
		"type a = ": {"!", "b.", "["},
	} {
		for _, step := range steps {
			errs := syntax.Parse(source.NewFile("", start+strings.Repeat(step, 1100)+"b")).Errors
			if len(errs) != 1 || !strings.Contains(errs[0].Message, "nested too deeply") {
				t.Errorf("%s%s…: errors = %v, want one about the depth", start, step, errs)
			}
		}
	}

	parse(t, "var a = ["+strings.Repeat("b, ", 1100)+strings.Repeat("!b.c * d + ", 600)+"1]")
	parse(t, "type a = ["+strings.Repeat("b, ", 1100)+strings.Repeat("b[] | ", 1100)+"1]")
}
