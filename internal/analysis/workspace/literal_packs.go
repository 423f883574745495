// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package workspace

import (
	"slices"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/bicep/eval"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/bicep/syntax"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// rad deploy looks for the packs of an environment in the compiled template, before anything is
// evaluated (setupRecipePackForEnvironment in pkg/cli/cmd/deploy/deploy.go). Unless "properties"
// compiles to a JSON object and "recipePacks" to a JSON array, it substitutes the default pack. This
// file predicts from the syntax what Bicep compiles them to.

// checkLiteralPacks reports an environment whose packs rad deploy certainly replaces. It does not
// look into modules, and neither does rad deploy.
func (l *loader) checkLiteralPacks(e *Environment, instance *eval.Instance) {
	list := value.Lookup(e.Properties.Value, "recipePacks")

	hasOwnError := eval.Diagnostic(list) != nil || packWithID(list) != nil
	if instance.Parent != nil || hasOwnError {
		return
	}

	file, body := e.Entrypoint.File, instance.Resource.Body
	if loop, ok := body.(*syntax.For); ok {
		body = loop.Body
	}

	properties := propertyOf(body, "properties")
	object := literalOf(file, properties)
	packs := propertyOf(object, "recipePacks")

	switch {
	case value.IsBlank(list) && !dependsOn[*syntax.Param](file, packs):
		// The environment is meant to get the default pack.

	case properties != nil && object == nil:
		l.report(e.Owner, diag.Errorf(ErrComputedPacks, properties.Range(),
			"The properties are not an object literal, so rad deploy discards them, and gives the environment "+
				"the default pack. Write the object here, without a spread. Only its values can be computed."))

	case packs != nil && literalOf(file, packs) == nil:
		l.report(e.Owner, diag.Errorf(ErrComputedPacks, packs.Range(),
			"This is not a list literal, so rad deploy replaces it with the default pack. "+
				"Write the list here, without a spread or a loop, or move the environment into a module."))
	}
}

// propertyOf returns the value of a property of an object literal, or nil.
func propertyOf(expr syntax.Expr, name string) syntax.Expr {
	object, ok := expr.(*syntax.Object)
	if !ok {
		return nil
	}

	property, _ := object.Property(name)

	return property.Value
}

// literalOf returns the literal that an expression of a file may compile to, or nil if it certainly
// compiles to code.
func literalOf(file *syntax.File, expr syntax.Expr) syntax.Expr {
	isSpread := func(element syntax.Element) bool { return element.Spread }

	// Each step but the last follows a variable, so more steps than declarations mean a cycle.
	for range len(file.Decls) + 1 {
		switch e := withoutAny(expr).(type) {
		case *syntax.Literal, *syntax.String:
			return e

		case *syntax.Array:
			if slices.ContainsFunc(e.Items, isSpread) {
				return nil
			}

			return e

		case *syntax.Object:
			if slices.ContainsFunc(e.Properties, isSpread) {
				return nil
			}

			return e

		case *syntax.Ident:
			variable, ok := file.Lookup(e.Name).(*syntax.Var)
			if !ok || !mayBeInlined(file, variable) {
				return nil
			}

			expr = variable.Value

		default:
			return nil
		}
	}

	return nil
}

// withoutAny returns x for any(x), which affects only the type.
func withoutAny(expr syntax.Expr) syntax.Expr {
	if call, ok := expr.(*syntax.Call); ok && call.Name == "any" && len(call.Args) == 1 {
		return withoutAny(call.Args[0])
	}

	return expr
}

// mayBeInlined reports whether Bicep may put the value of a variable in place of each reference to
// it. It does so if the value depends on a deployed resource or module.
func mayBeInlined(file *syntax.File, variable *syntax.Var) bool {
	return dependsOn[*syntax.Resource](file, variable.Value) || dependsOn[*syntax.Module](file, variable.Value)
}

// dependsOn reports whether an expression of a file refers to a declaration of type T, itself or
// through variables. The expression may be nil.
func dependsOn[T syntax.Decl](file *syntax.File, expr syntax.Expr) bool {
	found, visited := false, map[*syntax.Var]bool{}

	var visit func(syntax.Expr) bool

	visit = func(expr syntax.Expr) bool {
		if ident, ok := expr.(*syntax.Ident); ok {
			decl := file.Lookup(ident.Name)

			if _, matches := decl.(T); matches {
				found = true
			} else if variable, ok := decl.(*syntax.Var); ok && !visited[variable] {
				visited[variable] = true
				syntax.Inspect(variable.Value, visit)
			}
		}

		return !found
	}

	syntax.Inspect(expr, visit)

	return found
}
