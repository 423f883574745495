// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package workspace_test

import (
	"errors"
	"testing"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/bicep/eval"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/workspace"
)

func TestParameterFiles(t *testing.T) {
	const using = "using 'app.bicep'\n"

	application := coreResource("applications", "shop", "")
	setting := func(name string) string { return `{"parameters": {"` + name + `": {"value": "x"}}}` }
	unused, rejected := reports(workspace.ErrUnusedParameters), blocks(workspace.ErrOption)
	broken, none := blocks(source.ErrSyntax), outcome{}

	for _, test := range []struct {
		name, contents string
		named          bool
		target         string
		want           outcome
	}{
		{"p.bicepparam", using + "param size = 'x'", false, "app.bicep", none},
		{"p.bicepparam", using + "param size = mystery()", false, "app.bicep", none},
		{"p.bicepparam", using + "param other = 'x'", false, "app.bicep", blocks(eval.ErrInvalidParameter)},
		{"p.bicepparam", using + "param other = nope", false, "app.bicep", blocks(eval.ErrUndeclared)},
		{"p.bicepparam", using + "param size =", false, "app.bicep", broken},
		{"p.bicepparam", "param size =", false, "", broken},
		{"p.bicepparam", "param size = 'x'", false, "", unused},
		{"p.bicepparam", "using 'gone.bicep'", false, "", unused},
		{"p.bicepparam", "using 'gone.bicep'", true, "", rejected},
		{"p.bicepparam", "using 'a-module.bicep'", false, "", unused},
		{"p.bicepparam", "using 'azure.bicep'\nparam other = 1", false, "", none},
		{"p.bicepparam", "using none", false, "", none},
		{"p.bicepparam", "using none", true, "", rejected},
		{"p.bicepparam", "using 'br:a.io/m:1'\nparam size =", false, "", none},
		{"p.bicepparam", "using 'br:a.io/m:1'", true, "", rejected},
		{"p.json", setting("SIZE"), false, "app.bicep", none},
		{"p.json", `{"parameters": {"size": {"reference": {}}}}`, false, "app.bicep", none},
		{"p.json", `{"parameters": {"size": {"value": 1}}, "other": 1}`, false, "", none},
		{"p.json", `{"parameters": {"size": {"type": 1}}, "metadata": {"a": {"value": 1}}}`, false, "", none},
		{"p.json", `{"parameters" {"size": {"value": 1}}}`, false, "", broken},
		{"p.json", setting("both"), false, "", blocks(workspace.ErrUnusedParameters)},
		{"p.json", setting("both"), true, "app.bicep", none},
		{"p.json", setting("other"), false, "", unused},
		{"p.json", setting("sku"), false, "", none},
		{"p.json", setting("sku"), true, "app.bicep", blocks(eval.ErrInvalidParameter)},
		{"far/p.json", setting("size"), false, "", unused},
		{"far/p.json", setting("other"), false, "", none},
		{"far/p.json", setting("zone"), true, "env.bicep", none},
		{"far/p.json", setting("size") + "}", false, "", none},
		{"far/p.json", setting("size") + "}", true, "", broken},
	} {
		t.Run(test.contents, func(t *testing.T) {
			var options workspace.Options
			if test.named {
				options.Named = []string{test.name}
			}

			ws := loadFiles(t, files{
				"app.bicep":      "param size string\nparam both string\nmodule m 'a-module.bicep' = {}",
				"a-module.bicep": application,
				"env.bicep":      "param zone string\nparam both string\n" + environmentWith(""),
				"azure.bicep":    "param sku string",
				test.name:        test.contents,
			}, options)
			test.want.check(t, ws)

			target := ""
			for _, e := range ws.Entrypoints {
				if e.ParameterFile == test.name {
					target += e.File.Source.Name
				}
			}

			expect(t, "target", target, test.target)
			expect(t, "entrypoints", len(ws.Entrypoints), 2)
			expect(t, "file is used", ws.UsedFiles()[test.name], target != "" || test.want != none)
		})
	}
}

func TestDifferentVariantsRequireAChoice(t *testing.T) {
	for size, want := range map[string]bool{"S": false, "L": true} {
		ws := loadFiles(t, files{
			"a.bicep": "param size string\n" + packWith("parameters: { a: size }") +
				environmentWith("recipePacks: ['shared']"),
			"a.bicepparam": "using 'a.bicep'\nparam size = 'S'",
			"a.json":       `{"parameters": {"size": {"value": "` + size + `"}}}`,
		}, workspace.Options{})
		outcome{}.check(t, ws)

		for _, selector := range []string{"", "prod"} {
			_, err := ws.Recipes(selector, workspace.Usage{})
			if (err != nil) != want || want && !errors.Is(err, workspace.ErrNeedsInput) {
				t.Errorf("Recipes(%q) with S and %s: error = %v, want a choice: %t", selector, size, err, want)
			}
		}
	}
}

func TestEntrypointsConcernRadius(t *testing.T) {
	const (
		extension, parameter = "extension radius\n", "param environment string\n"
		remote               = "module m 'br:a.io/m:1' = {}\n"
	)

	of := func(resourceType string) string { return "resource r '" + resourceType + "@1' = { name: 'r' }\n" }

	for want, sources := range map[string][]string{
		"platform": {environmentWith("")},
		"application": {
			of("A.B/c"), of("Radius.Data/d"), of("Applications.Core/d"),
			extension + of("X.Y/z"), "extension acme\n" + of("X.Y/z"),
			extension + remote, environmentWith("") + remote, environmentWith("") + of("X.Y/z"),
			"var = // Radius", "var = 'A.B/c'", "module self 'b.bicep' = {}\n" + of("A.B/c"),
		},
		"": {
			of("X.Y/z"), extension, parameter, remote, "param environment string = 'a'\n" + remote, "var = 'X.Y/z'",
			parameter + remote, parameter + of("X.Y/z"), parameter + remote + of("Microsoft.Web/sites"),
			extension + of("apps/Deployment"), extension + of("Dell.Storage/d"),
		},
	} {
		for _, code := range sources {
			ws, got := loadFiles(t, files{"a.bicep": packWith(""), "b.bicep": code}, workspace.Options{}), ""
			for _, e := range ws.Entrypoints[1:] {
				got += map[bool]string{true: "platform", false: "application"}[e.OnlyPlatform]
			}

			expect(t, code, got, want)
		}
	}
}
