// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package eval_test

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/bicep/eval"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// chain returns a declaration of v0, followed by count more. In next, NEW stands for the declared
// name and OLD for the previous one. In result, OLD stands for the last.
func chain(first, next string, count int, result string) string {
	lines := []string{"param p string", first}

	for i, line := range append(slices.Repeat([]string{next}, count), "var result = "+result) {
		names := strings.NewReplacer("OLD", fmt.Sprint("v", i), "NEW", fmt.Sprint("v", i+1))
		lines = append(lines, names.Replace(line))
	}

	return strings.Join(lines, "\n")
}

func TestBudgetStopsHostileFiles(t *testing.T) {
	tests := map[string]string{
		"string":     chain("var v0 = 'ab'", "var NEW = '${OLD}${OLD}'", 40, "OLD"),
		"literals":   chain("var v0 = p == 'a' ? 'b' : 'c'", "var NEW = '${OLD}${OLD}'", 40, "OLD"),
		"array":      chain("var v0 = 1", "var NEW = [OLD, OLD]", 40, "OLD"),
		"comparison": chain("var v0 = 1", "var NEW = [OLD, OLD]", 40, "OLD == OLD"),
		"spread":     chain("var v0 = [1]", "var NEW = [...OLD, ...OLD]", 40, "OLD"),
		"replace":    chain("var v0 = 'aa'", "var NEW = replace(OLD, 'a', OLD)", 40, "OLD"),
		"function":   chain("func v0() int => 1", "func NEW() int => OLD() + OLD()", 40, "OLD()"),
		"variables":  chain("var v0 = 1", "var NEW = OLD", 11_000, "OLD"),
		"loops":      "var result = map(range(0, 9999), a => map(range(0, 9999), b => range(0, 9999)))",
		"nesting":    "var result = reduce(range(0, 9999), [], (a, b) => [a])",
	}

	for name, code := range tests {
		t.Run(name, func(t *testing.T) {
			d := eval.Diagnostic(evalResult(t, parse(t, code), eval.Config{}).Value)
			if d == nil || !errors.Is(d, source.ErrTooComplex) {
				t.Errorf("diagnostic = %v, want one with the cause %q", d, source.ErrTooComplex)
			}
		})
	}
}

func TestBudgetAllowsHonestFiles(t *testing.T) {
	tests := map[string]string{
		"variables":  chain("var v0 = 0", "var NEW = OLD + 1", 4000, "OLD"),
		"loop":       "var result = length(map(range(0, 4000), i => union({ name: 'a${i}' }, { tags: { a: i } })))",
		"large file": "var result = length([" + strings.Repeat("range(0, 50) // adds to the budget\n", 4000) + "])",
	}

	for name, code := range tests {
		t.Run(name, func(t *testing.T) { checkValue(t, evalResult(t, parse(t, code), eval.Config{}), "4000") })
	}
}

func TestReasonsDoNotDouble(t *testing.T) {
	file := parse(t, chain("var v0 = p", "var NEW = toLower('${OLD}${OLD}')", 60, "OLD"))

	reason := value.FirstReason(evalResult(t, file, eval.Config{}).Value)
	if want := "parameter p is not set\nopaque value"; reason.Error() != want {
		t.Errorf("reason = %q, want %q", reason, want)
	}
}
