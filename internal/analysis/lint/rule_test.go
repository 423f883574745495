// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package lint_test

import (
	_ "embed"
	"maps"
	"path"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/lint"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/workspace"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/recipecontext"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/testing/fixture"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

func TestEveryRuleIsTriggeredByItsFixture(t *testing.T) {
	for _, rule := range lint.Rules() {
		t.Run(rule.ID, func(t *testing.T) {
			c := fixture.Load(t, "testdata/rules/"+rule.ID+".txtar")[0]

			findings := lintCase(t, c)
			if !slices.ContainsFunc(findings, func(d *diag.Diagnostic) bool { return d.Rule == rule.ID }) {
				t.Errorf("%s does not trigger the rule; findings:\n%s", c.Path, fixture.Lines(findings...))
			}
		})
	}
}

const ruleFixtures = "testdata/rules/*.txtar"

func TestFixedExamplesHaveNoFindings(t *testing.T) {
	fixture.Run(t, ruleFixtures, func(t *testing.T, c *fixture.Case) {
		maps.Copy(c.Inputs, c.Fixed)

		if findings := lintCase(t, c); len(findings) > 0 {
			t.Errorf("%s still has findings with its fixed/ files:\n%s", c.Path, fixture.Lines(findings...))
		}
	})
}

// The rule reference suggests a directive for findings in .bicep and .bicepparam files.
func TestDirectivesSuppressExamples(t *testing.T) {
	fixture.Run(t, ruleFixtures, func(t *testing.T, c *fixture.Case) {
		isInBicep := func(d *diag.Diagnostic) bool { return strings.HasPrefix(path.Ext(d.Range.File), ".bicep") }

		// Inserting from the end keeps the line numbers of the other findings valid.
		for _, d := range slices.Backward(lintCase(t, c)) {
			if isInBicep(d) {
				lines := strings.Split(c.Inputs[d.Range.File], "\n")
				lines = slices.Insert(lines, d.Range.Start.Line-1, "#disable-next-line "+d.Rule)
				c.Inputs[d.Range.File] = strings.Join(lines, "\n")
			}
		}

		if findings := lintCase(t, c); slices.ContainsFunc(findings, isInBicep) {
			t.Errorf("%s still has findings with directives:\n%s", c.Path, fixture.Lines(findings...))
		}
	})
}

// lintCase returns the findings about the inputs of a fixture.
func lintCase(t *testing.T, c *fixture.Case) diag.Diagnostics {
	t.Helper()

	report, err := lint.Check(load(t, c.Options, c.Inputs), optionsOf(c))
	if err != nil {
		t.Fatal(err)
	}

	return relevantTo(c, report.Findings)
}

func TestRulesAreWellFormed(t *testing.T) {
	claimedBy := map[error]string{}

	for _, rule := range lint.Rules() {
		if !strings.HasSuffix(rule.Doc, ".") {
			t.Errorf("%s: Doc = %q, want full sentences", rule.ID, rule.Doc)
		}

		if strings.Trim(rule.ID, "abcdefghijklmnopqrstuvwxyz-") != "" {
			t.Errorf("%s: an ID must have only letters and hyphens, or Bicep may reject its directive", rule.ID)
		}

		for _, id := range rule.Supersedes {
			if !slices.Contains(lint.RuleIDs(), id) {
				t.Errorf("%s supersedes the unknown rule %s", rule.ID, id)
			}
		}

		for _, cause := range rule.Causes {
			if other, ok := claimedBy[cause]; ok {
				t.Errorf("%s and %s both claim the cause %q", other, rule.ID, cause)
			}

			claimedBy[cause] = rule.ID
		}
	}
}

// A parameterTest lints one string parameter of a recipe for the type in testdata/stores.json.
type parameterTest struct {
	name string

	// parameter is the contents of a Bicep string, in which "$." abbreviates the path of the
	// properties. The Bicep parameters small, two and flag have no values.
	parameter string

	want []mark
}

// A mark is a finding, identified by the part of the parameter that it points to.
type mark struct {
	Rule   string
	Offset int
	Code   string
}

const (
	storesType = "Acme.Data/stores"
	properties = recipecontext.PropertiesPath + "."
)

//go:embed testdata/stores.json
var storesManifest string

// loadParameter returns a workspace whose only recipe has the parameter "p", and the offset in its
// Bicep file at which the contents of that string start.
func loadParameter(t failer, resourceType, parameter string) (ws *workspace.Workspace, offset int) {
	t.Helper()

	head := `param small string
param two string
param flag string
resource pack 'Radius.Core/recipePacks@2025-08-01-preview' = { name: 'pack', properties: { recipes: {
  '` + resourceType + `': { kind: 'bicep', source: 'registry.example.com/module:1', parameters: { p: $'''`

	pack := head + parameter + "''' } }\n} } }"

	return load(t, nil, map[string]string{"pack.bicep": pack, "stores.json": storesManifest}), len(head)
}

// lintParameter returns the findings about the parameter of [loadParameter].
func lintParameter(t failer, ws *workspace.Workspace) diag.Diagnostics {
	t.Helper()

	report, err := lint.Check(ws, lint.Options{})
	findings := report.Findings
	if err != nil {
		t.Fatal(err)
	}

	// One parameter leaves most properties unused.
	return slices.DeleteFunc(findings, func(d *diag.Diagnostic) bool { return d.Rule == "unused-property" })
}

// spanOf returns the part of a parameter at the given offset that a finding points to.
func spanOf(d *diag.Diagnostic, offset int) value.Span {
	return value.Span{Start: d.Range.Start.Byte, End: d.Range.End.Byte}.Shift(-offset)
}

func expand(s string) string { return strings.ReplaceAll(s, "$.", properties) }

func abbreviate(s string) string { return strings.ReplaceAll(s, properties, "$.") }

func testParameters(t *testing.T, tests []parameterTest) {
	t.Helper()

	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			parameter := expand(test.parameter)
			ws, offset := loadParameter(t, storesType, parameter)

			var got []mark
			for _, d := range lintParameter(t, ws) {
				span := spanOf(d, offset)
				got = append(got, mark{d.Rule, len(abbreviate(parameter[:span.Start])), abbreviate(span.Of(parameter))})
			}

			if diff := cmp.Diff(test.want, got); diff != "" {
				t.Errorf("findings in %s (-want +got):\n%s", test.parameter, diff)
			}
		})
	}
}
