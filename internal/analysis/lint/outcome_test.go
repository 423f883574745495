// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package lint_test

import (
	"cmp"
	"errors"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/lint"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/render"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/workspace"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/testing/fixture"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// damage changes one token or one line of a file.
func damage(t *rapid.T, contents string) string {
	piece := rapid.SampledFrom([]string{`\w+`, `[^\w\s]`, `'[^'\n]*'`, `.+\n`}).Draw(t, "piece")
	span := rapid.SampledFrom(regexp.MustCompile(piece).FindAllStringIndex(contents, -1)).Draw(t, "span")
	original := contents[span[0]:span[1]]

	replacements := []string{"", original + original, original + "x", original[1:], `"`, "1", "null", "[]", "typo"}

	return contents[:span[0]] + rapid.SampledFrom(replacements).Draw(t, "replacement") + contents[span[1]:]
}

// drawDamaged returns the files of one deployment, which uses all of them, damaged n times.
func drawDamaged(t *rapid.T, c *fixture.Case, n int) map[string]string {
	inputs := maps.Clone(c.Inputs)

	for range n {
		name := rapid.SampledFrom(slices.Sorted(maps.Keys(inputs))).Draw(t, "file")
		if strings.Count(inputs[name], "'") > 2 {
			inputs[name] = damage(t, inputs[name])
		}
	}

	return inputs
}

func TestRenderFailsWheneverCheckDoes(t *testing.T) {
	c := fixture.Load(t, "testdata/deployment.txtar")[0]
	if preview := lint.Render(load(t, nil, c.Inputs), render.Options{}); len(preview.Calls) != 2 {
		t.Fatalf("the undamaged files do not render:\n%s", fixture.Lines(preview.Failures()...))
	}

	rapid.Check(t, func(t *rapid.T) {
		ws := load(t, nil, drawDamaged(t, c, 1))
		environment := rapid.SampledFrom([]string{"", "dev"}).Draw(t, "environment")

		report, _ := lint.Check(ws, lint.Options{Environments: []string{environment}})
		preview := lint.Render(ws, render.Options{Environment: environment, Display: true})

		// A pack whose name is damaged is no longer part of the deployment, and the result says so.
		lacksRecipe := slices.ContainsFunc(preview.Omissions, func(o render.Omission) bool {
			return o.Kind == render.NoRecipe
		})
		isAboutName := func(d *diag.Diagnostic) bool { return errors.Is(d, workspace.ErrInvalidCoreResource) }
		isUnusedPack := lacksRecipe && slices.ContainsFunc(report.Findings, isAboutName)

		if report.Findings.HasErrors() && preview.Calls != nil && !isUnusedPack {
			t.Fatalf("render succeeds despite:\n%s", fixture.Lines(report.Findings...))
		}

		if len(preview.Errors) > 0 && !report.Findings.HasErrors() {
			t.Fatalf("check succeeds despite:\n%s", fixture.Lines(preview.Errors...))
		}
	})
}

// The application uses the only recipe, whether the environment lists its pack or borrows it. check
// and render must then report the same errors, and only for what the environment does not replace.
func TestCheckAndRenderJudgeTheSameRecipes(t *testing.T) {
	const application = `param environment string
resource db 'Acme.Data/caches@2026-01-01' = { name: 'db', properties: { environment: environment } }`

	isValid := map[string]bool{
		"'abc'": true, "'abc{{context.resource.name}}'": true,
		"''": false, "{}": false, `'{{context.resource.properties.sise == "S" ? "abc" : "def"}}'`: false,
	}
	values := slices.Sorted(maps.Keys(isValid))

	for _, inPack := range values {
		for _, override := range append(values, "") {
			for _, packs := range []string{"recipePacks: [pack.id]", "simulated: false"} {
				if override != "" {
					packs += ", recipeParameters: { 'Acme.Data/caches': { a: " + override + " } }"
				}

				platform := packWith(bicepRecipe+"parameters: { a: "+inPack+" }") + environmentWith("prod", packs)
				ws := load(t, value.Map{"modules": value.Map{"a.io/m": value.String("m.bicep")}}, map[string]string{
					"platform.bicep": platform, "app.bicep": application, "types.yaml": cachesManifest,
					"m.bicep": "@minLength(3)\nparam a string",
				})

				for _, environment := range []string{"", "prod"} {
					report, _ := lint.Check(ws, lint.Options{Environments: []string{environment}})
					checked := fixture.Lines(report.Findings.Errors()...)
					rendered := fixture.Lines(lint.Render(ws, render.Options{Environment: environment}).Failures()...)

					if checked != rendered || (checked == "") != isValid[cmp.Or(override, inPack)] {
						t.Errorf("%s\nin %q: check reports %q, and render %q", platform, environment, checked, rendered)
					}
				}
			}
		}
	}
}

func TestSuppressionHidesNoOtherFinding(t *testing.T) {
	c := fixture.Load(t, "testdata/deployment.txtar")[0]

	rapid.Check(t, func(t *rapid.T) {
		inputs := drawDamaged(t, c, rapid.IntRange(2, 6).Draw(t, "damages"))

		before, _ := lint.Check(load(t, nil, inputs), lint.Options{})
		if len(before.Findings) == 0 {
			return
		}

		var options lint.Options

		chosen := rapid.SampledFrom(before.Findings).Draw(t, "finding")
		if path.Ext(chosen.Range.File) == ".bicep" && chosen.Rule != "syntax" && rapid.Bool().Draw(t, "directive") {
			lines := strings.Split(inputs[chosen.Range.File], "\n")
			lines = slices.Insert(lines, chosen.Range.Start.Line-1, "#disable-next-line "+chosen.Rule)
			inputs[chosen.Range.File] = strings.Join(lines, "\n")
		} else {
			options.Ignore = []string{chosen.Rule}
		}

		after, _ := lint.Check(load(t, nil, inputs), options)

		for _, d := range before.Findings {
			remains := slices.ContainsFunc(after.Findings, func(other *diag.Diagnostic) bool {
				return other.Rule == d.Rule && other.Range.File == d.Range.File &&
					other.Range.Start.Column == d.Range.Start.Column
			})

			if d == chosen && remains && options.Ignore != nil || d.Rule != chosen.Rule && !remains {
				t.Fatalf("suppressing %s\nchanges\n%s\nto\n%s",
					chosen, fixture.Lines(before.Findings...), fixture.Lines(after.Findings...))
			}
		}
	})
}

// TestOutcomes checks the table in the package comment.
func TestOutcomes(t *testing.T) {
	const (
		brokenPack        = "resource other 'Radius.Core/recipePacks@2025-08-01-preview' = { name: \"other\" }"
		brokenEnvironment = "resource prod 'Radius.Core/environments@2025-08-01-preview' = { name: \"prod\" }"
		unusedRecipe      = "recipes: {\n'Acme.Data/queues': { kind: 'helm', source: 'acme/queue/aws' }"
	)

	tests := []struct {
		name, file, old, new string
		environment, ignore  string

		check, render string // the rules of the errors
		recipesFails  bool
	}{
		{
			name: "typo in a used recipe", file: "pack.bicep", old: ".size ==", new: ".sise ==",
			check: "no-such-property", render: "no-such-property",
		},
		{name: "suppressed typo", file: "pack.bicep", old: ".size ==", new: ".sise ==", ignore: "no-such-property"},
		{
			name: "error in another recipe", file: "pack.bicep", old: "recipes: {", new: unusedRecipe,
			check: "recipe-field",
		},
		{
			name: "undeclared name", file: "pack.bicep", old: "zone: zone", new: "zone: zon",
			check: "undeclared-name", render: "undeclared-name", recipesFails: true,
		},
		{
			name: "broken pack that is not listed", file: "other.bicep", new: brokenPack, environment: "dev",
			check: "syntax", render: "syntax", recipesFails: true,
		},
		{
			name: "broken environment that may be selected", file: "prod.bicep", new: brokenEnvironment,
			environment: "prod", check: "syntax", render: "syntax", recipesFails: true,
		},
		{
			name: "suppressed syntax error", file: "env.bicep", old: "'Premium'", new: `"Premium"`, ignore: "syntax",
			render: "syntax", recipesFails: true,
		},
		{
			name: "error in another type", file: "types.yaml", old: "types:", new: "types:\n  queues: {}",
			check: "invalid-type",
		},
		{
			name: "suppressed invalid resource", file: "app.bicep", old: "size: size", new: "size: 'XL'",
			ignore: "invalid-resource",
		},
		{
			name: "cause hides its symptom", file: "pack.bicep", old: "resource.name", new: "resource.nam",
			check: "no-such-path", render: "no-such-path",
		},
		{
			name: "suppressed cause does not", file: "pack.bicep", old: "resource.name", new: "resource.nam",
			ignore: "no-such-path", check: "recipe-fails", render: "recipe-fails",
		},
		{
			name: "constraint on a parameter", file: "app.bicepparam", old: "'carts'", new: "'much-too-long'",
			check: "invalid-parameter", render: "invalid-parameter",
		},
	}

	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			inputs := fixture.Load(t, "testdata/deployment.txtar")[0].Inputs
			inputs[test.file] = strings.Replace(inputs[test.file], test.old, test.new, 1)
			ws := load(t, nil, inputs)

			options := lint.Options{Environments: []string{test.environment}, Ignore: []string{test.ignore}}
			if report, err := lint.Check(ws, options); err != nil || rulesOf(report.Findings.Errors()) != test.check {
				t.Errorf("Check() = %v, %v, want the errors %q", report.Findings, err, test.check)
			}

			preview := lint.Render(ws, render.Options{Environment: test.environment}, test.ignore)
			if len(preview.Obstacles) > 0 || rulesOf(preview.Errors) != test.render {
				t.Errorf("Render() fails with %v, want %q", preview.Failures(), test.render)
			}

			if _, err := lint.Recipes(ws, test.environment); (err != nil) != test.recipesFails {
				t.Errorf("Recipes() fails with %v, want failure: %t", err, test.recipesFails)
			}
		})
	}
}

