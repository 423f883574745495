// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package render

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/bicep/eval"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/recipecontext"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/resourcetype"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/workspace"
)

// A target is an environment to which an entrypoint or a resource may be deployed.
type target struct {
	// environment is empty, apart from its name, if it is not in the workspace.
	environment *workspace.Environment

	// id is the ID of the environment, and scope the start of the IDs of the deployed resources.
	id, scope value.Value

	// certain reports whether the user or the files name the environment.
	certain bool

	// tentative reports whether it is one of several that are tried.
	tentative bool

	// computed reports whether a resource selects its environment with Bicep code that is deferred.
	// The environment of the deployment then stands in for it, but may be the wrong one.
	computed bool
}

// targetsOf returns the environments to which an entrypoint may be deployed, which are at least
// one. It returns an error if the options name an environment that does not exist.
func targetsOf(
	ws *workspace.Workspace, entrypoint *workspace.Entrypoint, options Options,
) ([]target, *diag.Diagnostic) {
	var candidates []*workspace.Environment

	selector := options.Environment
	if selector != "" {
		selected, err := ws.Select(selector)
		if err != nil {
			return nil, err
		}

		candidates = selected
	}

	// The parameter "environment" decides where resources go, whatever rad deploy is told.
	passed := ws.Parameters["environment"]
	if value.IsNull(passed) {
		passed = entrypoint.Arguments.Get("environment").Value
	}

	if id, ok := passed.(value.String); ok && workspace.IsID(string(id)) {
		selector, candidates = string(id), ws.EnvironmentsNamed(string(id))
	}

	environments := workspace.Nearest(candidates, entrypoint.File.Source.Name, entrypoint)

	if selector == "" {
		for _, name := range ws.EnvironmentNames() {
			nearest := workspace.Nearest(ws.EnvironmentsNamed(name), entrypoint.File.Source.Name, entrypoint)
			environments = append(environments, nearest...)
		}
	}

	if len(environments) == 0 {
		environments = []*workspace.Environment{workspace.UndeclaredEnvironment(selector)}
	}

	targets := make([]target, len(environments))
	for i, environment := range environments {
		t := target{environment: environment, tentative: len(environments) > 1}
		t.certain = selector != "" && !t.tentative
		t.scope = groupScope(options.ResourceGroup)
		t.id = resourceID(t.scope, workspace.EnvironmentType,
			segment(environment.NameValue, "environment", errNoEnvironment))

		if workspace.IsID(selector) {
			t.id = value.String(selector)
		} else if value.IsUnknown(passed) {
			t.id = passed
		}

		if options.ResourceGroup == "" {
			t.scope = scopeOf(t.id)
		}

		targets[i] = t
	}

	return targets, nil
}

// askForTarget returns the obstacle for an entrypoint that has several targets.
func askForTarget(targets []target) *diag.Diagnostic {
	var names []string
	for _, t := range targets {
		names = append(names, t.environment.Name)
	}

	names = slices.Compact(names)
	if len(names) == 1 {
		return workspace.Tie(diag.Range{}, &targets[0].environment.Declaration, &targets[1].environment.Declaration)
	}

	return diag.Newf("The files have the environments %s. Select one with the environment option.",
		diag.QuotedList(names, "and"))
}

// targetOf returns the environment that a resource names, or else the target of the deployment. It
// returns an error if the name is ambiguous.
func (d *deployment) targetOf(r *resource) (target, *diag.Diagnostic) {
	id := value.Lookup(r.writtenProperties(), "environment")
	named := target{id: id, scope: d.target.scope, certain: true}

	if value.IsNull(id) || d.isImplicitEnvironment(id) {
		d.usesTarget = true
		return d.target, nil
	}

	if declared := d.resourceWithID(id); declared != nil && d.entrypoint.Environments[declared.Address] != nil {
		named.environment = d.entrypoint.Environments[declared.Address]
		return named, nil
	}

	name, isKnown := nameIn(id).(value.String)
	if !isKnown || recipecontext.Environment.Rejects(id) {
		d.usesTarget = true
		named.environment, named.certain, named.tentative = d.target.environment, false, d.target.tentative

		// Unlike id, this disregards a deferred spread, which hardly ever replaces the environment.
		written := r.Body().Get("properties").Get("environment").Value
		named.computed = value.IsDeferred(written) && !d.isImplicitEnvironment(written) && !isUnsetParameter(written)

		return named, nil
	}

	nearest := workspace.Nearest(d.ws.EnvironmentsNamed(string(name)), d.entrypoint.File.Source.Name, d.entrypoint)
	named.environment = cmp.Or(cmp.Or(nearest...), workspace.UndeclaredEnvironment(string(name)))

	if len(nearest) > 1 {
		at := r.Body().Get("properties").Get("environment").Key
		return named, workspace.Tie(at, &nearest[0].Declaration, &nearest[1].Declaration)
	}

	return named, nil
}

