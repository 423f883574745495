// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package render

import (
	"cmp"
	"errors"
	"slices"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/bicep/eval"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/module"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/resourcetype"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/workspace"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// This file turns a deployment into [Result.Calls].

// requireRecipes reports each resource whose recipe is not in the files.
func (d *deployment) requireRecipes() {
	for _, r := range d.resources {
		if r.missingRecipe != notMissing {
			d.block(r.owner, r.typeErrorf(workspace.ErrNeedsInput, "%s", d.describeMissingRecipe(r)))
		}
	}
}

// noteHiddenChanges reports the values that can change although the result does not: the properties
// that are shown as code, and whatever reads an existing resource.
func (d *deployment) noteHiddenChanges() {
	for _, r := range d.resources {
		if !r.isShown() {
			continue
		}

		note := func(n source.Node, reasons ...error) {
			if isDeferredFor(n.Value, reasons) {
				d.report(r.owner, diag.Errorf(workspace.ErrCaveat, n.Key,
					"This value is not evaluated, so a change to it may not show. %s", explain(n.Value)))
			}
		}

		note(r.Body().Get("name"), eval.ErrExisting)
		note(source.Node{Value: r.Condition, Key: r.Range()}, eval.ErrExisting)

		for path, n := range r.Body().Get("properties").Walk() {
			if r.schema == nil || r.schema.At(path).IsSensitive() { // hidden, as the user expects
				note(n, eval.ErrExisting)
			} else {
				note(n, eval.ErrExisting, eval.ErrOpaque, eval.ErrSkipped)
			}
		}

		if r.recipe != nil {
			for _, n := range r.recipe.Parameters.Walk() {
				note(n, eval.ErrExisting)
			}
		}
	}
}

// noteShadowed reports the types, environments and packs of the resources for which the files have a
// different declaration with the same name.
func (d *deployment) noteShadowed() {
	var notes diag.Diagnostics

	types, environments := map[*resourcetype.Type]bool{}, map[*workspace.Environment]bool{}
	packs := map[*workspace.Pack]bool{}

	for _, r := range d.resources {
		if r.manifest != nil {
			types[r.manifest] = true
		}

		if e := r.target.environment; e != nil && e.IsDeclared() {
			environments[e] = true
		}

		if r.recipe != nil {
			packs[r.recipe.Pack] = true
		}
	}

	for t := range types {
		if other := d.ws.Types.Other(t); other != nil {
			notes = append(notes, workspace.ShadowNote(t.Name, t.Range, other.Range))
		}
	}

	for e := range environments {
		notes = append(notes, workspace.Shadowed(e, d.ws.EnvironmentsNamed(e.Name)))

		for _, pack := range e.Packs {
			packs[pack] = true
		}
	}

	for pack := range packs {
		notes = append(notes, workspace.Shadowed(pack, d.ws.PacksNamed(pack.Name)))
	}

	d.report(d.entrypoint.Owner, slices.DeleteFunc(notes, func(note *diag.Diagnostic) bool { return note == nil })...)
}

func isDeferredFor(v value.Value, reasons []error) bool {
	deferred, ok := v.(*value.Deferred)
	return ok && slices.ContainsFunc(reasons, func(reason error) bool { return errors.Is(deferred.Reason, reason) })
}

// describeAll returns the elements of [Result.Calls]. display is [Options.Display].
func (d *deployment) describeAll(display bool) value.Map {
	all := value.Map{}

	for _, r := range d.resources {
		switch {
		case display && r.isShown():
			all[r.Address] = r.describe(display).With(d.displayFields(r))
		case r.recipe != nil:
			all[r.Address] = r.describe(display)
		}
	}

	return all
}

// isShown reports whether the resource is one of Radius's that the deployment creates.
func (r *resource) isShown() bool {
	return (r.class == managed || r.class == legacy) && !r.Resource.Existing
}

func (r *resource) describe(display bool) value.Map {
	null := value.Null{}
	orNull := func(v value.Value) value.Value { return cmp.Or[value.Value](source.Flatten(v), null) }

	fields := value.Map{
		"type": value.String(r.typeName()), "name": orNull(r.Body().Get("name").Value),
		"condition": null, "loop": orNull(r.Loop),
		"pack": null, "kind": null, "source": null,
		"parameters": null, "unresolved": value.List{}, "reasons": value.Map{},
	}

	if value.IsDeferred(r.Condition) {
		fields["condition"] = r.Condition
	}

	if r.call == nil {
		return fields
	}

	c, present := r.call, showResult
	if display {
		present = c.showMasked
	}

	// Resolve again: checkCall used the secrets and a sample name hash, which a result must not have.
	parameters, _ := c.resolve(present)
	if r.recipe.Kind == module.Terraform {
		parameters = module.EvaluateTemplates(parameters)
	}

	fields["pack"] = value.String(r.recipe.Pack.Name)
	fields["kind"] = orNull(r.recipe.Definition.Get("kind").Value)
	fields["source"] = orNull(r.recipe.Definition.Get("source").Value)
	fields["parameters"] = source.Flatten(parameters)
	fields["unresolved"], fields["reasons"] = unresolvedParameters(c.written.Value, parameters)

	return fields
}

// displayFields returns the keys that only [Options.Display] adds.
func (d *deployment) displayFields(r *resource) value.Map {
	var (
		properties value.Value = value.Null{}
		notes      value.List
	)

	note := func(text string) { notes = append(notes, value.String(text)) }

	switch {
	case r.class == legacy:
		note("The older types Applications.* are not rendered.")
	case r.schema == nil:
		note("The properties are withheld, because only the manifest of the type says which are secret.")
	default:
		written := source.Flatten(r.Body().Get("properties").Value)
		properties = r.mask(nil, overlay(source.Flatten(r.properties()), written))
	}

	switch {
	case r.missingRecipe != notMissing:
		note(d.describeMissingRecipe(r))
	case r.isManual():
		note("The type is provisioned manually, so no recipe runs.")
	case r.target.environment != nil && r.target.environment.IsSimulated():
		note("The environment is simulated, so no recipe runs.")
	}

	return value.Map{"properties": properties, "notes": notes}
}

// overlay returns the properties with their defaults, but with the written value wherever a deferred
// spread may replace one. Otherwise, changing that value would not change the result.
func overlay(withDefaults, written value.Value) value.Value {
	return value.Transform(withDefaults, func(path *value.Path, leaf value.Value) value.Value {
		if value.IsDeferred(leaf) {
			return source.Node{Value: written}.At(path).Value
		}

		return nil
	})
}

// unresolvedParameters returns the sorted names of the parameters that only a deployment completes,
// and an object with the reason for each. Its arguments are the parameters before and after they
// were flattened and resolved.
func unresolvedParameters(written, resolved value.Value) (names, reasons value.Value) {
	before, after := source.Node{Value: written}, value.MapOf(resolved)
	list, explanations := value.List{}, value.Map{}

	for _, name := range after.Keys() {
		causes := value.List{after[name]}

		parameter := before.Get(name)
		hasDeferredKey := !parameter.Exists() || value.Contains(parameter.Value, value.IsOpen)

		if hasDeferredKey || parameter.Override != nil {
			causes = append(causes, value.Lookup(written, name))
		}

		if value.HasDeferred(causes) {
			list = append(list, value.String(name))
			explanations[name] = value.String(explain(causes))
		}
	}

	return list, explanations
}