func rulesOf(findings diag.Diagnostics) string {
	var ids []string
	for _, d := range findings {
		ids = append(ids, d.Rule)
	}

	return strings.Join(ids, " ")
}

// Each of these deploys, although it resembles a mistake.
func TestValidVariationsPass(t *testing.T) {
	tests := map[string][]string{
		"a name with an empty suffix by default": {
			"resource dev", "param seed string = ''\nresource dev", "name: 'dev'", "name: 'dev-${seed}'",
		},
		"a sensitive property with a fallback": {
			"readOnly: true }", "readOnly: true }\n            pin: { type: string, x-radius-sensitive: true }",
			"size: size", "pin: '1'", "module jobs", "output pin string = cache.properties.pin ?? ''\nmodule jobs",
		},
		"the reference of an image that Radius builds": {
			"Acme.Data", "Radius.Compute", "caches", "containerImages",
			"readOnly: true }", "readOnly: true }\n            imageReference: { type: string, readOnly: true }",
			"module jobs", "output image string = cache.imageReference\nmodule jobs",
		},
	}

	for name, replacements := range tests {
		inputs := fixture.Load(t, "testdata/deployment.txtar")[0].Inputs
		for file, contents := range inputs {
			inputs[file] = strings.NewReplacer(replacements...).Replace(contents)
		}

		if report, err := lint.Check(load(t, nil, inputs), lint.Options{}); err != nil || report.Findings.HasErrors() {
			t.Errorf("%s: Check() = %v, %v", name, report.Findings, err)
		}
	}
}

func TestReportCountsDeclarations(t *testing.T) {
	platform := packWith(bicepRecipe) +
		environmentWith("dev", "recipePacks: [pack.id]") + environmentWith("prod", "recipePacks: [pack.id]")

	const application = `param environment string
resource db 'Acme.Data/caches@2026-01-01' = { name: 'db', properties: { environment: environment } }`

	inputs := map[string]string{"platform.bicep": platform, "app.bicep": application, "types.yaml": cachesManifest}

	report, err := lint.Check(load(t, nil, inputs), lint.Options{})
	if err != nil || report.Recipes != 1 || report.Environments != 2 || report.Resources != 1 {
		t.Errorf("got %+v and %v, want 1 recipe, 2 environments and 1 resource", report, err)
	}

	if got := report.Omissions; len(got) != 1 || got[0].Kind != render.NoModule || got[0].Name != "a.io/m:1" {
		t.Errorf("omissions = %v, want only the module", got)
	}
}
