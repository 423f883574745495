// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package workspace_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/bicep/eval"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/workspace"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/testing/fixture"
)

type files = map[string]string

// coreResource returns one line that declares a resource of Radius.Core, named like its symbol.
func coreResource(resourceType, name, properties string) string {
	return fmt.Sprintf("resource %s 'Radius.Core/%s@2025-08-01-preview' = { name: '%[1]s', properties: { %[3]s } }\n",
		name, resourceType, properties)
}

func packWith(fields string) string {
	return coreResource("recipePacks", "shared", "recipes: { 'A.B/c': { source: 'a.io/m:1', "+fields+" } }")
}

func environmentWith(properties string) string {
	return coreResource("environments", "prod", properties)
}

func when(condition, resource string) string {
	return strings.Replace(resource, "=", "= if ("+condition+")", 1)
}

func loadFiles(t *testing.T, contents files, options workspace.Options) *workspace.Workspace {
	t.Helper()

	ws, err := workspace.Load(fixture.Files(contents), options)
	if err != nil {
		t.Fatal(err)
	}

	return ws
}

// An outcome is the only problem of a workspace. It is zero if there is none.
type outcome struct {
	cause    error
	blocking bool
}

func reports(cause error) outcome { return outcome{cause, false} }

func blocks(cause error) outcome { return outcome{cause, true} }

func (want outcome) check(t *testing.T, ws *workspace.Workspace) {
	t.Helper()

	if len(ws.Problems) == 0 && want.cause != nil {
		t.Errorf("no problem, want %v", want.cause)
	}

	for _, p := range ws.Problems {
		if !errors.Is(p, want.cause) || p.Blocking != want.blocking || p.Range != ws.Problems[0].Range {
			t.Errorf("%v (%v, blocking: %t), want one %v, blocking: %t",
				p, p.Cause, p.Blocking, want.cause, want.blocking)
		}

		if p.Owner != nil && workspace.NewOwner(p.Owner).IsBlocked() != want.blocking {
			t.Errorf("%v: IsBlocked() = %t", p, !want.blocking)
		}
	}
}

func expect[T any](t *testing.T, subject string, got, want T) {
	t.Helper()

	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("%s (-want +got):\n%s", subject, diff)
	}
}

func TestProblemsOfDeclarations(t *testing.T) {
	const head = "param blank string = ''\nparam bad string = '-'\nparam open object\n"

	pack, env := packWith(""), environmentWith
	edit := func(before, after string) string { return strings.Replace(env(""), before, after, 1) }
	loop := func(n string) string { return strings.TrimSpace(edit("=", "= [for i in range(0, "+n+"):")) + "]" }

	for want, declarations := range map[outcome][]string{
		{}: {
			edit("preview", "PREVIEW"), edit("'prod'", "blank"), edit("'prod'", "open.name"),
			edit("'prod'", "'"+strings.Repeat("a", 63)+"'"), loop("100"),
			when("false", coreResource("applications", "a_b", "")), when("false", edit("'prod'", "''")),
			env("recipePacks: [open.pack], simulated: true"), pack + env("recipePacks: [shared.id, 'SHARED', 'other']"),
			env("recipeParameters: { 'A.B/c': { a: mystery('{{context.resource.name}}') } }"),
			packWith("parameters: { a: mystery() ? '{{context.resource.name}}' : 'b' }"),
			pack + "resource r 'Radios.Core/environments@1' = { name: 'r' }",
		},
		reports(workspace.ErrInvalidCoreResource): {
			edit("2025", "2023"), edit("'prod'", "''"), edit("'prod'", "bad"), edit("'prod'", "'a-'"),
			edit("'prod'", "'"+strings.Repeat("a", 64)+"'"), coreResource("applications", "a_b", ""),
		},
		reports(workspace.ErrUnknownCoreType): {edit("2025", "2027"), edit("-preview", "")},
		reports(workspace.ErrInvalidField): {
			env("recipePacks: 'a'"), pack + env("recipePacks: shared.id"), pack + env("recipePacks: [shared]"),
		},
		blocks(workspace.ErrInvalidField): {
			edit("properties", "propertes"), env("recipePack: []"), coreResource("recipePacks", "p", ""),
			coreResource("recipePacks", "p", "recipes: { 'A.B/c': 1 }"),
		},
		reports(workspace.ErrMisplacedKey): {
			env("recipes: {}"), coreResource("recipePacks", "p", "recipes: {}, providers: {}"),
		},
		reports(workspace.ErrUnknownPack): {pack + env("recipePacks: ['shaerd']")},
		blocks(workspace.ErrDuplicate): {
			coreResource("recipePacks", "p", "recipes: { 'A.B/c': {}, 'a.b/C': {} }"),
			pack + strings.ReplaceAll(pack, "shared", "other") + env("recipePacks: [shared.id, other.id]"),
		},
		blocks(source.ErrTooComplex): {loop("101")},
		reports(eval.ErrSkipped):     {packWith("parameters: { a: mystery('{{context.resource.name}}') }")},
		blocks(eval.ErrSkipped): {
			coreResource("recipePacks", "p", "...open"), coreResource("recipePacks", "p", "recipes: { ...open }"),
		},
		blocks(eval.ErrUndeclared): {
			when("nope", pack), packWith("kind: nope"), packWith("parameters: { a: nope }"), edit("'prod'", "nope"),
			env("...nope"), env("providers: nope"), env("recipePacks: [nope]"), env("recipeParameters: nope"),
			env("recipeParameters: { ...nope }"), env("recipeParameters: { 'A.B/c': { a: nope } }"),
		},
	} {
		for _, code := range declarations {
			t.Run(code, func(t *testing.T) {
				want.check(t, loadFiles(t, files{"a.bicep": head + code}, workspace.Options{}))
			})
		}
	}
}
