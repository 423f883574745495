// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package workspace_test

import (
	"errors"
	"io/fs"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/bicep/eval"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/lint"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/render"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/workspace"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/testing/fixture"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// Each test follows a section of "How files belong together" in the guide to the commands.

const manifest = "namespace: Acme.Data\ntypes: { caches: { apiVersions: { 2026-01-01: { schema: {} } } } }"

// resourceOf returns one line that declares a resource of a type.
func resourceOf(symbol, resourceType string) string {
	return "resource " + symbol + " '" + resourceType + "@2026-01-01' = " +
		"{ name: 'r', properties: { environment: environment } }\n"
}

// cache is an application with one resource.
var cache = "param environment string\n" + resourceOf("cache", "Acme.Data/caches")

// cachePack returns the pack "shop", whose recipe for [cache] has the given source.
func cachePack(source string) string {
	return coreResource("recipePacks", "shop",
		"recipes: { 'Acme.Data/caches': { kind: 'bicep', source: 'a.io/"+source+"' } }")
}

func TestConventionWhatABicepFileIs(t *testing.T) {
	const (
		extension = "extension radius\n"
		required  = "param environment string\n"
		private   = "module m 'br:a.io/m:1' = {}\n"
		public    = "module m 'br/public:avm/res/cache/redis:1' = {}\n"
		local     = "module m 'module.bicep' = {}\n"
	)

	existing := func(resource string) string { return strings.Replace(resource, "=", "existing =", 1) }

	application, environment := coreResource("applications", "shop", ""), environmentWith("")
	official, custom := resourceOf("r", "Radius.Data/redisCaches"), resourceOf("r", "Other.Data/queues")

	tests := []struct {
		name, code, module string
		named              bool
		want               string
	}{
		{name: "an application", code: application, want: "application"},
		{name: "an application and an environment", code: application + environment, want: "application"},
		{name: "an application in a module", code: environment + local, module: application, want: "application"},

		{name: "a pack", code: cachePack("m"), want: "platform"},
		{name: "an environment", code: environment, want: "platform"},
		{name: "an environment in a module", code: local, module: environment, want: "platform"},
		{name: "only settings", code: coreResource("terraformSettings", "s", ""), want: "platform"},
		{name: "an environment and resources", code: environment + official, want: "platform with resources"},
		{name: "an environment and an unreadable module", code: environment + private, want: "platform with resources"},

		{name: "an existing application", code: existing(application) + environment, want: "platform"},
		{name: "an existing environment", code: existing(environment) + official, want: "application"},

		{name: "resources", code: official, want: "application"},
		{name: "older resources", code: resourceOf("r", "Applications.Core/containers"), want: "application"},
		{name: "resources in a module", code: local, module: official, want: "application"},
		{name: "a syntax error that may hide resources", code: "var = // Radius", want: "application"},

		{name: "an unreadable module and the extension", code: extension + private, want: "application"},
		{name: "an unreadable module without the extension", code: required + private, want: "ignored"},
		{name: "a public module and the extension", code: extension + public, want: "ignored"},

		{name: "a custom type with a manifest", code: cache, want: "application"},
		{name: "a custom type and an extension", code: "extension acme\n" + custom, want: "application"},
		{name: "a custom type in a named file", code: custom, named: true, want: "application"},
		{name: "any other custom type", code: custom, want: "ignored"},

		{name: "Azure", code: extension + resourceOf("r", "Dell.Storage/filesystems"), named: true, want: "ignored"},
		{name: "Kubernetes", code: extension + resourceOf("r", "apps/Deployment"), want: "ignored"},
		{name: "another extension", code: "extension github\n" + resourceOf("r", "Repository"), want: "ignored"},
		{name: "any other syntax error", code: "var = 'Other.Data/queues'", want: "ignored"},
	}

	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			// Naming the parameter file limits rendering like naming the file, but recognizes no type.
			options := workspace.Options{Named: []string{"file.bicepparam"}}
			if test.named {
				options.Named = []string{"file.bicep"}
			}

			ws := loadFiles(t, files{
				"file.bicep": test.code, "file.bicepparam": "using 'file.bicep'", "module.bicep": test.module,
				"sample.bicep": cache, "types.yaml": manifest,
			}, options)

			var rendered []string

			shown, _ := ws.Applications()
			for _, e := range shown {
				rendered = append(rendered, e.File.Source.Name)
			}

			// Only a platform file lets the sample show.
			expect(t, "rendered", rendered, map[string][]string{
				"application":             {"file.bicep"},
				"platform with resources": {"file.bicep", "sample.bicep"},
				"platform":                {"sample.bicep"},
			}[test.want])
			expect(t, "is checked", ws.UsedFiles()["file.bicep"], test.want != "ignored")
		})
	}
}

