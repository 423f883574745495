// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package render

import (
	"slices"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/workspace"
)

// A Summary names the entrypoints, environments and packs that a result comes from, and the files that
// were read but left out. No convention fits every repository, so only the user can tell whether these
// are the right ones.
type Summary struct {
	// Shown has an element for each entrypoint that was rendered.
	Shown []Sources

	// NotShown lists the Bicep files whose resources were left out, because the user named others.
	NotShown []string

	// NotUsed is [workspace.Workspace.UnusedParameterFiles].
	NotUsed []string

	// Unrelated lists the entrypoints whose parameter file the user named, although no resource,
	// environment or recipe of the result comes from them.
	Unrelated []*workspace.Entrypoint
}

// Sources lists the declarations that the resources of one entrypoint were rendered with, in the
// order of their first use.
type Sources struct {
	Entrypoint *workspace.Entrypoint

	// Empty reports whether the entrypoint has no resource to show.
	Empty bool

	// Environments lists the environments of the resources. One that is not in the files has only a
	// name.
	Environments []*workspace.Environment

	// Packs lists the packs that supplied a recipe.
	Packs []*workspace.Pack
}

// sources returns what the deployment has recorded for its resources.
func (d *deployment) sources() Sources {
	s := Sources{Entrypoint: d.entrypoint, Empty: !slices.ContainsFunc(d.resources, (*resource).isShown)}

	for _, r := range d.resources {
		environment := r.target.environment

		// Such a resource needs no target, but its properties show the ID of one.
		if r.isManual() && r.isShown() {
			t, _ := d.resourceTarget(r)
			environment = t.environment
		}

		if environment != nil && environment.Name != "" && !s.hasEnvironment(environment) {
			s.Environments = append(s.Environments, environment)
		}

		if r.recipe != nil && !slices.Contains(s.Packs, r.recipe.Pack) {
			s.Packs = append(s.Packs, r.recipe.Pack)
		}
	}

	return s
}

// hasEnvironment reports whether s lists an environment. Each reference to one that is not in the
// files has its own copy.
func (s Sources) hasEnvironment(e *workspace.Environment) bool {
	return slices.ContainsFunc(s.Environments, func(other *workspace.Environment) bool {
		return other.Name == e.Name && other.Owner == e.Owner
	})
}

// addLeftOut sets the other fields once Shown is final. hidden lists the entrypoints that were not
// rendered.
func (s *Summary) addLeftOut(ws *workspace.Workspace, hidden []*workspace.Entrypoint) {
	for _, e := range hidden {
		s.NotShown = append(s.NotShown, e.File.Source.Name)
	}

	s.NotShown = slices.Compact(s.NotShown) // a file has an entrypoint for each parameter file
	s.NotUsed = ws.UnusedParameterFiles()

	for _, e := range ws.Entrypoints {
		comesFrom := func(sources Sources) bool { return sources.includes(e) }
		if ws.IsNamed(e.ParameterFile) && !slices.ContainsFunc(s.Shown, comesFrom) {
			s.Unrelated = append(s.Unrelated, e)
		}
	}
}

// includes reports whether an entrypoint is that of s, or declares one of its environments or packs.
func (s Sources) includes(e *workspace.Entrypoint) bool {
	return s.Entrypoint == e ||
		slices.ContainsFunc(s.Environments, func(env *workspace.Environment) bool { return env.Entrypoint == e }) ||
		slices.ContainsFunc(s.Packs, func(pack *workspace.Pack) bool { return pack.Entrypoint == e })
}
