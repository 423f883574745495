// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package lint_test

import (
	"io/fs"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/lint"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/module"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/render"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/workspace"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/testing/fixture"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

const allFixtures = "testdata/*/*.txtar"

// A failer is a *testing.T or a *rapid.T.
type failer interface {
	Helper()
	Fatal(args ...any)
}

// load loads the given inputs with the options of a fixture. Its option "modules" maps the source
// of a recipe to the name of an input.
func load(t failer, options value.Map, inputs map[string]string) *workspace.Workspace {
	t.Helper()

	modules := map[string]*module.Module{}

	for address, file := range value.MapOf(options["modules"]) {
		name := value.Format(file)

		m, err := module.Parse([]*source.File{source.NewFile(name, inputs[name])})
		if err != nil {
			t.Fatal(err)
		}

		modules[address] = m
	}

	ws, err := workspace.Load(fixture.Files(inputs), workspace.Options{
		Parameters: value.MapOf(options["parameters"]),
		OmitSecure: true,
		Modules:    modules,
		Open:       func(string) (*source.File, error) { return nil, fs.ErrNotExist },
	})
	if err != nil {
		t.Fatal(err)
	}

	return ws
}

func optionsOf(c *fixture.Case) lint.Options {
	return lint.Options{Environments: []string{c.Option("environment")}}
}

// relevantTo limits the findings about the example of a rule to that rule, so that adding a rule
// changes no other example.
func relevantTo(c *fixture.Case, findings diag.Diagnostics) diag.Diagnostics {
	id, isExample := strings.CutPrefix(strings.TrimSuffix(filepath.ToSlash(c.Path), ".txtar"), "testdata/rules/")
	return slices.DeleteFunc(findings, func(d *diag.Diagnostic) bool { return isExample && d.Rule != id })
}

func TestFixtures(t *testing.T) {
	fixture.Run(t, allFixtures, func(t *testing.T, c *fixture.Case) {
		report, err := lint.Check(load(t, c.Options, c.Inputs), optionsOf(c))
		findings := relevantTo(c, report.Findings)

		c.Check(t, "findings", fixture.Lines(findings...))
		c.Check(t, "error", fixture.Lines(err))

		for _, d := range findings {
			if !d.Range.IsValid() {
				t.Errorf("finding has no position: %s", d)
			}
		}
	})
}

// Whenever rendering fails for a mistake in the files, there is an error among the findings.
func TestMistakesOfRenderingAreReported(t *testing.T) {
	fixture.Run(t, "../render/testdata/applications/*.txtar", func(t *testing.T, c *fixture.Case) {
		ws := load(t, c.Options, c.Inputs)
		report, _ := lint.Check(ws, optionsOf(c))
		findings := report.Findings

		for _, mistake := range lint.Render(ws, render.Options{Environment: c.Option("environment")}).Errors {
			// The root cause of a failing recipe is reported in the pack instead.
			reported := slices.ContainsFunc(findings.Errors(), func(d *diag.Diagnostic) bool {
				return d.Range == mistake.Range || d.Path != nil && d.Path.String() == mistake.Path.String()
			})

			if !reported {
				t.Errorf("not reported: %s", mistake)
			}
		}
	})
}

// FuzzRun checks that no Bicep file and manifest cause a panic or a finding without a position.
func FuzzRun(f *testing.F) {
	for _, c := range fixture.Load(f, allFixtures) {
		f.Add(c.Inputs["pack.bicep"]+c.Inputs["app.bicep"], c.Inputs["types.yaml"])
	}

	f.Fuzz(func(t *testing.T, bicep, manifest string) {
		files := fixture.Files(map[string]string{"main.bicep": bicep, "types.yaml": manifest})

		ws, err := workspace.Load(files, workspace.Options{})
		if err != nil {
			return
		}

		report, err := lint.Check(ws, lint.Options{})
		findings := report.Findings
		if err != nil && err.Cause != nil {
			t.Errorf("no rule claims: %s", err)
		}

		for _, d := range findings {
			if !d.Range.IsValid() {
				t.Errorf("finding has no position: %s", d)
			}
		}
	})
}