func TestConventionNamedFiles(t *testing.T) {
	all := files{
		"app.bicep":   cache + "import { a } from 'app-import.bicep'\nmodule m 'app-module.bicep' = {}",
		"other.bicep": cache + coreResource("applications", "other", "") + "module m 'inner.bicep' = {}",
		"env.bicep":   environmentWith("") + "import * as a from 'import.bicep'\nmodule m 'module.bicep' = {}",
		"inner.bicep": cachePack("m") + "module m 'inner-module.bicep' = {}",
		"types.yaml":  manifest,

		"import.bicep": "import { a } from 'nested-import.bicep'", "nested-import.bicep": "",
		"module.bicep": "import { a } from 'module-import.bicep'", "module-import.bicep": "",
		"inner-module.bicep": "", "app-module.bicep": "", "app-import.bicep": "", "ignored.bicep": "",
	}

	// want is the number of applications that naming the file hides.
	for named, want := range map[string]int{
		"env.bicep": 0, "module.bicep": 0, "import.bicep": 0, "nested-import.bicep": 0, "module-import.bicep": 0,
		"inner.bicep": 0, "inner-module.bicep": 0,

		"app.bicep": 1, "app-module.bicep": 2, "app-import.bicep": 2, "ignored.bicep": 2,
	} {
		shown, hidden := loadFiles(t, all, workspace.Options{Named: []string{named}}).Applications()
		expect(t, named, []int{len(shown), len(hidden)}, []int{2 - want, want})
	}
}

