// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package workspace_test

import (
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/workspace"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

func TestPacksWithOneName(t *testing.T) {
	pack := func(v string) string { return "param p object\n" + packWith("parameters: { a: "+v+" }") }
	duplicate := blocks(workspace.ErrDuplicate)

	for _, test := range []struct {
		a, b, directory, want string
		problem               outcome
	}{
		{pack("1"), pack("2"), "b", "b/pack.bicep", outcome{}},
		{pack("[1, p.a, { ...p }]"), pack("[1, p.a, { ...p }]"), "c", "a/pack.bicep", outcome{}},
		{pack("1"), when("p.on", pack("2")), "c", "a/pack.bicep", blocks(workspace.ErrNeedsInput)},
		{when("p.on", pack("1")), pack("2"), "c", "a/pack.bicep", blocks(workspace.ErrNeedsInput)},
		{pack("[1]"), pack("[2]"), "c", "", duplicate},
		{pack("[]"), pack("{}"), "c", "", duplicate},
		{pack("{}"), pack("[]"), "c", "", duplicate},
		{pack("p.a"), pack("p.b"), "c", "", duplicate},
		{pack("p.a"), pack("1"), "c", "", duplicate},
		{pack("{ a: 1 }"), pack("{ b: 1 }"), "c", "", duplicate},
		{pack("{ '${p.a}': 1 }"), pack("{ '${p.b}': 1 }"), "c", "", duplicate},
		{pack("{ '${p.a}': 1 }"), pack("{ '${p.a}': 2 }"), "c", "", duplicate},
		{pack("1"), `{"name": "shared", "properties": {"recipes": {}}}`, "c", "", duplicate},
	} {
		second := "b/pack.bicep"
		if json.Valid([]byte(test.b)) {
			second = "b/pack.json"
		}

		ws := loadFiles(t, files{
			"a/pack.bicep": test.a, second: test.b,
			test.directory + "/env.json": `[{"name": "prod", "properties": {"recipePacks": ["/packs/Shared"]}}]`,
		}, workspace.Options{})
		test.problem.check(t, ws)

		got := ""
		for _, p := range ws.Environments[0].Packs {
			got += p.Range.File
		}

		expect(t, test.a+test.b, got, test.want)
		expect(t, "unattached packs", len(ws.UnattachedPacks("A.B/c")), 0)
		expect(t, "used files", len(ws.UsedFiles()), 3)
	}
}

func TestWhatAnEnvironmentMayHave(t *testing.T) {
	for properties, want := range map[string]string{
		"":                         "borrowsCustom otherOfficial unattached",
		"recipePacks: [shared.id]": "borrowsCustom borrowsOfficial complete",
		"recipePacks: ['other'], simulated: true": "otherCustom otherOfficial simulated unattached",
		"recipePacks: ['Default','shared',p.id]":  "borrowsCustom otherCustom otherOfficial",
		"recipePacks: [p.id], simulated: p.on":    "borrowsCustom borrowsOfficial otherCustom otherOfficial unattached",
	} {
		ws := loadFiles(t, files{"a.bicep": "param p object\n" + packWith("") + environmentWith(properties)},
			workspace.Options{})
		e := ws.Environments[0]

		facts := map[string]bool{
			"complete": e.Complete, "simulated": e.IsSimulated(), "unattached": len(ws.UnattachedPacks("a.b/C")) > 0,
			"borrowsCustom": e.MayBorrow("X.Y/z"), "borrowsOfficial": e.MayBorrow("Radius.Data/z"),
			"otherCustom": e.MayHaveOtherRecipe("X.Y/z"), "otherOfficial": e.MayHaveOtherRecipe("Radius.Data/z"),
		}
		maps.DeleteFunc(facts, func(_ string, holds bool) bool { return !holds })
		expect(t, properties, strings.Join(slices.Sorted(maps.Keys(facts)), " "), want)
	}
}

func TestDeferredOverridesMayReplaceParameters(t *testing.T) {
	for overrides, want := range map[string]bool{
		"p": true, "{ ...p }": true, "{ 'A.B/c': {}, ...p }": true, "{ ...p, 'A.B/c': {} }": false, "{}": false,
	} {
		code := "param p object\n" + packWith("parameters: { a: 1 }") + environmentWith("recipeParameters: "+overrides)
		ws := loadFiles(t, files{"a.bicep": code}, workspace.Options{})
		parameters := ws.Environments[0].Recipe("A.B/c", ws.Packs...).Parameters.Value
		expect(t, overrides, value.IsDeferred(value.Lookup(parameters, "a")), want)
	}
}

func TestLoadedYAML(t *testing.T) {
	for contents, want := range map[string]bool{
		"a: [1, b]": true, "a: 1.5": false, "a: 0755": false, "a: 1\n---\na: 2": false,
	} {
		ws := loadFiles(t, files{
			"x/y/a.bicep":   packWith("parameters: { a: loadYamlContent('../data/v.yaml') }"),
			"x/data/v.yaml": contents, "other/v.yaml": "",
		}, workspace.Options{})

		expect(t, contents, value.IsWhollyKnown(ws.Packs[0].Recipes[0].Parameters.Value), want)
		expect(t, "used files", ws.UsedFiles(), map[string]bool{"x/y/a.bicep": true, "x/data/v.yaml": true})
	}
}

func TestOwnersOfManifestProblems(t *testing.T) {
	const definition = "{ apiVersions: { 2026-01-01: { schema: {} } } }"

	// The results say whether a problem concerns the valid type, and a type that is not defined.
	for rest, want := range map[string][]bool{
		"  a-b: " + definition:        {false, true},
		"  other: { apiVersions: 1 }": {false, false}, "extra: 1": {true, true},
	} {
		ws := loadFiles(t, files{
			"types.yaml": "namespace: A.B\ntypes:\n  c: " + definition + "\n" + rest,
			"a.bicep":    strings.Replace(packWith(""), "A.B/c", "a.b/C", 1),
		}, workspace.Options{})
		expect(t, "type of the recipe", ws.Packs[0].Recipes[0].ResourceType, "A.B/c")

		for i, name := range []string{"A.B/c", "A.B/undefined"} {
			used := workspace.Usage{}
			used.Add(ws.TypeOwners(ws.Types.Find(name, ""))...)
			expect(t, rest+": "+name, used.Has(ws.Problems[0].Owner), want[i])
		}
	}
}

func TestEnvironmentSelectors(t *testing.T) {
	code := strings.Replace(environmentWith(""), "prod", "symbol", 1)
	ws := loadFiles(t, files{"a.bicep": code}, workspace.Options{})

	for selector, want := range map[string]bool{"PROD": true, "/a/prod": true, "symbol": true, "/a/dev": false} {
		selected, err := ws.Select(selector)
		got := []bool{len(selected) == 1, err == nil, ws.Environments[0].IsSelectedBy(selector)}
		expect(t, selector, got, []bool{want, want, want})
	}
}

func TestImportIsFoundOnlyByItsPath(t *testing.T) {
	ws := loadFiles(t, files{
		"prod/a.bicep": packWith("parameters: { a: loadJsonContent('v.json') }"), "dev/v.json": "1", "v.json": "2",
	}, workspace.Options{})

	expect(t, "is deferred", value.IsDeferred(ws.Packs[0].Recipes[0].Parameters.Get("a").Value), true)
}
