// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package module_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/module"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/testing/fixture"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

const bicepModule = `param Context object
param name string
param count int
param isPublic bool
param zones array
param sku 'B1' | 'B2' | 'B10' | 'S1' | 'S2' | 'S3' | 'P1' | 'P2' | 'P3' | 'X1' | 'X2' | 'X3' | 'Y'`

const terraformModule = `variable "context" {}
variable "name" { type = string }
variable "count" { type = number }
variable "isPublic" { type = bool }
variable "zones" { type = set(string) }`

func TestInputValidate(t *testing.T) {
	const undeclared = "undeclared"

	bicep := parse(t, source.NewFile("", bicepModule))
	terraform := parse(t, source.NewFile("", terraformModule))
	deferredNumber, deferredString := &value.Deferred{Type: value.KindNumber}, &value.Deferred{Type: value.KindString}

	tests := []struct {
		name             string
		v                value.Value
		bicep, terraform string // what each module expects instead of v
	}{
		{"Name", value.String("a"), "", undeclared},
		{"name", value.Int(1), "a string, not a number", ""},
		{"name", value.Bool(true), "a string, not a bool", ""},
		{"name", value.List{}, "a string, not a list", "a string, not a list"},
		{"name", value.Null{}, "", ""},
		{"name", deferredNumber, "a string, not a number", ""},
		{"name", value.UnknownOf(value.KindAny), "", ""},
		{"count", value.String("32"), "an integer, not a string", ""},
		{"count", value.String("abc"), "an integer, not a string", "a number, not a string"},
		{"count", value.String(""), "an integer, not a string", "a number, not a string"},
		{"count", value.Float(1.5), "an integer", ""},
		{"count", value.Bool(true), "an integer, not a bool", "a number, not a bool"},
		{"count", deferredNumber, "", ""},
		{"count", deferredString, "an integer, not a string", ""},
		{"count", &value.Deferred{Source: "${subnet.size}"}, "", ""},
		{"isPublic", value.String("true"), "true or false, not a string", ""},
		{"isPublic", value.String("yes"), "true or false, not a string", "true or false, not a string"},
		{"isPublic", value.Int(1), "true or false, not a number", "true or false, not a number"},
		{"zones", value.List{value.Int(1)}, "", ""},
		{"zones", value.String("1"), "a list, not a string", "a list, not a string"},
		{"zones", value.Map{}, "a list, not an object", "a list, not an object"},
		{"zones", deferredString, "a list, not a string", "a list, not a string"},
		{"sku", deferredString, "", undeclared},
		{"sku", value.String("B3"), `"B1", "B2", "S3" or one of 10 others`, undeclared},
	}

	for _, test := range tests {
		for m, want := range map[*module.Module]string{bicep: test.bicep, terraform: test.terraform} {
			got := ""
			if input := m.Input(test.name); input == nil {
				got = undeclared
			} else if violations := input.Validate(test.v); len(violations) > 0 {
				got = violations[0].Expected
			}

			if got != want {
				t.Errorf("%s: %s = %v: got %q, want %q", m.Language, test.name, test.v, got, want)
			}
		}
	}
}

// TestValidateValues validates each line of the file "values": an input, and its value in JSON.
func TestValidateValues(t *testing.T) {
	fixture.Run(t, "testdata/values/*.txtar", func(t *testing.T, c *fixture.Case) {
		isValues := func(file *source.File) bool { return file.Name == "values" }

		files := c.Files()
		values := files[slices.IndexFunc(files, isValues)]
		m := parse(t, slices.DeleteFunc(files, isValues)...)

		var b strings.Builder

		for line := range strings.Lines(values.Text) {
			b.WriteString(line)

			name, code, _ := strings.Cut(line, " ")
			for _, violation := range m.Input(name).Validate(fixture.Value(t, code)) {
				fmt.Fprintf(&b, "  %s\n", violation.Describe(value.PathOf(name).Join(violation.Path).String()))
			}
		}

		c.Check(t, "violations", b.String())
	})
}
