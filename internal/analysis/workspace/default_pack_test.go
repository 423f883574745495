// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package workspace_test

import (
	"strings"
	"testing"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/workspace"
)

// The expectations are what Bicep compiles each form to. The types of Radius mark the ID and the name
// of a resource as known before it is deployed.
func TestPacksThatRadDeployReplaces(t *testing.T) {
	head := packWith("") + `
param extra array = ['other']
param none array = []
param on bool = true
param open object
var empty = []
var names = ['shared']
var ids = [shared.id]
var alias = ids
var byName = [shared.name, other.name]
var looped = [many[0].id]
var outputs = [shared.id, other.outputs.id]
var outputAlias = outputs
var loopedOutputs = [others[0].outputs.name]
var stored = [shared.properties.name]
var joined = concat([other.outputs.id], extra)
var settings = { recipePacks: [shared.id] }
var inlined = { recipePacks: [other.outputs.id] }
var constants = { recipePacks: ['shared'] }
var mixed = { recipePacks: names, other: other.outputs.id }
var onlyProviders = { providers: {} }
resource many 'Radius.Core/recipePacks@2025-08-01-preview' existing = [for name in extra: { name: name }]
module other 'br:a.io/m:1' = {}
module others 'br:a.io/m:1' = [for name in extra: {}]
`

	for want, all := range map[outcome][]string{
		{}: {
			"{}", "{ recipePacks: null }", "{ recipePacks: [] }", "{ recipePacks: empty }",
			"{ recipePacks: [shared.id] }", "{ recipePacks: (any(['shared'])) }",
			"{ recipePacks: [on ? shared.id : 'other'] }", "{ recipePacks: [shared.id], providers: { ...open } }",
			"{ recipePacks: outputs }", "{ recipePacks: outputAlias }", "{ recipePacks: loopedOutputs }",
			"{ recipePacks: stored }", "inlined",
		},
		reports(workspace.ErrComputedPacks): {
			"{ recipePacks: extra }", "{ recipePacks: none }", "{ recipePacks: on ? [] : [shared.id] }",
			"{ recipePacks: open.packs }", "{ recipePacks: names }",
			"{ recipePacks: ids }", "{ recipePacks: alias }", "{ recipePacks: byName }", "{ recipePacks: looped }",
			"{ recipePacks: concat([shared.id], none) }", "{ recipePacks: joined }",
			"{ recipePacks: on ? [shared.id] : [] }", "{ recipePacks: [shared.id, ...none] }",
			"{ recipePacks: [for name in extra: name] }", "{ recipePacks: settings.recipePacks }",
			"open", "settings", "constants", "mixed", "union(settings, {})", "{ ...open, recipePacks: [shared.id] }",
			"onlyProviders", "union(onlyProviders, {})", "{ ...onlyProviders }",
		},
	} {
		for _, properties := range all {
			t.Run(properties, func(t *testing.T) {
				code := head + strings.Replace(environmentWith(""), "{  }", properties, 1)
				want.check(t, loadFiles(t, files{"env.bicep": code}, workspace.Options{}))

				inModule := files{"env.bicep": code, "main.bicep": "module m 'env.bicep' = {}"}
				outcome{}.check(t, loadFiles(t, inModule, workspace.Options{}))
			})
		}
	}
}

func TestWhoGetsTheDefaultPack(t *testing.T) {
	const call = "param p object\nmodule m 'env.bicep' = { params: { p: p } }"

	open := "param p object\n" + environmentWith("...p")

	for name, test := range map[string]struct {
		files    files
		packs    int
		complete bool
	}{
		"top level":     {files{"env.bicep": environmentWith("")}, 1, true},
		"JSON":          {files{"env.json": `{"name": "prod", "properties": {"recipePacks": []}}`}, 1, true},
		"module":        {files{"env.bicep": environmentWith(""), "main.bicep": call}, 0, true},
		"empty list":    {files{"env.bicep": environmentWith("recipePacks: []"), "main.bicep": call}, 0, true},
		"listed":        {files{"env.bicep": environmentWith("recipePacks: ['default']"), "main.bicep": call}, 1, true},
		"may have list": {files{"env.bicep": open, "main.bicep": call}, 0, false},
	} {
		test.files["pack.bicep"] = strings.ReplaceAll(packWith(""), "shared", "default")

		e := loadFiles(t, test.files, workspace.Options{}).Environments[0]
		expect(t, name, []any{len(e.Packs), e.Complete}, []any{test.packs, test.complete})
	}
}
