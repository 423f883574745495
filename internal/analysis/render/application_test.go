// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package render_test

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/lint"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/render"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/workspace"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/testing/fixture"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// This file tests properties of rendering on generated packs and applications.

const generatedTypes = `namespace: Acme.Data
types:
  caches:
    apiVersions:
      2026-01-01:
        schema:
          type: object
          properties:
            size: { type: string, enum: [S, M, L], default: S }
            label: { type: string }
            tags: { type: object, default: {}, additionalProperties: { type: string } }
            host: { type: string, readOnly: true }
            port: { type: integer, readOnly: true }
`

// generatedParameters lists the parameters of each generated application, with the JSON of their
// possible values.
var generatedParameters = []struct {
	name, bicepType string
	values          []string
}{
	{"size", "string", []string{`"S"`, `"L"`}},
	{"prefix", "string", []string{`""`, `"Shop"`}},
	{"big", "bool", []string{`true`, `false`}},
	{"zones", "array", []string{`[]`, `["a"]`, `["a", "b"]`}},
	{"tags", "object", []string{`{}`, `{"team": "web"}`, `{"tier": "gold"}`}},
	{"extra", "object", []string{`{}`, `{"size": "M"}`, `{"label": "extra"}`}},
}

// The code to draw from. Every application has a resource named first.
var (
	validProperties = map[string][]string{
		"size": {"'M'", "size", "big ? 'L' : 'S'", "first.properties.size", "extra.?size ?? 'S'"},
		"label": {
			"'${prefix}-x'", "toLower(prefix)", "join(zones, ',')", "first.properties.host", "first.name",
			"union({ team: 'db' }, tags).team", "string(length(union(zones, ['a'])))", "empty(prefix) ? 'a' : 'b'",
		},
		"tags":        {"tags", "{ team: 'db', ...tags }", "union(tags, { team: 'db' })", "{ 'k${prefix}': 'v' }"},
		"connections": {"{ peer: { source: first.id } }", "big ? { peer: { source: first.id } } : {}"},
	}

	invalidProperties = map[string][]string{
		"size":        {"'XL'", "big ? 'XL' : 'S'", "sise"},
		"label":       {"1", "'${first.properties.port}'", "substring(prefix, 0, 3)"},
		"tags":        {"zones"},
		"connections": {"{ peer: { source: first.name } }", "{ peer: { id: first.id } }"},
	}

	heads = []string{"", "if (big)", "[for zone in zones:", "[for zone in ['z']: if (!big)"}

	// P stands for the path of the properties.
	validExpressions = []string{
		`{{P.size}}`, `{{P.size == "S" ? 1 : 2}}`, `{{P.tags}}`, `{{P.label == null ? "none" : P.label}}`,
		`{{P.tags.team == "db"}}`, `{{P.tags ? "tagged" : "plain"}}`, `{{context.resource.name}}-{{P.size}}`,
		`{{context.resource.connections.peer.properties.size == "L"}}`, `{{context.resource.id}}`,
	}

	invalidExpressions = []string{`{{P.label}}`, `{{P.sise}}`, `{{context.azure.resourceGroup.name}}`, `{{P.size = 1}}`}
)

// A project is a generated pack, environment and application.
type project struct {
	platform  string
	values    map[string]string // the JSON of each parameter
	resources []generatedResource
}

type generatedResource struct {
	name       string // Bicep code
	head       string // a condition, the start of a loop, or ""
	properties map[string]string
	spread     bool // whether the properties end with ...extra
}

