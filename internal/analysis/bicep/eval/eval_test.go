// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package eval_test

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/bicep/eval"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/bicep/syntax"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/yaml"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/testing/fixture"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// An exprTest is an expression in the scope of testdata/declarations.bicep, and its value in JSON.
// A deferred value is written as its source.
type exprTest struct{ expr, want string }

// runExprTests evaluates each expression in a plain file, and in one with CRLF and a byte order
// mark.
func runExprTests(t *testing.T, tests []exprTest) {
	t.Helper()

	declarations := readDeclarations(t)

	for _, test := range tests {
		t.Run(test.expr, func(t *testing.T) {
			unix := declarations + "var result = " + test.expr + " // a comment\n"
			windows := "\ufeff" + strings.ReplaceAll(unix, "\n", "\r\n")

			checkValue(t, evalResult(t, parse(t, unix), eval.Config{}), test.want)
			checkValue(t, evalResult(t, parse(t, windows), eval.Config{}), test.want)
		})
	}
}

func readDeclarations(t testing.TB) string {
	t.Helper()

	contents, err := os.ReadFile("testdata/declarations.bicep")
	if err != nil {
		t.Fatal(err)
	}

	return string(contents)
}

// parse parses a file that must be valid.
func parse(t *testing.T, code string) *syntax.File {
	t.Helper()

	file := syntax.Parse(source.NewFile("main.bicep", code))
	if len(file.Errors) > 0 {
		t.Fatal(file.Errors)
	}

	return file
}

// evalResult returns the value of the variable "result".
func evalResult(t *testing.T, file *syntax.File, config eval.Config) source.Node {
	t.Helper()

	result, ok := file.Lookup("result").(*syntax.Var)
	if !ok {
		t.Fatal(`there is no variable "result"`)
	}

	return eval.New(file, config).Eval(result.Value)
}

func checkValue(t *testing.T, got source.Node, wantJSON string) {
	t.Helper()

	if diff := cmp.Diff(fixture.Native(fixture.Value(t, wantJSON)), fixture.Native(got.Value)); diff != "" {
		t.Errorf("value differs (-want +got):\n%s", diff)
	}
}

// A fileSet implements [eval.Files] for the files of one directory.
type fileSet map[string]*syntax.File

func newFileSet(contents map[string]string) fileSet {
	files := fileSet{}
	for _, file := range fixture.Files(contents) {
		files[file.Name] = syntax.Parse(file)
	}

	return files
}

func (s fileSet) Open(_ *source.File, path string) (*source.File, error) {
	if file := s[path]; file != nil {
		return file.Source, nil
	}

	return nil, diag.Newf("Pass that file too.")
}

func (s fileSet) Parse(file *source.File) *syntax.File { return s[file.Name] }

// TestBody evaluates the first valid resource of each archive.
func TestBody(t *testing.T) {
	fixture.Run(t, "testdata/*.txtar", func(t *testing.T, c *fixture.Case) {
		files := newFileSet(c.Inputs)
		file := files["main.bicep"]

		instance := eval.New(file, eval.Config{Files: files}).Instances()[0]

		body, err := instance.Body(), instance.Err()
		if err != nil {
			t.Fatal(err)
		}

		c.Check(t, "syntax-errors", fixture.Lines(file.Errors...))
		c.Check(t, "diagnostics", fixture.Lines(eval.Diagnostics(body)...))
		c.Check(t, "body.json", fixture.JSON(t, body.Value))
		c.Check(t, "positions", positions(body))
	})
}

// positions lists the position of each scalar, which for a string is that of its first byte.
func positions(root source.Node) string {
	var b strings.Builder

	for path, n := range root.Walk() {
		if _, isString := n.AsString(); isString {
			fmt.Fprintf(&b, "%s: %s\n", path, n.RangeOf(value.Span{End: 1}))
		} else if !n.Value.Kind().IsCollection() {
			fmt.Fprintf(&b, "%s: %s\n", path, n.Range)
		}
	}

	return b.String()
}

// FuzzEval looks for files on which the parser or the evaluator panics or hangs.
func FuzzEval(f *testing.F) {
	declarations := readDeclarations(f)
	for _, test := range slices.Concat(literalTests, operatorTests, accessTests, builtinTests, deferredTests) {
		f.Add(declarations + "var result = " + test.expr)
	}

	f.Add("var a = [a, b(1), c.d, loadTextContent('e'), fail('f')]\nfunc b(i int) int => b(i)")

	f.Fuzz(func(_ *testing.T, code string) {
		watchdog := time.AfterFunc(10*time.Second, func() { panic("timed out on: " + code) })
		defer watchdog.Stop()

		file := syntax.Parse(source.NewFile("main.bicep", code))
		evaluator := eval.New(file, eval.Config{})

		for _, decl := range file.Decls {
			switch decl := decl.(type) {
			case *syntax.Param:
				evaluator.ParamSchema(decl, nil)
			case *syntax.Var:
				fixture.Native(evaluator.Eval(decl.Value).Value)
			}
		}

		for _, instance := range evaluator.Instances() {
			fixture.Native(value.List{instance.Body().Value, instance.Condition})
		}
	})
}

func (fileSet) ParseYAML(file *source.File) ([]source.Node, diag.Diagnostics) {
	return yaml.Parse(file)
}

func TestOnInspect(t *testing.T) {
	config := eval.Config{OnInspect: func(eval.Inspection) error { return eval.ErrDeployTime }}

	for expr, want := range map[string]bool{
		"'a' == 1": true, "1 == 'a'": true, "{ a: 1 }['a']": true, "length('a')": true, "empty('a')": true,
		"trim('a')": true, "trim(' a')": false, "'a' == null": false, "null == 'a'": false, "length([])": false,
		"string('a')": false, "format('a')": false,
	} {
		if got := value.IsDeferred(evalResult(t, parse(t, "var result = "+expr), config).Value); got != want {
			t.Errorf("%s inspects a string: %t, want %t", expr, got, want)
		}
	}
}
