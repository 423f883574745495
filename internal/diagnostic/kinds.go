// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package diagnostic

import "fmt"

// Kind is a kind of finding.
type Kind struct {
	Severity          Severity
	Name, Description string
}

// Kinds are all kinds of findings. The page of the function check lists them as they are
// here: after a change, run UPDATE=1 go test ./internal/provider and make generate.
var Kinds = []Kind{
	{Error, "malformed", "a syntax error in an expression"},
	{Error, "no-such-path", "a path that the context never has, such as `context.resource.size`"},
	{Error, "no-such-property", "a property that the type does not have"},
	{Error, "attribute-of-non-object", "a path that goes on after text, a number, a bool or a list"},
	{Error, "collection-compared", "a list or an object compared with a value"},
	{Error, "never-equal", "a comparison with a value that the property cannot have"},
	{Error, "never-set", "a property that gets its value only after the deployment, from the outputs of this recipe, or a secret of a connected resource"},
	{Error, "always-null", "a parameter that is always null"},
	{Error, "evaluated-by-bicep", "a function, comparison or loop of Bicep that looks into text with an expression, which has no value yet"},
	{Error, "recipe-field", "a recipe with a missing, unknown or invalid field"},
	{Error, "misplaced-key", "a key that belongs to another level, such as `outputs` among the parameters"},
	{Error, "no-such-name", "a name that no file declares, or parameters for a type without a recipe"},
	{Error, "duplicate", "two recipes of an environment, or two manifests, for the same type"},
	{Error, "no-such-output-property", "an output for a property that the type does not have"},
	{Error, "no-such-input", "a parameter that the module does not have"},
	{Error, "invalid-input", "a parameter with a value that the module refuses"},
	{Error, "no-such-output", "an output that the module does not have"},
	{Error, "invalid-type", "a resource type that Radius refuses, and with it all of its resources"},
	{Error, "invalid-resource", "a resource of an application that its type refuses, or that has no recipe"},
	{Error, "syntax", "a file that cannot be read"},

	{Warning, "wrapped-recipe", "an expression for a module that takes the context itself, and gets the expression as text. " +
		"Without `modules`, this is known only of Radius's own, under `ghcr.io/radius-project/`"},
	{Warning, "unused-property", "a property that no parameter reads, so that setting it does nothing"},
	{Warning, "may-be-null", "a parameter that is null if an optional property is left out"},
	{Warning, "enum-fallthrough", "two values of an enum that get the same result, where one of them is probably forgotten"},
	{Warning, "hidden-default", "a default that leads to another result, but does not apply where its object is left out"},
	{Warning, "never-null", "a test for null of what always has a value, such as `context.application.name`"},
	{Warning, "constant-condition", "a condition that is always true or always false, as in `size == \"S\" || \"M\"`"},
	{Warning, "unreachable-branch", "a result that no condition leads to"},
	{Warning, "mixed-types", "results of different types, such as `\"64\"` among numbers"},
	{Warning, "collection-in-string", "a list, an object or a number from 1,000,000 on in text"},
	{Warning, "surrounding-whitespace", "a space or line break at the start or end of a parameter"},
	{Warning, "suspicious-literal", "a comparison with text that has a space at its edge, or with a number such as `8.0`"},
	{Warning, "expression-in-literal", "an expression inside the text of another one"},
	{Warning, "expression-in-key", "an expression in a key"},
	{Warning, "expression-lookalike", "text that is almost an expression, such as `{context.resource.name}`"},
	{Warning, "not-evaluated", "a parameter that is not checked, since its value is not known here"},
	{Warning, "needs-radius-0.63", "a path that Radius 0.62 does not have"},
	{Warning, "unknown-recipe-parameter", "a misspelled name in the `recipeParameters` of an environment"},
	{Warning, "replaces-object", "an object that replaces another one whole, so that keys of that are lost"},
	{Warning, "missing-input", "a required parameter of the module that nobody sets"},
	{Warning, "output-overwrites", "an output for a property that the developer sets"},
	{Warning, "property-without-output", "a read-only property that no output sets"},
	{Warning, "unknown-type", "a recipe for a type that is not in the files"},
}

// New returns a diagnostic of a kind, which decides how severe it is. Without one, it is
// an error.
func New(kind, message string, arguments ...any) *Diagnostic {
	d := &Diagnostic{Severity: Error, Kind: kind, Message: fmt.Sprintf(message, arguments...)}
	for _, k := range Kinds {
		if k.Name == kind {
			d.Severity = k.Severity
		}
	}
	return d
}

// KindNames returns the names of all kinds.
func KindNames() []string {
	names := make([]string, len(Kinds))
	for i, k := range Kinds {
		names[i] = k.Name
	}
	return names
}