func drawProject(t *rapid.T, withMistakes bool) project {
	draw := func(label string, valid, invalid []string) string {
		if withMistakes && len(invalid) > 0 && rapid.IntRange(0, 7).Draw(t, "mistake") == 7 {
			valid = invalid
		}

		return rapid.SampledFrom(valid).Draw(t, label)
	}

	var parameters []string
	for i := range 4 {
		expression := draw("expression", validExpressions, invalidExpressions)
		expression = strings.ReplaceAll(expression, "P.", "context.resource.properties.")
		parameters = append(parameters, fmt.Sprintf("p%d: '%s'", i, expression))
	}

	p := project{values: map[string]string{}}
	p.platform = fmt.Sprintf(`resource pack 'Radius.Core/recipePacks@2025-08-01-preview' = {
  name: 'shop'
  properties: { recipes: { 'Acme.Data/caches': {
    kind: 'bicep', source: 'example.com/cache:1', outputs: { host: 'fqdn' }, parameters: { %s }
  } } }
}
resource all 'Radius.Core/environments@2025-08-01-preview' = [for name in %s: {
  name: name, properties: { recipePacks: [pack.id], providers: {} }
}]`, strings.Join(parameters, ", "), draw("environments", []string{"['dev']", "['dev', 'prod']"}, nil))

	for _, parameter := range generatedParameters {
		p.values[parameter.name] = draw(parameter.name, parameter.values, nil)
	}

	for i := range rapid.IntRange(1, 3).Draw(t, "resources") {
		r := generatedResource{
			name:       fmt.Sprintf(draw("name", []string{"'r%d${zone}'", "'${prefix}%d${zone}'"}, nil), i),
			head:       draw("head", heads, nil),
			properties: map[string]string{},
			spread:     rapid.Bool().Draw(t, "spread"),
		}

		for _, key := range slices.Sorted(maps.Keys(validProperties)) {
			if rapid.Bool().Draw(t, "has "+key) {
				r.properties[key] = draw(key, validProperties[key], invalidProperties[key])
			}
		}

		p.resources = append(p.resources, r)
	}

	return p
}

// A layout is one of the equivalent ways to write a project.
type layout struct{ modules, variables, parameterFile bool }

const generatedModule = `param name string
param properties object
resource inner 'Acme.Data/caches@2026-01-01' = { name: name, properties: properties }`

// application returns the code of the application.
func (p project) application(l layout) string {
	lines := []string{
		"param environment string",
		"var zone = ''",
		"resource first 'Acme.Data/caches@2026-01-01' = {",
		"name: 'first', properties: { environment: environment, size: size } }",
	}

	for _, parameter := range generatedParameters {
		lines = append(lines, "param "+parameter.name+" "+parameter.bicepType)
	}

	for i, r := range p.resources {
		properties := []string{"environment: environment"}

		for _, key := range slices.Sorted(maps.Keys(r.properties)) {
			code := r.properties[key]
			if l.variables {
				lines = append(lines, fmt.Sprintf("var %s%d = %s", key, i, code))
				code = fmt.Sprintf("%s%d", key, i)
			}

			properties = append(properties, key+": "+code)
		}

		if r.spread {
			properties = append(properties, "...extra")
		}

		format := "resource r%d 'Acme.Data/caches@2026-01-01' = %s { name: %s, properties: { %s } }"
		if l.modules {
			format = "module r%d 'cache.bicep' = %s { params: { name: %s, properties: { %s } } }"
		}

		if strings.HasPrefix(r.head, "[") {
			format += "]"
		}

		lines = append(lines, fmt.Sprintf(format, i, r.head, r.name, strings.Join(properties, ", ")))
	}

	return strings.Join(lines, "\n")
}

func (p project) load(t *rapid.T, l layout) *workspace.Workspace {
	files := map[string]string{
		"types.yaml": generatedTypes, "platform.bicep": p.platform, "app.bicep": p.application(l),
	}
	if l.modules {
		files["cache.bicep"] = generatedModule
	}

	parameters, assignments := value.Map{}, []string{"using 'app.bicep'"}

	for _, name := range slices.Sorted(maps.Keys(p.values)) {
		parameters[name] = value.String(strings.Trim(p.values[name], `"`))
		assignments = append(assignments, fmt.Sprintf("param %s = json('%s')", name, p.values[name]))
	}

	if l.parameterFile {
		files["app.bicepparam"], parameters = strings.Join(assignments, "\n"), nil
	}

	ws, err := workspace.Load(fixture.Files(files), workspace.Options{Parameters: parameters})
	if err != nil {
		t.Fatal(err)
	}

	return ws
}

