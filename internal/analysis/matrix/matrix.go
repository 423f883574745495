// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package matrix

import (
	"cmp"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/resourcetype"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/schema"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/workspace"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/paramresolver"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// maxRows is the maximum number of combinations that [Table] lists for one parameter.
const maxRows = 100

// Table returns what the parameters of recipes become. It maps each resource type to an object
// that maps a label such as "size = S" to the parameters that depend on exactly those paths.
//
// The label "" has the parameters that depend on no condition, and those with too many
// combinations. A result that is not known stays an expression, and a failure is null.
func Table(recipes []*workspace.Recipe, types resourcetype.Registry) value.Value {
	matrix := value.Map{}

	for _, recipe := range recipes {
		var s *schema.Schema
		if t := types.Find(recipe.Type, recipe.Definition.Range.File); t != nil {
			s = t.AnyVersion()
		}

		matrix[recipe.Type] = recipeMatrix(recipe, s)
	}

	return matrix
}

func recipeMatrix(recipe *workspace.Recipe, s *schema.Schema) value.Value {
	rows := value.Map{}

	// Assignments can share a label, for example when a default equals a sample. The first one is
	// the most general.
	add := func(label, name string, v value.Value) {
		row, ok := rows[label].(value.Map)
		if !ok {
			row = value.Map{}
			rows[label] = row
		}

		if row[name] == nil {
			row[name] = v
		}
	}

	for name, parameter := range value.MapOf(source.Flatten(recipe.Parameters.Value)) {
		assignments := NewSpace(s, maxRows, rootsIn(parameter)...).Assignments
		if recipe.TakesContext() || len(assignments) == 0 {
			add("", name, parameter)
			continue
		}

		for _, a := range assignments {
			add(a.Label(), name, a.reduceAll(parameter))
		}
	}

	return rows
}

// rootsIn returns the syntax trees of the expressions in a value.
func rootsIn(v value.Value) []paramresolver.Node {
	var roots []paramresolver.Node

	for _, nested := range value.Walk(v) {
		for _, e := range Scan(nested).Expressions {
			if e.Root != nil {
				roots = append(roots, e.Root)
			}
		}
	}

	return roots
}

// reduceAll applies [Assignment.Reduce] to every expression in a parameter.
func (a *Assignment) reduceAll(parameter value.Value) value.Value {
	return value.Transform(parameter, func(_ *value.Path, leaf value.Value) value.Value {
		template := Scan(leaf)
		if len(template.Expressions) == 0 || !template.IsParsed() {
			return nil
		}

		return cmp.Or[value.Value](template.Expand(a.Reduce), value.Null{})
	})
}

// Reduce evaluates an expression as far as the assignment allows. It returns the result if that is
// known, null if the expression fails, and otherwise a string with what is left of it.
func (a *Assignment) Reduce(e paramresolver.Expression) value.Value {
	selected := a.Select(e.Root)
	if len(selected) > 1 {
		return value.String(e.Source)
	}

	result := a.Evaluate(selected[0])
	text, isString := value.TextOf(result)

	switch {
	case result == nil:
		return value.Null{}
	case isString:
		return value.String(text.Source)
	case value.IsKnown(result):
		return result
	default:
		return value.String("{{" + selected[0].Span().Of(e.Source) + "}}")
	}
}
