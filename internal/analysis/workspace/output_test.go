// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package workspace_test

import (
	"strings"
	"testing"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/module"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/workspace"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/testing/fixture"
)

func TestEffectOfOutputs(t *testing.T) {
	const (
		plain  = "output host string = 'h'\n"
		secure = "@secure()\n" + plain
		result = "output result object = "
	)

	for _, test := range []struct {
		outputs, module string
		want            workspace.Effect
		secrets         bool
	}{
		{"{}", "", workspace.Undetermined, true},
		{"{ host: 'a' }", "", workspace.Sets, true},
		{"{ port: 'host' }", plain, workspace.Leaves, false},
		{"{ host: 'host' }", secure, workspace.Diverts, true},
		{"{ host: 'other' }", secure, workspace.Sets, false},
		{"{ secrets: { a: 'host' } }", plain, workspace.Leaves, true},
		{"{ secrets: {} }", plain, workspace.Sets, false},
		{"{ secrets: { ...open } }", plain, workspace.Leaves, true},
		{"open", plain, workspace.Sets, true},
		{"null", secure, workspace.Diverts, true},
		{"null", "output port int = 1", workspace.Leaves, false},
		{"null", secure + result + "{ values: { host: 'h' } }", workspace.Sets, false},
		{"null", plain + result + "{ secrets: { host: 'h' } }", workspace.Leaves, true},
	} {
		m, _ := module.Parse(fixture.Files(files{"main.bicep": test.module}))
		options := workspace.Options{FindModule: func(module.Language, string) *module.Module { return m }}
		ws := loadFiles(t, files{"a.bicep": "param open object\n" + packWith("outputs: "+test.outputs)}, options)

		r := ws.Packs[0].Recipes[0]
		expect(t, test.outputs+test.module,
			[]any{r.EffectOn("host"), r.MayReturnSecrets()}, []any{test.want, test.secrets})
	}
}

func TestRadiusSetsTheReferenceOfAnImage(t *testing.T) {
	for resourceType, want := range map[string]workspace.Effect{
		"Radius.Compute/containerImages": workspace.Sets,
		"Acme.Compute/containerImages":   workspace.Leaves,
	} {
		pack := strings.Replace(packWith("outputs: { port: 'port' }"), "A.B/c", resourceType, 1)
		r := loadFiles(t, files{"a.bicep": pack}, workspace.Options{}).Packs[0].Recipes[0]

		expect(t, resourceType, r.EffectOn("imageReference"), want)
		expect(t, resourceType, r.EffectOn("tag"), workspace.Leaves)
	}
}

func TestModuleOfRecipe(t *testing.T) {
	type modules = map[string]*module.Module

	passed := &module.Module{Language: module.Bicep, Inputs: map[string]*module.Input{"context": {}}}
	found := &module.Module{}

	pack := packWith("kind: 'bicep'")

	for _, test := range []struct {
		modules modules
		want    *module.Module
		problem outcome
	}{
		{modules{"a.io/m": {}, "a.io/m:1": passed}, passed, blocks(workspace.ErrOption)},
		{modules{"a.io/m": {Language: module.Terraform}}, nil, blocks(workspace.ErrOption)},
		{modules{"a.io/m": passed}, passed, outcome{}},
		{modules{"a.io/m:2": passed}, found, blocks(workspace.ErrOption)},
		{modules{"optional": passed}, found, reports(workspace.ErrOption)},
	} {
		ws := loadFiles(t, files{"a.bicep": pack}, workspace.Options{
			Modules: test.modules, OptionalModules: []string{"optional"},
			FindModule: func(module.Language, string) *module.Module { return found },
		})
		test.problem.check(t, ws)

		if r := ws.Packs[0].Recipes[0]; r.Module != test.want || r.TakesContext() != (test.want == passed) {
			t.Errorf("%v: module = %v, want %v", test.modules, r.Module, test.want)
		}
	}
}
