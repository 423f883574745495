// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package render

import (
	"cmp"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/matrix"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/workspace"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/paramresolver"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// moduleCall returns an element of [Result.Calls]. Like Radius in
// pkg/recipes/driver/bicep/bicep.go, it merges the parameters first and then resolves them.
func (d *deployment) moduleCall(r *resource) value.Value {
	recipe := r.recipe

	own := r.Body().At(value.PathOf("properties", "recipe", "parameters"))
	if settings := r.Body().At(value.PathOf("properties", "recipe")); !value.IsKnown(settings.Value) {
		own = settings // it may have any parameters
	}

	merged := workspace.MergeParameters(recipe.Parameters, own).Value

	resolved := source.Flatten(merged)
	if !recipe.TakesContext() {
		resolved = d.resolve(r, resolved, source.Node{Value: merged})
	}

	var condition, loop value.Value = value.Null{}, value.Null{}
	if value.IsDeferred(r.Condition) {
		condition = r.Condition
	}

	if r.Loop != nil {
		loop = r.Loop
	}

	names, reasons := unresolvedParameters(merged, resolved)

	return source.Flatten(value.Map{
		"condition":  condition,
		"loop":       loop,
		"pack":       value.String(recipe.Pack.Name),
		"name":       cmp.Or[value.Value](r.Body().Get("name").Value, value.Null{}),
		"type":       value.String(r.typeName()),
		"kind":       cmp.Or[value.Value](recipe.Definition.Get("kind").Value, value.Null{}),
		"source":     cmp.Or[value.Value](recipe.Definition.Get("source").Value, value.Null{}),
		"parameters": resolved,
		"unresolved": names,
		"reasons":    reasons,
	})
}

// resolve is like [paramresolver.Resolver.Resolve], but also handles deferred values in the
// parameters and in the context. It reports each error as a mistake of the resource, unless a
// deployment may replace the parameter in written.
func (d *deployment) resolve(r *resource, parameters value.Value, written source.Node) value.Value {
	resolver := paramresolver.Resolver{Context: d.context(r)}

	return value.Transform(parameters, func(path *value.Path, leaf value.Value) value.Value {
		template := matrix.Scan(leaf)
		if len(template.Expressions) == 0 {
			return nil
		}

		return template.Expand(func(e paramresolver.Expression) value.Value {
			if _, blocked := template.BlockingGap(e); blocked {
				return matrix.Placeholder(e.Source, leaf)
			}

			result, errs := resolver.ResolveExpression(path, e)
			if len(errs) > 0 && mayBeReplaced(written, path) {
				return matrix.Placeholder(e.Source, written.Value)
			}

			for _, err := range errs {
				err.Cause, err.ResourceType, err.Range = ErrRecipeFails, r.typeName(), r.Range()

				problem := workspace.Problem{Diagnostic: err, Owner: r.owner, Blocking: true}
				if name := path.Root(); written.Get(name).Key == r.recipe.Parameters.Get(name).Key {
					problem.Recipe = r.recipe
				}

				d.problems = append(d.problems, problem)
			}

			return showResult(e, result)
		})
	})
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
