// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package render

import (
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/workspace"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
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
	fields := value.Map{
		"kind":      value.Null{},
		"source":    value.Null{},
		"plainHttp": value.Bool(false),
		"outputs":   value.Map{},
	}

	for name := range fields {
		if written := recipe.Definition.Get(name).Value; !value.IsNull(written) {
			fields[name] = source.Flatten(written)
		}
	}

	parameters := source.Flatten(recipe.Parameters.Value)
	fields["parameters"] = parameters
	fields["unresolved"], fields["reasons"] = unresolvedParameters(recipe.Parameters.Value, parameters)

	return fields
}
