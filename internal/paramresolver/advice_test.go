// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package paramresolver_test

import (
	"runtime"
	"strings"
	"testing"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/paramresolver"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/testing/fixture"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// warningsAbout resolves input, in which X stands for a property with the value x, and LATER for one
// that is unknown. It fails the test on an error, or on more than one warning.
func warningsAbout(t *testing.T, input string, x value.Value) diag.Diagnostics {
	t.Helper()

	properties := value.Map{"x": x, "later": value.UnknownOf(value.KindAny)}
	resolver := paramresolver.Resolver{Context: value.Map{"resource": value.Map{"properties": properties}}}
	paths := strings.NewReplacer("X", "context.resource.properties.x", "LATER", "context.resource.properties.later")

	_, diags := resolver.Resolve(value.String(paths.Replace(input)))
	if diags.HasErrors() || len(diags) > 1 {
		t.Fatalf("%s: %v", input, diags)
	}

	return diags
}

func TestFalseStringAsCondition(t *testing.T) {
	warns := map[string]bool{
		"X ? 1 : 2": true, "!X": true, "X && 1": true, "0 || X": true, "X ? LATER : 1": true,
		"(X == null ? false : X) ? 1 : 2": true, "(true ? X : 1) ? X : 2": true,
		"X": false, "X == true": false, `X == "no"`: false, "X != null ? X : 1": false,
		"1 || X": false, "LATER || X": false,
	}

	for _, word := range []value.String{"false", "FALSE", "False", "no", "NO", "off", "oFF", "0"} {
		warns["X ? X : 1"] = word == "false"

		for expression, want := range warns {
			if diags := warningsAbout(t, "{{"+expression+"}}", word); (len(diags) == 1) != want {
				t.Errorf("%s with %q: got %v, want a warning: %t", expression, word, diags, want)
			}
		}
	}

	for _, x := range []string{`"true"`, `"none"`, `"00"`, `"n"`, `""`, `0`, `false`} {
		if diags := warningsAbout(t, "{{X ? 1 : 2}}", fixture.Value(t, x)); len(diags) > 0 {
			t.Errorf("%s as a condition: got %v, want no warning", x, diags)
		}
	}
}

// Each read of a string such as "no" searches the expression, so the cost is quadratic. Allocated
// bytes measure it, because they do not depend on the speed of the machine.
func TestCostOfLongConditionIsNotCubic(t *testing.T) {
	resolver := paramresolver.Resolver{Context: fixture.Value(t, `{"resource": {"properties": {"x": "no"}}}`)}

	allocated := func(operands int) uint64 {
		input := value.String("{{" + strings.Repeat("context.resource.properties.x&&", operands) + "true}}")

		var before, after runtime.MemStats

		runtime.ReadMemStats(&before)
		_, diags := resolver.Resolve(input)
		runtime.ReadMemStats(&after)

		if diags.HasErrors() || len(diags) != operands {
			t.Fatalf("got %v, want a warning for each of %d operands", diags, operands)
		}

		return after.TotalAlloc - before.TotalAlloc
	}

	// Four times the length costs 16 times as much if the cost is quadratic, and 64 times if it is cubic.
	if growth := allocated(128) / allocated(32); growth >= 32 {
		t.Errorf("four times as many operands allocate %d times as much, want less than 32 times", growth)
	}
}

func TestValueWithoutQuotes(t *testing.T) {
	tests := []struct {
		x, expression string
		warns         bool
	}{
		{`8`, `X == "8.0"`, true},
		{`8`, `"8.0" != X`, true},
		{`8`, `X == "8.0" && LATER`, true},
		{`123456789012`, `X == "123456789012"`, true},
		{`12345678901`, `X == "012345678901"`, true},
		{`true`, `X == "on"`, true},
		{`false`, `X == "NO"`, true},

		{`5.7`, `X == "8.0"`, false},
		{`5432`, `X == "5432"`, false},
		{`1000`, `X == "1_000"`, false}, // only old CLIs decode it as a number
		{`8`, `X == 8.0`, false},
		{`1`, `X == "on"`, false},
		{`"8"`, `X == "8.0"`, false},
		{`false`, `X == "daily"`, false},
		{`false`, `X == "on"`, false},
		{`true`, `X == "true"`, false},
		{`null`, `X == "on"`, false},
		{`{"$unknown": "number"}`, `X == "8.0"`, false},
		{`{"$unknown": "bool"}`, `X == "on"`, false},

		// The comparison is not reached, or may not be.
		{`true`, `X == true || X == "on"`, false},
		{`8`, `X ? 1 : X == "8.0"`, false},
		{`8`, `LATER && X == "8.0"`, false},

		// The string is compared with another path.
		{`8`, `X && LATER == "8.0"`, false},
		{`8`, `X && "8.0" == LATER`, false},
	}

	for _, test := range tests {
		diags := warningsAbout(t, "{{"+test.expression+"}}", fixture.Value(t, test.x))
		if (len(diags) == 1) != test.warns {
			t.Errorf("%s with %s: got %v, want a warning: %t", test.expression, test.x, diags, test.warns)
		}
	}
}

func TestMangledResultDoesNotWaitForUnknownValues(t *testing.T) {
	tests := []struct {
		x     value.Value
		warns bool
	}{
		{value.Int(1048576), true},
		{value.List{value.UnknownOf(value.KindString)}, true},
		{value.UnknownOf(value.KindArray), true},
		{value.Int(5432), false},
		{value.UnknownOf(value.KindNumber), false},
		{value.UnknownOf(value.KindAny), false},
	}

	for _, test := range tests {
		for _, input := range []string{"--max={{X}}", "{{LATER}}?max={{X}}", "{{X}}@{{LATER}}"} {
			if diags := warningsAbout(t, input, test.x); (len(diags) == 1) != test.warns {
				t.Errorf("%s with %v: got %v, want a warning: %t", input, test.x, diags, test.warns)
			}
		}
	}
}
