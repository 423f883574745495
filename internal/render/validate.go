// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package render

import (
	"cmp"
	"errors"
	"maps"
	"slices"
	"strings"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/bicep/eval"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/recipecontext"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/resourcetype"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// checkUnique reports a resource that has the ID or the symbol of an earlier one.
func (d *deployment) checkUnique(r *resource) {
	symbol := r.decl.Symbol()
	key, hasID := keyOf(r.id)

	if other := d.takenIDs[key]; hasID && other != nil {
		d.reportCollision(r, other, "of this type and name")
	} else if other := d.takenSymbols[symbol]; other != nil {
		d.reportCollision(r, other, diag.Quote(symbol))
	}

	if r.condition == value.Bool(true) {
		d.takenIDs[key], d.takenSymbols[symbol] = r, r
	}
}

func (d *deployment) reportCollision(r, other *resource, description string) {
	collision := r.errorf("There is another resource %s, in %s. Rename one of them.", description, other.decl.Range())

	if r.decl.Range().File == other.decl.Range().File {
		d.mistake(collision)
		return
	}

	// The two files may belong to different deployments.
	collision.Advice = "Or pass the files of one application."
	d.obstacle(collision)
}

// reportMissingRecipe reports a resource without a recipe. That is a mistake if its type is
// misspelled, or if the workspace has all packs that could apply.
func (d *deployment) reportMissingRecipe(r *resource) {
	if len(d.recipes) == 0 {
		return // the reason is an obstacle already
	}

	resourceType := r.decl.Type.Name
	similar := d.similarType(resourceType)
	missing := r.errorAt(source.Node{Range: r.decl.Type.Range}, "There is no recipe for this type.")

	environment := value.Lookup(r.writtenProperties(), "environment")
	mayBeElsewhere := value.IsDeferred(environment) && !hasIncompleteID(environment)

	isMistake := false

	switch {
	case !d.ws.Types.Has(resourceType):
		missing.Suggest(resourceType, d.recipeTypes).
			OrAdvise("Pass the file of the recipe pack that has one or, if it needs none, of the type.")
		isMistake = similar != ""

	case similar != "" && !d.ws.Types.Has(similar):
		missing.Advice = "The recipe pack has one for " + diag.Quote(similar) + ", which is not a type: correct that."

	case d.environment.Complete && !mayBeElsewhere:
		missing.Advice = "Add one to a recipe pack of the environment."
		isMistake = true

	default:
		missing.Advice = "Pass the file of the recipe pack that has one."
	}

	if isMistake {
		d.mistake(missing)
	} else {
		d.obstacle(missing)
	}
}

// similarType returns a type that differs from name by a plural or a typo, or "".
func (d *deployment) similarType(name string) string {
	for _, candidate := range d.recipeTypes {
		if strings.TrimSuffix(candidate, "s") == strings.TrimSuffix(name, "s") {
			return candidate
		}
	}

	return cmp.Or(diag.Misspelled(name, d.recipeTypes), diag.Misspelled(name, d.ws.Types.Names()))
}

// validate returns the reasons for which deploying a resource fails.
func (d *deployment) validate(r *resource) diag.Diagnostics {
	diags := slices.Concat(d.validateType(r), d.validateConnections(r))

	for _, evalErr := range eval.Diagnostics(r.body) {
		if !errors.Is(evalErr, eval.ErrSkipped) {
			diags = append(diags, evalErr)
		}
	}

	complete := true

	for _, key := range []string{"name", "properties"} {
		if value.IsNull(value.Lookup(r.body.Value, key)) {
			diags = append(diags, r.errorf("The resource needs %q.", key))
			complete = false
		}
	}

	if complete {
		diags = append(diags, r.validateProperties()...)
	}

	return diags
}

func (d *deployment) validateType(r *resource) diag.Diagnostics {
	t := d.ws.Types.Find(r.decl.Type.Name, r.decl.Type.Range.File)
	if t == nil {
		return nil
	}

	diags := slices.Clone(t.Errors)

	if r.schema == nil {
		diags = append(diags, r.errorAt(source.Node{Range: r.decl.Type.Range},
			"The type has no API version %s. It has %s.",
			diag.Quote(r.decl.Type.Version), diag.QuotedList(slices.Sorted(maps.Keys(t.Versions)), "and")))
	}

	return diags
}

// validateConnections reports a source that is the name of a resource. Radius parses it as an ID
// (pkg/resourceutil/utils.go).
func (d *deployment) validateConnections(r *resource) diag.Diagnostics {
	var diags diag.Diagnostics

	for _, connection := range r.body.Get("properties").Get("connections").Fields() {
		target := connection.Get("source")

		// The name itself is correct where it is written, so the error is at its use.
		if name, ok := target.AsString(); ok && d.byName[name] != nil {
			diags = append(diags, r.errorAt(source.Node{Range: target.Key, Key: connection.Key},
				"A connection needs the ID of a resource, and not its name: write %s.id.",
				d.byName[name].decl.Symbol()))
		}
	}

	return diags
}

func (r *resource) validateProperties() diag.Diagnostics {
	var diags diag.Diagnostics

	properties := r.body.Get("properties")

	if application := properties.Get("application"); recipecontext.Application.Rejects(application.Value) {
		malformed := recipecontext.MalformedInput{Section: recipecontext.Application}
		diags = append(diags, r.errorAt(source.Node{Range: application.Key}, "%s", malformed.Describe("application")))
	}

	schema := cmp.Or(r.schema, &resourcetype.Schema{Kind: value.KindObject})

	for _, violation := range significant(schema.Validate(r.writtenProperties(), resourcetype.NullIsValue)) {
		n := properties.At(violation.Path)
		if violation.Problem == resourcetype.Undeclared || violation.Problem == resourcetype.Forbidden {
			n.Range = n.Key
		}

		d := r.errorAt(n, "%s", violation.Describe(cmp.Or(violation.Path.String(), "properties")))
		d.Suggestion = violation.Suggestion
		diags = append(diags, d)
	}

	return diags
}

// significant returns the violations that are mistakes. Radius ignores an undeclared property, so
// one counts only if it looks like a typo. Then it also accounts for the missing property.
func significant(violations []resourcetype.Violation) []resourcetype.Violation {
	misspelled := map[string]bool{}

	for _, v := range violations {
		if v.Problem != resourcetype.Mismatch && v.Suggestion != "" {
			misspelled[v.Path.Parent.Child(v.Suggestion).String()] = true
		}
	}

	return slices.DeleteFunc(violations, func(v resourcetype.Violation) bool {
		harmless := !v.IsRejected() && v.Suggestion == ""
		consequence := v.Problem == resourcetype.Missing && misspelled[v.Path.String()]

		return harmless || consequence
	})
}
