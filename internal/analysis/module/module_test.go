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
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/testing/fixture"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// parse parses a module that must be valid.
func parse(t *testing.T, files ...*source.File) *module.Module {
	t.Helper()

	m, err := module.Parse(files)
	if err != nil {
		t.Fatal(err)
	}

	return m
}

func TestParse(t *testing.T) {
	fixture.Run(t, "testdata/*.txtar", func(t *testing.T, c *fixture.Case) {
		m := parse(t, c.Files()...)

		var b strings.Builder

		fmt.Fprintf(&b, "language: %s\ntakes context: %t\n", m.Language, m.TakesContext())
		fmt.Fprintf(&b, "outputs: %s\n", strings.Join(m.OutputNames(), ", "))

		for _, name := range m.InputNames() {
			fmt.Fprintf(&b, "%s: %s\n", name, describe(m.Input(name)))
		}

		c.Check(t, "interface", b.String())
	})
}

// describe returns the constraints of an input, as its violations state them.
func describe(input *module.Input) string {
	var constraints []string

	for _, probe := range []value.Value{value.Map{}, value.List{}, value.Float(0.5), value.Int(99), value.String("?")} {
		violations := input.Validate(probe)
		if len(violations) == 0 || violations[0].Path != nil {
			continue
		}

		constraint := strings.TrimSuffix(violations[0].Expected, ", not "+diag.KindName(probe.Kind()))
		if !slices.Contains(constraints, constraint) {
			constraints = append(constraints, constraint)
		}
	}

	if len(constraints) == 0 {
		constraints = []string{"Anything"}
	}

	if input.Required {
		constraints = append(constraints, "Required")
	}

	return strings.Join(constraints, ". ") + "."
}

func TestParseErrors(t *testing.T) {
	const notModule = "The module has neither inputs nor outputs. Pass its main.bicep, or all of its *.tf files."

	tests := []struct{ contents, want string }{
		{"param a string\nparam b string = [", `f:2:18: This "[" is never closed.`},
		{"locals {\n  a = [\n}", "f:3:1: Expected the start of an expression, but found an invalid expression token."},
		{"# Inputs\nvariable \"a\" {\n  default = 1 2\n}", "f:3:15: An argument definition must end with a newline."},
		{
			"{\n  \"a\": 1,\n}",
			"f:3:1: This is not valid JSON: invalid character '}' looking for beginning of object key string.",
		},
		{`{"$schema": "https://aka.ms/bicep-registry-module-version-file-schema#", "version": "0.1"}`, notModule},
		{"# variable \"a\" {}", notModule},
	}

	for _, test := range tests {
		_, err := module.Parse([]*source.File{source.NewFile("f", test.contents)})
		if err == nil || err.Error() != test.want {
			t.Errorf("Parse(%q) returns the error %v, want %s", test.contents, err, test.want)
		}
	}
}

func TestExtensionDecidesLanguage(t *testing.T) {
	// This is valid in both languages.
	if m := parse(t, source.NewFile("main.bicep", "param settings {}")); m.Input("settings") == nil {
		t.Errorf("got the inputs %q, want settings", m.InputNames())
	}
}

func TestInputPrefersExactName(t *testing.T) {
	m := parse(t, source.NewFile("main.bicep", "param sku string\nparam Sku int"))

	for parameter, want := range map[string]string{"sku": "sku", "Sku": "Sku", "SKU": "Sku"} {
		if m.Input(parameter) != m.Inputs[want] {
			t.Errorf("Input(%q) is not the input %q", parameter, want)
		}
	}
}

func TestParameterNames(t *testing.T) {
	type result struct{ IgnoresCase, AcceptsVersion, TakesContext bool }

	for code, want := range map[string]result{
		bicepModule:     {IgnoresCase: true},
		terraformModule: {AcceptsVersion: true, TakesContext: true},
	} {
		m := parse(t, source.NewFile("", code))

		got := result{m.Accepts("Name"), m.Accepts("version"), m.TakesContext()}
		if got != want {
			t.Errorf("%s: got %+v, want %+v", m.Language, got, want)
		}
	}
}

func TestMatchSource(t *testing.T) {
	tests := []struct {
		source, address string
		want            bool
	}{
		{"ghcr.io/acme/redis:1.0", "ghcr.io/acme/redis:1.0", true},
		{"ghcr.io/acme/redis:1.0", "ghcr.io/acme/redis", true},
		{"ghcr.io/acme/redis", "ghcr.io/acme/redis", true},
		{"https://ghcr.io/acme/redis:1.0", "ghcr.io/acme/redis", true},
		{"ghcr.io/acme/redis:1.0", "https://ghcr.io/acme/redis", true},
		{"ghcr.io/acme/redis@sha256:0123", "ghcr.io/acme/redis", true},
		{"ghcr.io/acme/redis:1.0@sha256:0123", "ghcr.io/acme/redis:1.0", true},
		{"ghcr.io/acme/redis-enterprise:1.0", "ghcr.io/acme/redis", false},
		{"ghcr.io/acme/redis/cluster:1.0", "ghcr.io/acme/redis", false},
		{"ghcr.io/acme/redis:1.0.2", "ghcr.io/acme/redis:1.0", false},
		{"ghcr.io/acme/redis:1.0", "ghcr.io/acme/redis:1.1", false},
		{"ghcr.io/acme/redis", "ghcr.io/acme/redis:1.0", false},
		{"localhost:5000/redis:1", "localhost:5000/redis", true},
		{"localhost:5000/redis:1", "localhost", false},
		{"acme/redis/aws:1.2.3", "acme/redis/aws", true},
		{"acme/redis/aws//modules/cluster:1.2.3", "acme/redis/aws", false},
		{"git::https://example.com/redis?ref=v1", "git::https://example.com/redis", true},
		{"git::https://example.com/redis?depth=1&ref=release/1.0", "git::https://example.com/redis", true},
		{"git::https://example.com/redis//cluster?ref=v1", "git::https://example.com/redis", false},
		{"git@example.com:acme/redis.git?ref=v1", "git@example.com:acme/redis.git", true},
	}

	for _, test := range tests {
		if got := module.MatchSource(test.address, test.source); got != test.want {
			t.Errorf("MatchSource(%q, %q) = %t, want %t", test.address, test.source, got, test.want)
		}
	}
}
