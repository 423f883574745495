// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package eval_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/bicep/eval"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/testing/fixture"
)

func TestInstances(t *testing.T) {
	const module = "param n int\nparam on bool = true\nresource r 'T' = if (on) { name: n }\n" +
		"output o int = n + 1\noutput k int = 1"

	tests := []struct{ code, want string }{
		{"resource r 'T' = [for (a, i) in [5, 6]: if (i > 0) { name: a }]", "r[0]=5 if false; r[1]=6"},
		{"resource r 'T' = [for a in p: { name: a }]", "r[*]=${a} if true"},
		{"resource r 'T' = if (p) { name: 1 }\nresource s 'T' = { name: r.?name }", "r=1 if ${p}; s=${r.?name}"},
		{"resource r 'T' = { name: 1 }\nresource s 'T' = { name: r.?name }", "r=1; s=1"},
		{"module m 'm.bicep' = { params: { n: 1 } }\nresource s 'T' = { name: m.outputs.o }", "m; m.r=1; s=2"},
		{"module m 'm.bicep' = if (p) { params: { on: p } }", "m if ${p}; m.r=${n} if ${p} && ${on}"},
		{"module m 'm.bicep' = if (false) {}", "m if false"},
		{
			"module m 'm.bicep' = if (p) {}\nresource s 'T' = { name: m.outputs.k }",
			"m if ${p}; m.r=${n} if ${p}; s=${m.outputs.k}",
		},
		{"resource r 'T' = [for a in p: {}]\nresource s 'T' = { name: length(r) }", "r[*] if true; s=${length(r)}"},
		{"module m 'br:m.bicep' = {}", "m"},
		{"module m 'm.bicep' = if (true) {}\nresource s 'T' = { name: m.outputs.k }", "m; m.r=${n}; s=1"},
		{"module m 'main.bicep' = {}", "m fails at 'main.bicep'"},
		{"module m 'absent.bicep' = {}", "m fails at 'absent.bicep'"},
		{"resource r 'T' = 1", "r fails at 1"},
	}

	for _, test := range tests {
		files := newFileSet(map[string]string{"main.bicep": "param p any\n" + test.code, "m.bicep": module})

		var got []string
		for _, instance := range eval.New(files["main.bicep"], eval.Config{Files: files}).Instances() {
			text := instance.Address
			if name := instance.Body().Get("name"); name.Exists() {
				text += fmt.Sprint("=", fixture.Native(name.Value))
			}

			if err := instance.Err(); err != nil {
				text += " fails at " + err.Excerpt.Span.Of(err.Excerpt.Text)
			} else if !instance.IsCertain() {
				text += fmt.Sprint(" if ", fixture.Native(instance.Condition))
			}

			got = append(got, text)
		}

		if strings.Join(got, "; ") != test.want {
			t.Errorf("%s: instances = %q, want %q", test.code, got, test.want)
		}
	}
}