// isUnsetParameter reports whether v is just a parameter without a value. As the environment of a
// resource, it is meant to receive the one that the application is deployed to.
func isUnsetParameter(v value.Value) bool {
	deferred, ok := v.(*value.Deferred)
	if !ok {
		return false
	}

	unset, ok := errors.AsType[*eval.UnsetParameterError](deferred.Reason)

	return ok && deferred.Source == "${"+unset.Name+"}"
}

// isImplicitEnvironment reports whether id is the ID that rad deploy passes for the target, as
// opposed to one that the files spell out.
func (d *deployment) isImplicitEnvironment(id value.Value) bool {
	switch id := id.(type) {
	case value.String, *value.Deferred:
		return id == d.target.id
	default:
		return false
	}
}

// findRecipe sets the target and the recipe of a resource, or the reason why they are not known.
func (d *deployment) findRecipe(r *resource) {
	r.target, r.recipeErr = d.targetOf(r)
	if r.recipeErr != nil {
		return
	}

	environment := r.target.environment

	r.recipe, r.recipeErr = environment.Recipe(r.typeName(), environment.Packs...)
	if r.recipe == nil && r.recipeErr == nil {
		r.recipe, r.recipeErr = d.findUnattachedRecipe(r)
	}

	// An environment that defines the type differently belongs to another project.
	if r.recipe != nil && r.target.tentative {
		if resourcetype.Conflict(d.ws.Types.Find(r.typeName(), r.recipe.Pack.Range.File), r.manifest) {
			r.recipe = nil
		}
	}
}

func (d *deployment) findUnattachedRecipe(r *resource) (*workspace.Recipe, *diag.Diagnostic) {
	packs := workspace.Nearest(d.ws.UnattachedPacks(r.typeName()), d.entrypoint.File.Source.Name, d.entrypoint)
	if len(packs) < 2 {
		return r.target.environment.Recipe(r.typeName(), packs...)
	}

	if packs[0].Range == packs[1].Range && packs[0].Entrypoint != packs[1].Entrypoint {
		if ambiguity := packs[0].Entrypoint.Ambiguity; ambiguity != nil {
			return nil, ambiguity
		}
	}

	var choices []string
	for _, pack := range packs {
		choices = append(choices, fmt.Sprintf("%s in %s", diag.Quote(pack.Name), pack.Range))
	}

	return nil, r.typeErrorf(nil, "Several recipe packs have a recipe for this type: %s. "+
		"List one in the environment, or pass only one.", diag.List(choices, "and"))
}

// checkRecipe reports a resource whose environment has no recipe for it.
func (d *deployment) checkRecipe(r *resource) {
	environment := r.target.environment

	switch {
	case r.recipeErr != nil && errors.Is(r.recipeErr, workspace.ErrDuplicate):
		d.addMistakes(r.recipeErr)

	case r.recipeErr != nil:
		d.addObstacle(r.recipeErr)

	case r.recipe == nil:
		d.reportMissingRecipe(r)

	case r.target.certain && environment.Range.IsValid() && !slices.Contains(environment.Packs, r.recipe.Pack):
		d.addWarning(r.typeErrorf(ErrUnattachedPack,
			"The recipe for this type is in the pack %s, which the environment %s does not list. "+
				"Add the pack to recipePacks, unless your deployment attaches it.",
			diag.Quote(r.recipe.Pack.Name), diag.Quote(environment.Name)))
	}
}

func (d *deployment) reportMissingRecipe(r *resource) {
	environment := r.target.environment

	missing := r.typeErrorf(ErrInvalidResource, "There is no recipe for this type.")
	missing.Advice = "Pass the file of the recipe pack that has one."

	if environment.Complete {
		missing.Advice = "Add one to a recipe pack of the environment " + diag.Quote(environment.Name) + "."
	}

	// If the pack misspells the type, the finding belongs there.
	similar := nearMiss(r.typeName(), d.ws.RecipeTypes())
	packHasTypo := r.manifest != nil && similar != "" && !d.ws.Types.Has(similar)

	if packHasTypo {
		missing.Advice = "A recipe pack has one for " + diag.Quote(similar) + ", which is not a known type. " +
			"Correct the type name in the pack."
	}

	if r.target.certain && environment.Complete && r.IsCertain() && !packHasTypo {
		d.addMistakes(missing)
		return
	}

	d.addObstacle(missing)

	hasPlatform := len(d.ws.Environments) > 0 && len(d.ws.Packs) > 0
	if hasPlatform && !d.ws.HasRecipe(r.typeName()) && !packHasTypo {
		d.addWarning(r.typeErrorf(ErrNoRecipe, "The environments in these files have no recipe for this type. "+
			"Add one to a recipe pack, unless the application is deployed elsewhere."))
	}
}
