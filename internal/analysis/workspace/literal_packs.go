// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package workspace

import (
	"slices"
	"strings"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/bicep/eval"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/bicep/syntax"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// rad deploy looks for the packs of an environment in the compiled template, before anything is
// evaluated (setupRecipePackForEnvironment in pkg/cli/cmd/deploy/deploy.go). Unless it finds an array
// in an object, it sets the default pack. This file predicts what Bicep compiles those two to.

// checkLiteralPacks reports an environment whose packs rad deploy certainly replaces. It does not
// look into modules, and neither does rad deploy.
func (l *loader) checkLiteralPacks(e *Environment, instance *eval.Instance) {
	list := value.Lookup(e.Properties.Value, "recipePacks")

	// An empty list gets the default pack anyway, and an invalid one has its own error.
	isInvalid := eval.Diagnostic(list) != nil || packWithID(list) != nil
	if instance.Parent != nil || value.IsBlank(list) || isInvalid {
		return
	}

	file, body := e.Entrypoint.File, instance.Resource.Body
	if loop, ok := body.(*syntax.For); ok {
		body = loop.Body
	}

	properties, ok := propertyOf(body, "properties")
	if !ok {
		return
	}

	object := literalOf(file, properties)
	if object == nil {
		l.report(e.Owner, diag.Errorf(ErrComputedPacks, properties.Range(),
			"The properties are not an object literal, so rad deploy discards them, and gives the environment "+
				"the default pack. Write the object here, without a spread. Only its values can be computed."))

		return
	}

	if packs, ok := propertyOf(object, "recipePacks"); ok && literalOf(file, packs) == nil {
		l.report(e.Owner, diag.Errorf(ErrComputedPacks, packs.Range(),
			"This is not a list literal, so rad deploy replaces it with the default pack. "+
				"Write the list here, without a spread or a loop, or move the environment into a module."))
	}
}

// propertyOf returns the value of a property of an object literal, and reports whether there is one.
func propertyOf(expr syntax.Expr, name string) (syntax.Expr, bool) {
	object, ok := expr.(*syntax.Object)
	if !ok {
		return nil, false
	}

	property, ok := object.Property(name)

	return property.Value, ok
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
			if !ok || !mayBeInlined(file, variable, map[*syntax.Var]bool{}) {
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
func mayBeInlined(file *syntax.File, variable *syntax.Var, visited map[*syntax.Var]bool) bool {
	if visited[variable] {
		return false
	}

	visited[variable] = true
	found := false

	syntax.Inspect(variable.Value, func(expr syntax.Expr) bool {
		switch expr := expr.(type) {
		case *syntax.Call:
			found = found || expr.Name == "reference" || strings.HasPrefix(expr.Name, "list")

		case *syntax.Ident:
			switch decl := file.Lookup(expr.Name).(type) {
			case *syntax.Resource, *syntax.Module:
				found = true
			case *syntax.Var:
				found = found || mayBeInlined(file, decl, visited)
			}
		}

		return !found
	})

	return found
}
