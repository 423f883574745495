// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package render

import (
	"errors"
	"strings"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/matrix"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/workspace"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/paramresolver"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// A call is the call of a recipe's module for one resource.
type call struct {
	*resource

	// own holds the developer's recipe.parameters, and written those merged with the recipe's.
	own, written source.Node

	resolver paramresolver.Resolver

	// connected holds the resources of the deployment that this one is connected to, by connection.
	connected map[string]*resource
}

// newCall merges the parameters of a resource that has a recipe. Like Radius in
// pkg/recipes/driver/bicep/bicep.go, it does so before they are resolved.
func (d *deployment) newCall(r *resource) call {
	own := r.ownParameters()
	if settings := r.Body().At(value.PathOf("properties", "recipe")); !value.IsKnown(settings.Value) {
		own = settings // it may have any parameters
	}

	connected := map[string]*resource{}
	for name, connection := range value.MapOf(value.Lookup(r.writtenProperties(), "connections")) {
		connected[name] = d.resourceWithID(value.Lookup(connection, "source"))
	}

	return call{
		resource:  r,
		connected: connected,
		own:       own,
		written:   workspace.MergeParameters(r.recipe.Parameters, own),
		resolver:  paramresolver.Resolver{Context: d.context(r)},
	}
}

// problem returns the problem for a diagnostic about a parameter.
func (c call) problem(d *diag.Diagnostic) workspace.Problem {
	p := workspace.Problem{Diagnostic: d, Owner: c.owner, Blocking: errors.Is(d, ErrRecipeFails)}
	if d.Path != nil && !c.own.Get(d.Path.Root()).Exists() {
		p.Recipe = c.recipe
	}

	return p
}

// checkCall records the problems of a call.
func (d *deployment) checkCall(c call) {
	arguments, errs := c.resolve(withExampleHash)

	for _, diagnostic := range append(errs, c.validate(arguments)...) {
		d.problems = append(d.problems, c.problem(diagnostic))
	}

	d.omissions = append(d.omissions, UntypedInputs(c.recipe.Module, c.own)...)
}

// A presenter returns the value that takes the place of an expression, given its result.
type presenter func(e paramresolver.Expression, result value.Value) value.Value

// resolve is like [paramresolver.Resolver.Resolve], but also handles deferred values in the
// parameters and in the context. An expression that fails is deferred. That is not an error if a
// deployment may replace its parameter.
func (c call) resolve(present presenter) (value.Value, diag.Diagnostics) {
	parameters := source.Flatten(c.written.Value)
	if !c.recipe.HasResolver() {
		return parameters, nil
	}

	var failures diag.Diagnostics

	resolved := value.Transform(parameters, func(path *value.Path, leaf value.Value) value.Value {
		template := matrix.Scan(leaf)
		if len(template.Expressions) == 0 {
			return nil
		}

		return template.Expand(func(e paramresolver.Expression) value.Value {
			if _, blocked := template.BlockingGap(e); blocked {
				return matrix.Placeholder(e.Source, leaf)
			}

			result, errs := c.resolver.ResolveExpression(path, e)

			switch {
			case len(errs) == 0:
				return present(e, result)
			case mayBeReplaced(c.written, path):
				return matrix.Placeholder(e.Source, c.written.Value)
			default:
				c.adviseOnConnectedSecret(e, errs)
				failures = append(failures, errs...)

				return matrix.Placeholder(e.Source, leaf)
			}
		})
	})

	for _, err := range failures {
		err.Cause, err.ResourceType, err.Range = ErrRecipeFails, c.typeName(), c.Range()
	}

	if c.recipe.ResolvesInModule() {
		return parameters, failures // the module receives them as they are written
	}

	return resolved, failures
}

// adviseOnConnectedSecret replaces the advice for an expression that fails because it reads a
// sensitive property of a connected resource. Neither setting the property nor a default helps.
func (c call) adviseOnConnectedSecret(e paramresolver.Expression, errs diag.Diagnostics) {
	path, ok := paramresolver.Select(e.Root, c.resolver.Read)[0].(*paramresolver.Path)
	if !ok {
		return
	}

	target, property := c.connected[path.Connection], value.PathOf(strings.Split(path.Property, ".")...)
	if target != nil && target.schema.At(property).IsSensitive() {
		errs[0].Suggestion = ""
		errs[0].Advice = "Radius erases the sensitive values of a connected resource, so this is always null. " +
			"Pass the module the name of the secret instead, or set the value in a sensitive property of this resource."
	}
}

// mayBeReplaced reports whether a deferred spread may replace the value at a path.
func mayBeReplaced(root source.Node, path *value.Path) bool {
	return path != nil && (root.At(path).Override != nil || mayBeReplaced(root, path.Parent))
}

// showResult decides how a result that is not wholly known appears. A property appears as the Bicep
// code that sets it, such as ${db.properties.host}. Anything else stays an expression.
func showResult(e paramresolver.Expression, result value.Value) value.Value {
	if value.IsWhollyKnown(result) {
		return result
	}

	lacksSource := value.Contains(result, func(v value.Value) bool {
		deferred, ok := v.(*value.Deferred)
		return ok && deferred.Source == ""
	})

	if paramresolver.IsProperty(e.Root) && !lacksSource && !hasIncompleteID(result) {
		return result
	}

	return matrix.Placeholder(e.Source, result)
}