func TestConventionParameterFiles(t *testing.T) {
	const schema = `"$schema": "https://schema.management.azure.com/schemas/2019-04-01/deploymentParameters.json#"`

	const (
		using = "using 'app.bicep'\n"
		size  = `{"parameters": {"SIZE": {"value": "L"}}}`
	)

	application := "param environment string\n" + coreResource("applications", "shop", "environment: environment")

	common := files{
		"app.bicep":        "param size string\nmodule m 'app-module.bicep' = {}",
		"app-module.bicep": application,
		"env.bicep":        "param size string\nparam zone string\n" + environmentWith(""),
		"azure/main.bicep": "param size string",
	}
	second := files{"app.next.bicep": "param size string\n" + application}
	noApplication := files{"app.bicep": "", "app-module.bicep": ""}
	brokenApplication := files{"app.bicep": application + "param zone string ="}
	extending := files{"app.bicepparam": using + "extends 'p.bicepparam'"}
	near := files{"near/pack.bicep": "param size string\n" + cachePack("m")}
	blog := files{"blog/app.bicep": "param size string\nparam other string\n" + application}
	sibling := files{"blog.bicep": blog["blog/app.bicep"]}
	zone, other := strings.Replace(size, "SIZE", "zone", 1), strings.Replace(size, "SIZE", "other", 1)

	open := func(name string) (*source.File, error) {
		if name == "app.excluded.bicep" {
			return nil, workspace.ErrExcluded
		}

		return nil, fs.ErrNotExist
	}

	unused, unpaired := reports(workspace.ErrUnusedParameters), reports(workspace.ErrUnpairedJSON)
	fails, broken, undeclared := blocks(workspace.ErrOption), blocks(source.ErrSyntax), blocks(eval.ErrInvalidParameter)

	tests := []struct {
		file, contents string
		others         files
		named          string // the names, separated by spaces
		target         string
		isBase         bool // whether another parameter file extends it
		want           outcome
		advice         string
	}{
		// A .bicepparam file belongs to the file in its using statement.
		{file: "env.bicepparam", contents: using + "param size = 'L'", target: "app.bicep"},
		{file: "p.bicepparam", contents: using + "param size = mystery()", target: "app.bicep"},
		{file: "p.bicepparam", contents: using + "param zone = 'a'", target: "app.bicep", want: undeclared},
		{file: "p.bicepparam", contents: using + "param a = b", target: "app.bicep", want: blocks(eval.ErrUndeclared)},
		{file: "p.bicepparam", contents: using + "param size =", target: "app.bicep", want: broken},
		{file: "p.bicepparam", contents: "param size =", want: broken},
		{file: "p.bicepparam", contents: "param size = 'L'", want: unused},
		{file: "p.bicepparam", contents: "using 'gone.bicep'", want: unused},
		{file: "p.bicepparam", contents: "using 'gone.bicep'", named: "p.bicepparam", want: fails},
		{file: "p.bicepparam", contents: "using 'app-module.bicep'", want: unused},
		{file: "p.bicepparam", contents: "using 'azure/main.bicep'\nparam zone = 1"},
		{file: "p.bicepparam", contents: "using none"},
		{file: "p.bicepparam", contents: "using none", named: "p.bicepparam", want: fails},
		{file: "p.bicepparam", contents: "using none", others: extending, named: "p.bicepparam", isBase: true},
		{file: "p.bicepparam", contents: "using 'br:a.io/m:1'\nparam size ="},
		{file: "p.bicepparam", contents: "using 'br:a.io/m:1'", named: "p.bicepparam", want: fails},

		// NAME.json and NAME.*.json belong to NAME.bicep beside them.
		{file: "app.json", contents: size, target: "app.bicep"},
		{file: "app.prod.eu.json", contents: `{"parameters": {"size": {"reference": {}}}}`, target: "app.bicep"},
		{file: "env.parameters.json", contents: size, named: "env.parameters.json app.bicep", target: "env.bicep"},
		{file: "app.next.prod.json", contents: size, others: second, target: "app.next.bicep"},
		{file: "app.json", contents: zone, target: "app.bicep", want: undeclared},
		{file: "app.json", contents: `{"parameters" {"size": {"value": 1}}}`, target: "app.bicep", want: broken},
		{file: "app.json", contents: `{"parameters": {"size": {"value": 1}}, "other": 1}`},
		{file: "app.json", contents: `{"parameters": {"size": {"type": 1}}, "metadata": {"a": {"value": 1}}}`},
		{file: "app-module.json", contents: size, want: unused, advice: `to use it, exclude "app.bicep"`},
		{file: "azure/main.json", contents: zone},
		{file: "azure/main.json", contents: size, named: "azure/main.json", want: fails},
		{file: "azure/main.json", contents: size, named: "azure/main.json azure/main.bicep"},

		// If that file is excluded, they are unused, and get no warning.
		{file: "app.excluded.json", contents: size},
		{file: "app.excluded.json", contents: size, named: "app.excluded.json", want: fails, advice: "is excluded"},

		// Any other JSON file that you name belongs to the file that declares its parameters.
		{file: "stages/prod.json", contents: zone, named: "stages/prod.json app.bicep", target: "env.bicep"},
		{file: "p.json", contents: size, others: noApplication, named: "p.json", target: "env.bicep"},
		{file: "p.json", contents: zone, others: brokenApplication, named: "p.json", target: "app.bicep", want: broken},

		// Of several, an application that you name comes first, then the nearest file, then an application.
		{file: "p.json", contents: size, others: second, named: "p.json app.next.bicep", target: "app.next.bicep"},
		{file: "near/p.json", contents: size, others: near, named: "near/p.json app.bicep", target: "app.bicep"},
		{file: "near/p.json", contents: size, others: near, named: "near/p.json", target: "near/pack.bicep"},
		{file: "azure/p.json", contents: size, named: "azure/p.json env.bicep", target: "app.bicep"},
		{
			file: "p.json", contents: size, others: second, named: "p.json", want: fails,
			advice: `they may be for "app.bicep" or "app.next.bicep"`,
		},

		// The same holds if no file declares them.
		{file: "p.json", contents: other, named: "p.json", target: "app.bicep", want: undeclared},
		{
			file: "near/p.json", contents: other, others: near, named: "near/p.json", target: "near/pack.bicep",
			want: undeclared,
		},
		{file: "p.json", contents: size + "}", named: "p.json", target: "app.bicep", want: broken},

		// It is an error if another application is nearer. If you name applications, only those count.
		{
			file: "p.json", contents: other, others: blog, named: "p.json", target: "blog/app.bicep", want: undeclared,
			advice: `"app.bicep" has no parameter "other". To use this file for "blog/app.bicep"`,
		},
		{
			file: "blog/p.json", contents: other, others: blog, named: "blog/p.json app.bicep",
			target: "blog/app.bicep", want: undeclared, advice: `"app.bicep" has no parameter "other"`,
		},
		{
			file: "p.json", contents: other, others: blog, named: "p.json app.bicep blog/app.bicep",
			target: "blog/app.bicep", want: undeclared, advice: `"app.bicep" has no parameter "other"`,
		},
		{file: "p.json", contents: other, others: blog, named: "p.json blog/app.bicep", target: "blog/app.bicep"},
		{file: "blog/p.json", contents: other, others: blog, named: "blog/p.json", target: "blog/app.bicep"},

		// The parameters decide between equally near applications, and for a platform file.
		{file: "p.json", contents: other, others: sibling, named: "p.json", target: "blog.bicep"},
		{file: "blog/p.json", contents: zone, others: blog, named: "blog/p.json", target: "env.bicep"},

		// An unused JSON file gets a warning, unless an ignored Bicep file is nearer.
		{file: "parameters.json", contents: size, want: unpaired, advice: `"NAME.*.json"`},
		{file: "stages/app.json", contents: size, want: unpaired, advice: `"NAME.*.json"`},
		{file: "stages/prod.json", contents: zone, want: unpaired, advice: `"env.*.json"`},
		{file: "p.json", contents: other, want: unpaired, advice: "NAME.bicep"},
		{file: "azure/stages/prod.json", contents: size},

		// A JSON file is a parameter file if it sets nothing, or if its $schema says so.
		{file: "app.dev.json", contents: `{"parameters": {}}`, target: "app.bicep"},
		{file: "app.dev.json", contents: `{` + schema + `}`, target: "app.bicep"},
		{file: "app.dev.json", contents: `{` + schema + `, "_comment": 1, ` + size[1:], target: "app.bicep"},
		{file: "app.dev.json", contents: `{` + schema + `, "parameters": []}`, target: "app.bicep", want: undeclared},
		{file: "app.dev.json", contents: `{` + schema + `, "Parameters": {"size": {"value": "S"}}}`},
		{file: "app.dev.json", contents: `{"metadata": {` + schema + `, "parameters": {}}}`},
		{file: "app.dev.json", contents: `{"parameters": {}, "_comment": 1}`},
		{file: "p.json", contents: `{"parameters": {}, "_comment": 1}`, named: "p.json", target: "app.bicep"},

		// One that sets nothing is reported only if it is named.
		{file: "p.json", contents: `{"parameters": {}}`},
		{file: "p.json", contents: `{` + schema + `}`},
		{file: "p.json", contents: `{"parameters": {}}`, others: second, named: "p.json", want: fails},

		// A parameter file without a file name counts as named.
		{file: "file 1", contents: size, target: "app.bicep"},
		{file: "file 1", contents: zone, target: "env.bicep"},
		{file: "file 1", contents: size, others: second, want: fails, advice: "pass a map"},
		{file: "file 1", contents: "using 'gone.bicep'", want: fails},
	}

	for _, test := range tests {
		t.Run(test.file+" "+test.contents, func(t *testing.T) {
			all := files{test.file: test.contents}
			maps.Copy(all, common)
			maps.Copy(all, test.others)

			ws := loadFiles(t, all, workspace.Options{Named: strings.Fields(test.named), Open: open})
			test.want.check(t, ws)

			target := ""

			for _, e := range ws.Entrypoints {
				if e.ParameterFile == test.file {
					target += e.File.Source.Name
				}
			}

			expect(t, "target", target, test.target)
			expect(t, "file is used", ws.UsedFiles()[test.file], target != "" || test.isBase || test.want != outcome{})

			for _, p := range ws.Problems {
				if !strings.Contains(p.Text(), test.advice) || strings.Contains(p.Text(), "command line") {
					t.Errorf("%v: want the advice %q, and none about the command line", p, test.advice)
				}
			}

			// The functions cannot warn, so they fail.
			failures := lint.Render(ws, render.Options{}).Failures()
			rejected := len(failures) > 0 && errors.Is(failures[0], workspace.ErrUnpairedJSON)
			expect(t, "render rejects the file", rejected, test.want == unpaired)
		})
	}
}

