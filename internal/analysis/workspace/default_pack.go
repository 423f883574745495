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

// defaultPack is the name of the pack that Radius installs, with recipes for its own types.
const defaultPack = "default"

// decideDefaultPack decides whether rad deploy gives an environment the default pack, as
// setupRecipePackForEnvironment does in pkg/cli/cmd/deploy/deploy.go of Radius. That function sees
// only the top level of the compiled template, before anything is evaluated. It substitutes the
// default pack unless "properties" is a JSON object, and "recipePacks" a JSON array with an element.
//
// Where that discards what the author wrote, the environment gets a problem instead, and is checked as
// it is written. instance is nil for an environment in JSON, which counts as being at the top level.
func (l *loader) decideDefaultPack(e *Environment, instance *eval.Instance) {
	if isInModule := instance != nil && instance.Parent != nil; isInModule {
		return
	}

	e.defaultPackAdded = value.IsBlank(e.Properties.Get("recipePacks").Value)

	if instance != nil {
		l.checkLiteralPacks(e, instance)
	}
}

// checkLiteralPacks reports an environment whose properties or packs rad deploy certainly discards. It
// predicts from the syntax what Bicep compiles them to.
func (l *loader) checkLiteralPacks(e *Environment, instance *eval.Instance) {
	list := value.Lookup(e.Properties.Value, "recipePacks")
	if hasOwnError := eval.Diagnostic(list) != nil || packWithID(list) != nil; hasOwnError {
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
	case properties != nil && object == nil:
		l.report(e.Owner, diag.Errorf(ErrComputedPacks, properties.Range(),
			"The properties are not an object literal, so rad deploy discards them, and gives the environment "+
				"the default pack. Write the object here, without a spread. Only its values can be computed."))

	case value.IsBlank(list) && !dependsOn[*syntax.Param](file, packs):
		// The environment is meant to get the default pack.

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
// it. It does so if the value needs the result of deploying a resource or a module.
func mayBeInlined(file *syntax.File, variable *syntax.Var) bool {
	return dependsOn[*syntax.Resource](file, variable.Value) || dependsOn[*syntax.Module](file, variable.Value)
}

// dependsOn reports whether an expression of a file refers to a declaration of type T, itself or
// through variables. The expression may be nil. It skips any part for which [selectsIDOrName] is
// true, because the ID and the name of a resource or a module are known before it is deployed.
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

		return !found && !selectsIDOrName(file, expr)
	}

	syntax.Inspect(expr, visit)

	return found
}

// selectsIDOrName reports whether an expression has the form pack.id or packs[0].name, with the symbol
// of a resource or a module.
func selectsIDOrName(file *syntax.File, expr syntax.Expr) bool {
	access, ok := expr.(*syntax.Access)
	if !ok || !slices.Contains([]string{"id", "name"}, keyOf(access)) {
		return false
	}

	base := access.Base
	if iteration, ok := base.(*syntax.Access); ok && keyOf(iteration) == "" {
		base = iteration.Base
	}

	symbol, ok := base.(*syntax.Ident)
	if !ok {
		return false
	}

	switch file.Lookup(symbol.Name).(type) {
	case *syntax.Resource, *syntax.Module:
		return true
	default:
		return false
	}
}

// keyOf returns the key that an access selects, or "" if that is not a constant string.
func keyOf(access *syntax.Access) string {
	literal, ok := access.Key.(*syntax.String)
	if !ok {
		return ""
	}

	key, _ := literal.Constant()

	return key
}
