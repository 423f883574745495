// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package workspace

import (
	"cmp"
	"slices"
	"strings"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/bicep/eval"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// An Environment is a Radius environment. One that has only Packs stands for any environment that
// uses those packs.
type Environment struct {
	Declaration

	// Packs lists those of its packs that are in the workspace. Complete reports whether that is
	// all of them; the others may be deployed already.
	Packs    []*Pack
	Complete bool
}

// Providers returns the property "providers", as written.
func (e *Environment) Providers() source.Node { return e.Properties.Get("providers") }

// RecipeParameters returns the property "recipeParameters", as written.
func (e *Environment) RecipeParameters() source.Node { return e.Properties.Get("recipeParameters") }

// Recipes returns the recipes of the environment with their merged parameters, sorted by type, and
// the problems that make them incomplete. Of two recipes for one type, it returns the first.
//
// It follows pkg/recipes/configloader/environment.go in Radius, which ignores case when it looks
// for a recipe, but not when it looks for recipeParameters.
func (e *Environment) Recipes() ([]*Recipe, diag.Diagnostics) {
	var (
		recipes []*Recipe
		diags   diag.Diagnostics
	)

	byType := map[string]*Recipe{}

	for _, pack := range e.Packs {
		diags = append(diags, pack.blockers...)

		for _, recipe := range pack.Recipes {
			key := strings.ToLower(recipe.Type)
			if first := byType[key]; first != nil {
				diags = append(diags, diag.Errorf(ErrDuplicateRecipe, recipe.Definition.Key,
					"There are two recipes for the type %s: also in %s. "+
						"Remove one, or use them in different environments.",
					diag.Quote(recipe.Type), first.Definition.Key))

				continue
			}

			override := e.RecipeParameters().Get(recipe.Type)
			if value.IsDeferred(override.Value) {
				diags = append(diags, notEvaluated(override, "recipeParameters"))
				override = source.Node{}
			}

			merged := *recipe
			merged.Environment = e
			merged.Parameters = MergeParameters(recipe.PackParameters, override)

			if rest, ok := e.deferredOverride(recipe.Type); ok {
				merged.Parameters = MergeParameters(merged.Parameters, rest)
			}

			byType[key] = &merged
			recipes = append(recipes, &merged)
		}
	}

	slices.SortFunc(recipes, func(a, b *Recipe) int { return cmp.Compare(a.Type, b.Type) })

	return recipes, append(diags, e.blockers...)
}

// deferredOverride returns the deferred value, if any, that may add the recipeParameters of a type
// or replace those that are written.
func (e *Environment) deferredOverride(resourceType string) (source.Node, bool) {
	all := e.RecipeParameters()
	if value.IsDeferred(all.Value) {
		return all, true
	}

	written := all.Get(resourceType)
	isFinal := written.Exists() && written.Override == nil

	if rest := all.Rest(); len(rest) > 0 && !isFinal {
		return all.WithValue(&value.Deferred{Source: "${recipeParameters}", Reason: rest[0].Reason}), true
	}

	return source.Node{}, false
}

func (l *loader) addEnvironment(decl Declaration) {
	e := &Environment{Declaration: decl}
	l.Environments = append(l.Environments, e)

	// Diagnostics inside recipeParameters are reported with their recipes.
	l.report(eval.Diagnostics(e.Providers(), e.Properties.Get("recipePacks"))...)

	if d := eval.Diagnostic(e.RecipeParameters().Value); d != nil {
		l.report(d)
	}

	for resourceType, override := range e.RecipeParameters().Fields() {
		l.overrides[resourceType] = append(l.overrides[resourceType], override)
	}
}

// linkPacks finds the packs of an environment.
func (l *loader) linkPacks(e *Environment) {
	list := e.Properties.Get("recipePacks")

	// rad deploy adds the default pack (pkg/cli/cmd/deploy/deploy.go).
	if value.IsNull(list.Value) {
		list = list.WithValue(value.List{value.String("default")})
	}

	if !list.IsArray() {
		if !value.IsDeferred(list.Value) || packWithID(list.Value) != nil {
			l.report(list.Errorf(ErrInvalidField, "recipePacks must be a list, such as [pack.id]."))
		}

		return
	}

	e.Complete = true

	for _, item := range list.Items() {
		pack := l.resolvePack(item, e.Properties.Range.File)

		if pack == nil {
			e.Complete = false
		} else if !slices.Contains(e.Packs, pack) {
			e.Packs = append(e.Packs, pack)
		}
	}
}

// resolvePack returns the pack that an element of recipePacks in the given file refers to, or nil
// if it is not in the workspace.
func (l *loader) resolvePack(item source.Node, file string) *Pack {
	if nameOrID, ok := item.AsString(); ok {
		return l.findPack(nameOrID, file)
	}

	resource := packWithID(item.Value)

	if whole := packWithID(item.Get("id").Value); whole != nil {
		l.report(item.Errorf(ErrInvalidField, "A recipe pack is listed by its ID: write %s.id.", whole.Symbol()))
		resource = whole
	}

	if name, ok := l.packNames[resource]; ok {
		return l.findPack(name, file)
	}

	return nil
}

// Overrides returns the recipeParameters that the environments set for a resource type.
func (w *Workspace) Overrides(resourceType string) []source.Node { return w.overrides[resourceType] }

// EnvironmentNames returns the names of all environments, in order of declaration.
func (w *Workspace) EnvironmentNames() []string {
	names := make([]string, len(w.Environments))
	for i, e := range w.Environments {
		names[i] = e.Name
	}

	return names
}

// Select returns the environment with the given name, symbol or ID, or an error if there is none.
// For "", it returns an environment that has all packs and nothing else. It does the same for an ID
// if the workspace has no environments, since that one is deployed already.
func (w *Workspace) Select(selector string) (*Environment, *diag.Diagnostic) {
	name := lastSegment(selector)

	isID := name != selector
	if name == "" || isID && len(w.Environments) == 0 {
		return &Environment{Packs: w.Packs}, nil
	}

	for _, e := range w.Environments {
		if e.Name == name || e.Symbol == name {
			return e, nil
		}
	}

	return nil, diag.Newf("There is no environment %s. The files have %s.",
		diag.Quote(name), cmp.Or(diag.QuotedList(w.EnvironmentNames(), "and"), "none"))
}

// Recipes is like [Environment.Recipes] for the environment that [Workspace.Select] returns. It
// returns an error if the recipes are incomplete, or if none of the environment's packs is in the
// workspace.
func (w *Workspace) Recipes(selector string) ([]*Recipe, *diag.Diagnostic) {
	e, err := w.Select(selector)
	if err != nil {
		return nil, err
	}

	recipes, diags := e.Recipes()

	switch {
	case len(diags) > 0:
		return nil, diags[0]
	case len(e.Packs) == 0:
		return nil, w.NoRecipesError(selector)
	default:
		return recipes, nil
	}
}

// DeclaresPacks reports whether the workspace has a pack, even one that is not deployed.
func (w *Workspace) DeclaresPacks() bool { return len(w.Packs) > 0 || w.disabledPack != "" }

// NoRecipesError explains why the selected environment has no recipes.
func (w *Workspace) NoRecipesError(selector string) *diag.Diagnostic {
	switch {
	case len(w.Diagnostics) > 0:
		return w.Diagnostics[0]

	case w.disabledPack != "":
		return diag.Newf("The condition of the recipe pack %s is false, and there is no other. "+
			"Pass the parameters that it depends on.", diag.Quote(w.disabledPack))

	case selector != "":
		return diag.Newf("The recipe packs of the environment %s are in none of the files. Pass their files too.",
			diag.Quote(selector))

	default:
		return diag.Newf("There is no recipe in the files. Pass the file that declares a resource of the type %s.",
			PackType)
	}
}