func TestConventionDeclarationsWithTheSameName(t *testing.T) {
	// Each kind has a declaration whose mark shows in the result, and the other files that it needs. The
	// reference is in a/b/app.bicep.
	listing := environmentWith("recipePacks: ['shop']")
	kinds := map[string]struct {
		extension   string
		declaration func(mark string) string
		others      files
	}{
		"pack": {".bicep", cachePack, files{"a/b/app.bicep": cache + listing, "types.yaml": manifest}},
		"environment": {
			".bicep",
			func(mark string) string {
				return environmentWith(
					"recipePacks: ['shop'], recipeParameters: { 'Acme.Data/caches': { a: '" + mark + "' } }")
			},
			files{"a/b/app.bicep": cache, "pack.bicep": cachePack("m"), "types.yaml": manifest},
		},
		"type": {
			".yaml",
			func(mark string) string {
				return strings.Replace(manifest, "{}", "{ properties: { a: { type: string, default: "+mark+" } } }", 1)
			},
			files{"a/b/app.bicep": cache + listing + cachePack("m")},
		},
	}

	const chosen, none = true, false

	tests := []struct {
		name, first, second string
		want                bool
	}{
		{"the same directory before one below it", "a/b/x", "a/b/c/x", chosen},
		{"below the directory before its parent", "a/b/c/d/e/x", "a/x", chosen},
		{"the parent before one below it", "a/x", "a/c/x", chosen},
		{"below the parent before the next one up", "a/c/d/x", "x", chosen},
		{"the same directory", "a/b/x", "a/b/y", none},
		{"below a directory, at any depth", "packs/azure/x", "examples/x", none},
	}

	for kind, k := range kinds {
		for _, test := range tests {
			t.Run(kind+"/"+test.name, func(t *testing.T) {
				first, second := test.first+k.extension, test.second+k.extension

				renderWith := func(secondMark string) (result, messages string) {
					all := files{first: k.declaration("first"), second: k.declaration(secondMark)}
					maps.Copy(all, k.others)

					preview := lint.Render(loadFiles(t, all, workspace.Options{}), render.Options{Display: true})
					diags := slices.Concat(preview.Failures(), preview.Notes)

					return value.Display(preview.Calls), fixture.Lines(diags...)
				}

				// Either a note or an error names both files.
				result, messages := renderWith("second")
				expect(t, result, strings.Contains(result, "first"), test.want)
				expect(t, result, strings.Contains(result, "second"), false)
				expect(t, messages, strings.Contains(messages, first) && strings.Contains(messages, second), true)

				// A copy is not a different declaration.
				result, messages = renderWith("first")
				expect(t, result, strings.Contains(result, "first"), true)
				expect(t, "messages", messages, "")
			})
		}
	}

	t.Run("another parameter file makes no other declaration", func(t *testing.T) {
		ws := loadFiles(t, files{
			"pack.bicep":      "param v string\n" + cachePack("${v}"),
			"pack.bicepparam": "using 'pack.bicep'\nparam v = 'a'",
			"next.bicepparam": "using 'pack.bicep'\nparam v = 'b'",
		}, workspace.Options{})

		expect(t, "packs", len(ws.Packs), 2)
		expect(t, "has a note", workspace.Shadowed(ws.Packs[0], ws.Packs) != nil, false)
	})

	t.Run("the same deployment before the same directory", func(t *testing.T) {
		ws := loadFiles(t, files{
			"env.bicep":     listing + "module m 'far/own.bicep' = {}",
			"far/own.bicep": cachePack("own"),
			"other.bicep":   cachePack("other"),
		}, workspace.Options{})

		expect(t, "pack", ws.Environments[0].Packs[0].Range.File, "far/own.bicep")
	})
}

