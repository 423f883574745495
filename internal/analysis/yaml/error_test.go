// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package yaml_test

import (
	"strings"
	"testing"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/yaml"
)

func TestParseNamesCause(t *testing.T) {
	tests := map[string]struct{ contents, want string }{
		"colon":      {"a: one of: b\n", "contains a colon"},
		"tab":        {"a:\n\tb: 1\n", "tabs"},
		"outdented":  {"a:\n  b: 1\n c: 2\n", "matches no key"},
		"indented":   {"a: b\n  c: d\n", "Line 2 is indented further"},
		"after list": {"a: [b]\n  c: d\n", "already has a value"},
		"no anchor":  {"a: !x *b\n", `has no anchor "&b"`},
		"bad tag":    {"a: !!bool x\n", "not a valid YAML value"},
		"duplicate":  {"a: [b]\na: c\n", "not valid YAML"},
		"aligned":    {"a:\n  b: 1\na: 2\n", "not valid YAML"},
		"nested":     {"a:\n  b: 'c\n", "not valid YAML"},
		"in item":    {"- a:\n    b: 1\n  c: 1\n  c: 2\n", "not valid YAML"},
		"no colon":   {"a:\n  b\n  c: d\n", "not valid YAML"},
		"stray":      {"], a", "not valid YAML"},
		"open quote": {"a: 'b\n  c: d", "not valid YAML"},
		"no value":   {"a: ]\n", "not valid YAML"},
		"brackets":   {strings.Repeat("[", 5000), "nested too deeply"},
		"dashes":     {strings.Repeat("- ", 5000), "nested too deeply"},
		"aliases":    {"- &a x\n" + strings.Repeat("- &a [*a, *a]\n", 80), "too many values"},
	}

	for name, test := range tests {
		_, diags := yaml.Parse(source.NewFile(name, test.contents))
		if len(diags) != 1 || !strings.Contains(diags[0].Message, test.want) {
			t.Errorf("%s: diagnostics = %v, want one with %q", name, diags, test.want)
		}
	}
}

func TestParseAcceptsLargeFile(t *testing.T) {
	contents := "- &a { type: string, enum: [S, M, L] }\n" + strings.Repeat("- size: *a\n", 20000)

	documents, diags := yaml.Parse(source.NewFile("", contents))
	if len(diags) > 0 || len(documents[0].Items()) != 20001 {
		t.Errorf("diagnostics = %v, want 20001 items", diags)
	}
}

// The library decodes tagged scalars into types that value.From must know.
func TestParseTaggedScalars(t *testing.T) {
	for _, tag := range []string{"", "!x", "!!binary", "!!timestamp", "!!int", "!!float", "!!bool", "!!null", "!!set"} {
		for _, scalar := range []string{"", "a", "YQ==", "2026-01-01", "-1", "1", ".inf", ".nan", "<<"} {
			documents, diags := yaml.Parse(source.NewFile("", "a: "+tag+" "+scalar))
			if len(diags) == 0 && !documents[0].Get("a").Exists() {
				t.Errorf("%s %s has neither a value nor an error", tag, scalar)
			}
		}
	}
}
