// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package render

import (
	"maps"
	"slices"
	"strings"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/matrix"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/module"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/workspace"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/paramresolver"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/recipecontext"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// This file validates a call against its module. It leaves out whatever does not depend on the
// resource, which package lint reports once, at the recipe.

// validate returns the reasons for which the module rejects the resolved parameters.
func (c call) validate(arguments value.Value) diag.Diagnostics {
	if c.recipe.Module == nil && c.recipe.Kind != module.Terraform {
		return nil
	}

	diags := slices.Concat(c.validateRequired(), c.validateContext())

	for name, written := range c.written.Fields() {
		isOwn := c.own.Get(name).Exists()

		switch m := c.recipe.Module; {
		case m != nil && !m.Accepts(name):
			if isOwn {
				d := c.inputErrorf(source.Node{Range: written.Key}, "The module has no input %s.", diag.Quote(name))
				d.Cause, d.Path = ErrNoSuchInput, value.PathOf(name)
				d.Sensitive = c.isSensitiveInput(d.Suggest(name, m.InputNames()).Suggestion)
				diags = append(diags, d)
			}

		case written.Override != nil || value.Contains(written.Value, value.IsOpen): // a deployment may change it

		case isOwn || !c.recipe.TakesContext() && workspace.HasExpression(written):
			diags = append(diags, c.validateArgument(name, value.Lookup(arguments, name))...)
		}
	}

	return diags
}

// withExampleHash is the [presenter] for validation, which needs the length of a name hash.
func withExampleHash(e paramresolver.Expression, result value.Value) value.Value {
	if path, ok := e.Root.(*paramresolver.Path); ok && path.IsNameHash() {
		return recipecontext.ExampleHash
	}

	return showResult(e, result)
}

func (c call) inputErrorf(at source.Node, format string, args ...any) *diag.Diagnostic {
	d := c.errorAt(at, format, args...)
	d.Cause = ErrInvalidInput

	return d
}

// validateRequired needs everything that may set a parameter: the environment, and all properties.
func (c call) validateRequired() diag.Diagnostics {
	own := value.Lookup(c.writtenProperties(), "recipe", "parameters")
	mayHaveMore := value.IsOpen(c.written.Value) || value.IsDeferred(own) || c.assumesEnvironment()

	if c.recipe.Module == nil || mayHaveMore {
		return nil
	}

	// In Terraform, a developer's null leaves the recipe's value (pkg/recipes/terraform/config).
	names := c.written.Keys()
	if c.recipe.Kind == module.Terraform {
		names = append(names, c.recipe.Parameters.Keys()...)
	}

	missing := c.recipe.Module.MissingInputs(names)
	if len(missing) == 0 {
		return nil
	}

	return diag.Diagnostics{c.inputErrorf(source.Node{Range: c.Range()},
		"The module requires %s, which neither the recipe nor the resource sets. "+
			"Set every required input in the recipe, or in the recipe.parameters of the resource.",
		diag.QuotedList(missing, "and"))}
}

const templateMessage = `Terraform reads %s as a template, and rejects it. Write "$${" for "${", and "%%%%{" for "%%{".`

// validateContext checks the properties if a Terraform module receives them all.
func (c call) validateContext() diag.Diagnostics {
	if c.recipe.Kind != module.Terraform || !c.recipe.TakesContext() {
		return nil
	}

	path, opening := module.FindFailingTemplate(c.properties())
	if opening == "" || path.Root() == "recipe" { // reported as a parameter
		return nil
	}

	subject := "the property " + diag.Quote(path.Root()) + ` in the module input "context"`

	return diag.Diagnostics{c.inputErrorf(c.Body().Get("properties").At(path), templateMessage, subject)}
}

// validateArgument validates the resolved value of a parameter.
func (c call) validateArgument(name string, argument value.Value) diag.Diagnostics {
	var diags diag.Diagnostics

	if c.recipe.Kind == module.Terraform {
		if inner, opening := module.FindFailingTemplate(argument); opening != "" {
			diags = append(diags, c.argumentErrorf(name, inner, templateMessage, "this module input"))
		}
	}

	input := c.input(name)
	if input == nil {
		return diags
	}

	for _, violation := range input.Validate(argument) {
		if c.isPlaceholder(c.originOf(value.PathOf(name).Join(violation.Path))) {
			continue
		}

		if c.isSensitiveArgument(name) {
			violation.Suggestion, violation.Misspelling = "", ""
		}

		d := c.argumentErrorf(name, violation.Path, "%s", violation.Describe("This module input"))
		d.Suggestion = violation.Suggestion

		if violation.OnlyCase {
			d.Cause = ErrInputCase
		}

		diags = append(diags, d)
	}

	return diags
}

// input returns the input that a parameter sets, or nil if it or the module is not known.
func (r *resource) input(name string) *module.Input {
	if r.recipe == nil || r.recipe.Module == nil {
		return nil
	}

	return r.recipe.Module.Input(name)
}

// argumentErrorf returns an error about the value at a path in a resolved parameter.
func (c call) argumentErrorf(name string, inner *value.Path, format string, args ...any) *diag.Diagnostic {
	path := value.PathOf(name).Join(inner)

	d := c.inputErrorf(c.originOf(path), format, args...)
	d.Path, d.Sensitive = path, c.isSensitiveArgument(name)

	// The keys of a sensitive value may be secret too.
	for d.Sensitive && !c.written.At(d.Path).Exists() {
		d.Path = d.Path.Parent
	}

	return d
}

// originOf returns what the application has written for the value at a path of the parameters. If it
// has written several values, the result is the declaration of the resource. If it has written none,
// the mistake is the recipe's.
func (c call) originOf(path *value.Path) source.Node {
	// The path may continue into the result of an expression.
	var inResult *value.Path
	for ; !c.written.At(path).Exists(); path = path.Parent {
		inResult = (&value.Path{Step: path.Step}).Join(inResult)
	}

	written := c.written.At(path)
	if c.own.Get(path.Root()).Exists() {
		return written
	}

	reads := c.resultPaths(written)
	origins := map[diag.Range]source.Node{}

	for _, read := range reads {
		if n := c.writtenFor(read); n.Exists() {
			origins[n.Range] = n.At(inResult)
		}
	}

	switch {
	case len(origins) == 1:
		return slices.Collect(maps.Values(origins))[0]
	case len(origins) > 1 || slices.ContainsFunc(reads, isAboutApplication):
		return source.Node{Range: c.Range()}
	default:
		return written
	}
}

func isAboutApplication(path *paramresolver.Path) bool {
	section := recipecontext.SectionOf(path.Text)
	return section == recipecontext.Application || section == recipecontext.Resource
}

// resultPaths returns the context paths whose values may end up in a parameter or a part of one.
func (c call) resultPaths(written source.Node) []*paramresolver.Path {
	var paths []*paramresolver.Path

	for _, n := range written.Walk() {
		for _, e := range matrix.Scan(n.Value).Expressions {
			for _, branch := range paramresolver.Select(e.Root, c.resolver.Read) {
				if path, ok := branch.(*paramresolver.Path); ok {
					paths = append(paths, path)
				}
			}
		}
	}

	return paths
}

// writtenFor returns the part of the resource's body that supplies a context path, if there is one.
func (c call) writtenFor(path *paramresolver.Path) source.Node {
	properties := c.Body().Get("properties")

	switch {
	case path.Text == "context.resource.name":
		return c.Body().Get("name")
	case path.Connection != "":
		return properties.Get("connections").Get(path.Connection)
	case path.Property != "":
		return properties.At(c.propertyPath(path))
	default:
		return source.Node{}
	}
}

// propertyPath returns the keys of one of the resource's own properties.
func (c call) propertyPath(path *paramresolver.Path) *value.Path {
	properties := source.Node{Value: value.Lookup(c.resolver.Context, "resource", "properties")}
	if properties.Get(path.Property).Exists() {
		return value.PathOf(path.Property)
	}

	return value.PathOf(strings.Split(path.Property, ".")...)
}