// render returns the module calls of a valid project, keyed by the addresses that they have without
// modules.
func (p project) render(t *rapid.T, l layout) value.Map {
	result := lint.Render(p.load(t, l), render.Options{Environment: "dev", ResourceGroup: "shop"})
	if errs := result.Failures(); len(errs) > 0 {
		t.Fatalf("%s\n%s", p.application(l), fixture.Lines(errs...))
	}

	calls := value.Map{}
	for address, call := range value.MapOf(result.Calls) {
		calls[strings.TrimSuffix(address, ".inner")] = call
	}

	return calls
}

func TestWithholdingAParameterChangesNoResolvedValue(t *testing.T) {
	index := regexp.MustCompile(`\[\d+\]`)

	rapid.Check(t, func(t *rapid.T) {
		p := drawProject(t, false)
		l := layout{modules: rapid.Bool().Draw(t, "modules")}
		full := p.render(t, l)

		delete(p.values, rapid.SampledFrom(generatedParameters).Draw(t, "withheld").name)
		partial := p.render(t, l)

		for address, call := range partial {
			isMarked := !value.IsNull(value.Lookup(call, "condition")) || !value.IsNull(value.Lookup(call, "loop"))
			if full[address] == nil && !isMarked {
				t.Fatalf("%s is not deployed, and is not marked as uncertain", address)
			}
		}

		for address, want := range full {
			got := partial[address]
			if got == nil {
				got = partial[index.ReplaceAllString(address, "[*]")]
			}

			for name, parameter := range value.MapOf(value.Lookup(want, "parameters")) {
				isResolved := value.IsNull(value.Lookup(got, "reasons", name))
				if actual := value.Lookup(got, "parameters", name); isResolved && !value.Equal(actual, parameter) {
					t.Fatalf("%s.%s = %v, want %v\n%s", address, name, actual, parameter, p.application(l))
				}
			}
		}
	})
}

func TestCheckReportsEveryMistakeOfRender(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		ws := drawProject(t, true).load(t, drawLayout(t))
		environment := rapid.SampledFrom([]string{"", "dev"}).Draw(t, "environment")

		report, err := lint.Check(ws, lint.Options{Environments: []string{environment}})
		if err != nil {
			t.Fatal(err)
		}

		for _, mistake := range lint.Render(ws, render.Options{Environment: environment}).Errors {
			// The root cause of a failing recipe is reported at its parameter in the pack.
			reported := slices.ContainsFunc(report.Findings.Errors(), func(d *diag.Diagnostic) bool {
				return d.Range == mistake.Range || (d.Path != nil && d.Path.String() == mistake.Path.String())
			})

			if !reported {
				t.Fatalf("not reported: %s\n%s", mistake, fixture.Lines(report.Findings...))
			}
		}
	})
}

func TestLayoutChangesNoResult(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		p, l := drawProject(t, false), drawLayout(t)

		if diff := cmp.Diff(fixture.Native(p.render(t, layout{})), fixture.Native(p.render(t, l))); diff != "" {
			t.Fatalf("the result differs (-plain +moved):\n%s\n%s", diff, p.application(l))
		}

		if report, _ := lint.Check(p.load(t, l), lint.Options{}); report.Findings.HasErrors() {
			t.Fatalf("a valid project has errors:\n%s", fixture.Lines(report.Findings...))
		}
	})
}

func drawLayout(t *rapid.T) layout {
	return layout{
		modules:       rapid.Bool().Draw(t, "modules"),
		variables:     rapid.Bool().Draw(t, "variables"),
		parameterFile: rapid.Bool().Draw(t, "parameter file"),
	}
}
