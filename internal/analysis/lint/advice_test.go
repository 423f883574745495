// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package lint_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/paramresolver"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/testing/fixture"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// guard matches the advice "x == null ? DEFAULT : x", and captures x and the default.
var guard = regexp.MustCompile(`(context(?:\.\w+)+) == null \? (\S+) : context(?:\.\w+)+`)

func TestAdvisedGuardsWork(t *testing.T) {
	cases := slices.Concat(fixture.Load(t, ruleFixtures),
		fixture.Load(t, "testdata/packs/advice-*.txtar"), fixture.Load(t, "testdata/packs/module-may-resolve-*.txtar"))
	pasted := map[string]bool{}

	for _, c := range cases {
		for _, d := range lintCase(t, c) {
			match := guard.FindStringSubmatch(d.Text())
			if match == nil {
				continue
			}

			pasted[d.Rule] = true
			fill := strings.NewReplacer("DEFAULT", `"mine"`).Replace

			var context value.Value = value.String("set")
			for _, key := range slices.Backward(strings.Split(match[1], ".")[1:]) {
				context = value.Map{key: context}
			}

			parameter := value.String("{{" + fill(match[0]) + "}}")
			set, _ := paramresolver.Resolver{Context: context}.Resolve(parameter)
			unset, _ := paramresolver.Resolver{Context: value.Map{}}.Resolve(parameter)

			if set != value.String("set") || !value.Equal(unset, fixture.Value(t, fill(match[2]))) {
				t.Errorf("%s: %s is %v with a value, and %v without", c.Path, match[0], set, unset)
			}
		}
	}

	for _, rule := range []string{"may-be-null", "null-on-delete", "recipe-fails"} {
		if !pasted[rule] {
			t.Errorf("no fixture has a guard from %s", rule)
		}
	}
}
