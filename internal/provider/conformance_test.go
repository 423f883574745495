// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package provider_test

import (
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/hashicorp/terraform-plugin-go/tfprotov6"
)

// A conformanceFile is a file of the cases that package paramresolver tests with, too.
type conformanceFile struct {
	Context any // the default for its cases
	Cases   []conformanceCase
}

// A conformanceCase has parameters and a context, and either the result or the expressions that fail.
type conformanceCase struct {
	Name       string
	Context    any
	Parameters any
	Resolved   any
	Errors     []struct{ Parameter, Expression string }

	// Full is the same case after its unknown values have become known, if it has any.
	Full *conformanceCase
}

func TestConformance(t *testing.T) {
	names, err := filepath.Glob("../paramresolver/testdata/conformance/*.json")
	if len(names) == 0 {
		t.Fatalf("no cases (error: %v)", err)
	}

	for _, name := range names {
		file := readConformanceFile(t, name)

		for _, c := range file.Cases {
			if c.Context == nil {
				c.Context = file.Context
			}

			t.Run(strings.TrimSuffix(filepath.Base(name), ".json")+"/"+c.Name, func(t *testing.T) {
				c.testFunction(t)

				if c.Full == nil {
					c.testDataSource(t)
				} else {
					c.Full.Parameters = c.Parameters
					c.Full.testFunction(t)
				}
			})
		}
	}
}

func readConformanceFile(t *testing.T, path string) conformanceFile {
	t.Helper()

	f, err := os.Open(path)
	noError(t, err)

	defer f.Close()

	decoder := json.NewDecoder(f)
	decoder.UseNumber()

	var file conformanceFile
	noError(t, decoder.Decode(&file))

	return file
}

func (c conformanceCase) testFunction(t *testing.T) {
	t.Helper()

	if len(c.Errors) == 0 {
		got, want := call(t, "resolve", c.Context, c.Parameters), c.Resolved
		if c.Full != nil {
			want = refine(want, got, c.Full.Resolved)
		}

		checkEqual(t, got, want)

		return
	}

	message := callError(t, "resolve", c.Context, c.Parameters).Text
	for _, want := range c.Errors {
		if !strings.Contains(message, want.Parameter) || !hasExcerpt(message, want.Expression) {
			t.Errorf("the error does not name %s and show %s:\n%s", want.Parameter, want.Expression, message)
		}
	}
}

func (c conformanceCase) testDataSource(t *testing.T) {
	t.Helper()

	state, diags := read(t, "paramresolver_parameters", object{"context": c.Context, "parameters": c.Parameters})
	if failed, wantFailure := state == nil, len(c.Errors) > 0; failed != wantFailure {
		t.Fatalf("read failed: %t, want %t\n%s", failed, wantFailure, formatDiagnostics(diags))
	}

	if len(c.Errors) == 0 {
		checkEqual(t, state["resolved"], c.Resolved)
	}

	for _, want := range c.Errors {
		reported := slices.ContainsFunc(diags, func(d *tfprotov6.Diagnostic) bool {
			return strings.Contains(d.Attribute.String(), `"`+want.Parameter+`"`) &&
				strings.Contains(d.Summary, want.Parameter) &&
				hasExcerpt(d.Detail, want.Expression)
		})
		if !reported {
			t.Errorf("no error on %s shows %s:\n%s", want.Parameter, want.Expression, formatDiagnostics(diags))
		}
	}
}

// hasExcerpt reports whether a message shows an expression, or a part of a long one. It ignores
// whitespace.
func hasExcerpt(message, expression string) bool {
	const minLength = 30

	squeeze := func(s string) string { return strings.Join(strings.Fields(s), "") }
	message = squeeze(message)
	body := squeeze(strings.TrimSuffix(strings.TrimPrefix(expression, "{{"), "}}"))
	length := min(len(body), minLength)

	for i := range len(body) - length + 1 {
		if strings.Contains(message, body[i:i+length]) {
			return true
		}
	}

	return false
}

// refine replaces each unknown value in want with its final value, unless it is also unknown in
// got. The provider may know a result early, as long as it is the right one.
func refine(want, got, final any) any {
	if isUnknown(want) {
		if isUnknown(got) {
			return got
		}

		return final
	}

	switch want := want.(type) {
	case object:
		for key := range want {
			want[key] = refine(want[key], lookup(got, key), lookup(final, key))
		}
	case tuple:
		for i := range want {
			want[i] = refine(want[i], index(got, i), index(final, i))
		}
	}

	return want
}

// index returns an element of a tuple, or nil.
func index(v any, i int) any {
	if elements, _ := v.(tuple); i < len(elements) {
		return elements[i]
	}

	return nil
}