func TestConventionBrokenFiles(t *testing.T) {
	other := strings.ReplaceAll(packWith("kind: 'bicep'"), "shared", "other")

	tests := []struct {
		name, file, contents string
		stops                bool
	}{
		{"a syntax error in a pack", "other.bicep", other + "var =", true},
		{"a syntax error in another application", "other.bicep", cache + "var =", true},
		{"a syntax error in the JSON of a pack", "other.json", `{"type" "Radius.Core/recipePacks"}`, true},
		{"an error in the name of a pack", "other.bicep", strings.Replace(other, "'other'", "nope", 1), true},
		{"an error in a nearer pack with the name", "shop.bicep", when("nope", cachePack("other")), true},

		{"a syntax error in an ignored file", "azure.bicep", "var =", false},
		{"a syntax error in another manifest", "other.yaml", "types:\n  a:\n    apiVersions:\n      v: [", false},
		{"an error in the condition of another pack", "other.bicep", when("nope", other), false},
		{"an invalid name of another pack", "other.bicep", strings.Replace(other, "'other'", "'a_b'", 1), false},
		{"an error in another application", "other.bicep", cache + "resource r 'Radius.Data/a@1' = nope", false},
	}

	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			ws := loadFiles(t, files{
				"app.bicep": cache, "env.bicep": environmentWith("recipePacks: ['shop']"),
				"packs/pack.bicep": cachePack("m"), "types.yaml": manifest, test.file: test.contents,
			}, workspace.Options{Named: []string{"app.bicep"}})

			failures := lint.Render(ws, render.Options{}).Failures()
			expect(t, "render fails", len(failures) > 0 && failures[0].Range.File == test.file, test.stops)
			expect(t, "render has a result", len(failures) == 0, !test.stops)

			_, err := lint.Recipes(ws, "prod")
			expect(t, "recipes fails", err != nil, test.stops)
		})
	}
}
