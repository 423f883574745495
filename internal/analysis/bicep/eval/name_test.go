// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package eval_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/bicep/eval"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/testing/fixture"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// Without a cache, this chain of variables would take 3^40 steps.
func TestVariablesAreEvaluatedOnce(t *testing.T) {
	lines := []string{"var result = a40", "var a0 = 1"}
	for i := range 40 {
		lines = append(lines, fmt.Sprintf("var a%d = a%d + a%[2]d - a%[2]d", i+1, i))
	}

	checkValue(t, evalResult(t, parse(t, strings.Join(lines, "\n")), eval.Config{}), "1")
}

func TestResourceReferences(t *testing.T) {
	file := parse(t, "resource db 'A.B/c@1' = { name: 'd' }\nvar result = [db.name, db.id, db.properties.host]")

	resource := func(r *eval.Instance) value.Value {
		return value.Map{
			"id":         value.String(r.Address + r.Resource.Type.Version),
			"properties": eval.DeployTime("db.properties"),
		}
	}

	checkValue(t, evalResult(t, file, eval.Config{Resource: resource}), `["d", "db1", "${db.properties.host}"]`)
}

func TestParameters(t *testing.T) {
	tests := []struct{ name, declaration, input, want string }{
		{"type depends on the value", "@allowed([a])\nparam a string", `"b"`, `"b"`},
		{"value overrides the default", "param a int = 1", "2", "2"},
		{"null selects the default", "param a int = 1", "null", "1"},
		{"string converts to int", "param a int", `"2"`, "2"},
		{"string converts to bool", "param a bool", `"true"`, "true"},
		{"number converts to string", "param a string", "2", `"2"`},
	}

	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			file := parse(t, test.declaration+"\nvar result = a")
			config := eval.Config{Parameters: value.Map{"a": fixture.Value(t, test.input)}}

			checkValue(t, evalResult(t, file, config), test.want)
		})
	}
}
