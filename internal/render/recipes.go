// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package render

import (
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/workspace"
)

// Recipes returns an object that maps the type of each recipe to its "kind", "source", "plainHttp",
// "parameters" and "outputs", and to the names of its "unresolved" parameters and the "reasons" for
// them. Expressions are left as they are.
func Recipes(recipes []*workspace.Recipe) value.Value {
	byType := value.Map{}
	for _, recipe := range recipes {
		byType[recipe.Type] = describeRecipe(recipe)
	}

	return byType
}

func describeRecipe(recipe *workspace.Recipe) value.Value {
	if value.IsUnknown(recipe.Definition.Value) {
		return value.UnknownOf(value.KindObject)
	}

	fields := value.Map{
		"kind":      value.Null{},
		"source":    value.Null{},
		"plainHttp": value.Bool(false),
		"outputs":   value.Map{},
	}

	for name := range fields {
		if written := recipe.Definition.Get(name).Value; !value.IsNull(written) {
			fields[name] = flatten(written)
		}
	}

	parameters := flatten(recipe.Parameters.Value)
	fields["parameters"] = parameters
	fields["unresolved"], fields["reasons"] = unresolvedParameters(recipe.Parameters.Value, parameters)

	// A parameter that turns out to be null is dropped, so not even the names are known.
	for _, parameter := range value.MapOf(parameters) {
		if mayBecomeNull(parameter) {
			fields["parameters"] = value.UnknownOf(value.KindObject)
		}
	}

	return fields
}

// mayBecomeNull reports whether v is unknown, and is not a string that was built from others.
func mayBecomeNull(v value.Value) bool {
	unknown, ok := v.(value.Unknown)
	return ok && (!unknown.Derived() || unknown.Kind() != value.KindString)
}
