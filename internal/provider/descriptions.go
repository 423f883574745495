// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package provider

// docsURL is the location of the documentation in the registry. Descriptions use absolute links,
// because editors show them too.
const docsURL = "https://registry.terraform.io/providers/paramresolver/paramresolver/latest/docs/"

// Descriptions of the attributes that several objects have.
const (
	contextDescription = "The recipe context: an object with any of `resource`, `application`, `environment`, " +
		"`runtime`, `azure` and `aws`. [`context`](" + docsURL + "functions/context) builds one from resource IDs."

	parametersDescription = "An object that maps parameter names to values of any type. Expressions are resolved in " +
		"all strings, but not in keys. If the parameters come from a variable, declare its type as `any`: " +
		"`map(any)` would convert numbers to strings."

	anyParametersDescription = "Any value, usually an object of parameters by name. " +
		"Expressions are recognized in all strings, but not in keys."

	strictDescription = "Whether to turn warnings about likely mistakes into errors. Defaults to `false`."

	strictPathsDescription = "Whether every property, connection and field of the application that an expression " +
		"names, in any branch, must be a key of the context. This catches misspelled paths. Set optional properties, " +
		"keys of maps, connections and `application` to `null`. Independent of `strict`. Defaults to `false`."

	resolvedDescription = "The parameters, with each expression replaced by its result."
)
