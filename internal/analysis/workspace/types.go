// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package workspace

import (
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/resourcetype"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
)

// A typeKey identifies a type in a manifest or, without a name, the manifest as a whole.
type typeKey struct{ file, name string }

func (l *loader) loadManifests(files, fallbacks []*source.File) {
	manifests := parseManifests(files)
	l.files.markUsed(files...)

	isName := map[diag.Range]bool{}

	for i, manifest := range manifests {
		whole := NewOwner(nil)
		l.typeOwners[typeKey{file: files[i].Name}] = whole

		for _, t := range manifest.Types {
			l.typeOwners[typeKey{files[i].Name, t.Name}] = NewOwner(whole)
			isName[t.Range] = true
		}
	}

	types, diags := resourcetype.NewRegistry(manifests, parseManifests(fallbacks)...)
	l.Types = types

	for _, d := range diags {
		owner := l.typeOwners[typeKey{d.Range.File, d.ResourceType}]
		l.report(owner, d)

		if d.ResourceType == "" || isName[d.Range] {
			l.brokenManifests = append(l.brokenManifests, owner)
		}
	}
}

// linkTypes finds the type of each recipe.
func (l *loader) linkTypes() {
	for _, pack := range l.Packs {
		for _, recipe := range pack.Recipes {
			if t := l.Types.Find(recipe.Type, recipe.Definition.Range.File); t != nil {
				recipe.ResourceType = t.Name
			}

			// Definitions in different directories conflict only for a file that is equally near to both.
			if tie := l.Types.Tie(recipe.Type, recipe.Definition.Range.File); tie != nil {
				l.report(recipe.Owner, tie)
			}
		}
	}
}

func parseManifests(files []*source.File) []*resourcetype.Manifest {
	manifests := make([]*resourcetype.Manifest, len(files))
	for i, file := range files {
		manifests[i] = resourcetype.Parse(file)
	}

	return manifests
}

// HasManifests reports whether the files have a manifest, apart from [Options.Types].
func (w *Workspace) HasManifests() bool { return len(w.typeOwners) > 0 }

// TypeOwners returns the owners that a lookup in [Workspace.Types] uses, given its result. Unless
// that is one of the workspace's own types, a broken manifest or a type with an invalid name may
// have been meant to define it.
func (w *Workspace) TypeOwners(t *resourcetype.Type) []*Owner {
	if t != nil {
		if owner := w.typeOwners[typeKey{t.Range.File, t.Name}]; owner != nil {
			return []*Owner{owner}
		}
	}

	return w.brokenManifests
}
