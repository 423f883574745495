// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package workspace_test

import (
	"strings"
	"testing"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/workspace"
)

// The expectations are what Bicep 0.29 compiles each form to, given that the ID of a resource of
// Radius is known only once it is deployed.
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
var joined = concat([shared.id], extra)
var settings = { recipePacks: [shared.id] }
var constants = { recipePacks: ['shared'] }
var mixed = { recipePacks: names, other: shared.id }
`

	for want, all := range map[outcome][]string{
		{}: {
			"{}", "{ recipePacks: null }", "{ recipePacks: [] }", "{ recipePacks: empty }",
			"{ recipePacks: [shared.id] }", "{ recipePacks: (any(['shared'])) }",
			"{ recipePacks: [on ? shared.id : 'other'] }", "{ recipePacks: ids }", "{ recipePacks: alias }",
			"settings", "union({}, {})", "{ recipePacks: [shared.id], providers: { ...open } }",
		},
		reports(workspace.ErrComputedPacks): {
			"{ recipePacks: extra }", "{ recipePacks: none }", "{ recipePacks: on ? [] : [shared.id] }",
			"{ recipePacks: open.packs }", "{ recipePacks: names }",
			"{ recipePacks: concat([shared.id], none) }", "{ recipePacks: joined }",
			"{ recipePacks: on ? [shared.id] : [] }", "{ recipePacks: [shared.id, ...none] }",
			"{ recipePacks: [for name in extra: name] }", "{ recipePacks: settings.recipePacks }",
			"open", "constants", "mixed", "union(settings, {})", "{ ...open, recipePacks: [shared.id] }",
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
