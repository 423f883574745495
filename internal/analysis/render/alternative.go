// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package render

import (
	"errors"
	"slices"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/bicep/eval"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/bicep/syntax"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/schema"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// checkAlternatives validates the resources and branches that other values of the parameters would
// select. It repeats a deployment as if no parameter had a default, and returns the new one.
func checkAlternatives(original *deployment) *deployment {
	entrypoint := original.entrypoint
	d := newDeployment(original.ws, entrypoint, original.injection, original.target)

	config := d.evalConfig()
	config.IgnoreDefaults = true

	// Without parameters that the user sets, conditions hardly ever have two outcomes.
	hasChoices := slices.ContainsFunc(entrypoint.File.Decls, func(decl syntax.Decl) bool {
		_, isParam := decl.(*syntax.Param)
		_, isModule := decl.(*syntax.Module)

		return isModule || (isParam && config.Implicit[decl.Symbol()] == nil)
	})
	if !hasChoices {
		return d
	}

	var diags diag.Diagnostics

	for _, instance := range eval.New(entrypoint.File, config).Instances() {
		if err := instance.Err(); err != nil && errors.Is(err, eval.ErrMissingModule) {
			diags = append(diags, err)
		}

		if instance.Resource == nil || instance.Resource.Existing || instance.IsDisabled() {
			continue
		}

		r := d.evaluate(instance)
		d.resources = append(d.resources, r)

		if r.class == managed && r.Err() == nil {
			diags = append(diags, r.validateType()...)
			diags = append(diags, d.validateIDs(r)...)
		}

		if properties := r.Body().Get("properties"); r.schema != nil && properties.Exists() {
			v := &alternativeValidator{resource: r, seen: map[alternative]bool{}}
			v.validate(r.schema, nil, properties)
			diags = append(diags, v.diags.Errors()...)
		}
	}

	// Whether such a resource has a recipe is for the deployment that enables it to say.
	d.problems = nil
	d.report(entrypoint.Owner, diags...)
	d.markSensitiveLines()

	return d
}

// An alternativeValidator validates the values that the properties of a resource may or may not
// have: the branches of deferred conditionals, and the elements that a deferred spread may replace.
type alternativeValidator struct {
	resource *resource
	seen     map[alternative]bool
	diags    diag.Diagnostics
}

// An alternative identifies a value, which many conditionals may share through variables.
type alternative struct {
	schema *schema.Schema
	key    diag.Range
}

// validate validates n, which is at the given path in the properties, and its alternatives.
func (v *alternativeValidator) validate(s *schema.Schema, path *value.Path, n source.Node) {
	// A blank value usually stands for a case that the author has ruled out.
	if value.IsBlank(n.Value) || v.seen[alternative{s, n.Key}] {
		return
	}

	v.seen[alternative{s, n.Key}] = true
	v.diags = append(v.diags, v.resource.validateValue(s, path, n)...)

	n.Override = nil
	v.descend(s, path, n)
}

func (v *alternativeValidator) descend(s *schema.Schema, path *value.Path, n source.Node) {
	if s == nil {
		return
	}

	if n.Override != nil {
		v.validate(s, path, n)
		return
	}

	// The condition of the resource may rule out a branch.
	if v.resource.IsCertain() {
		for _, branch := range n.Branches {
			v.validate(s, path, branch)
		}
	}

	for key, element := range n.Fields() {
		elementSchema, _ := s.Element(key)
		v.descend(elementSchema, path.Child(key), element)
	}

	for _, entry := range n.Rest() {
		if !entry.Node.Spread && s.Additional != nil {
			v.validate(s.Additional, path.Child(entry.Label), entry.Node)
		}
	}

	for i, item := range n.Items() {
		if !item.Spread {
			v.descend(s.Items, path.Item(i), item)
		}
	}
}
