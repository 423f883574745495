// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package eval

import (
	"slices"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/bicep/syntax"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
)

// namespaces are the names that every file has without declaring them.
var namespaces = []string{"az", "sys"}

// lookup returns the declaration that expr refers to. It returns nil unless expr is an identifier
// that no local variable shadows.
func (s *scope) lookup(expr syntax.Expr) syntax.Decl {
	ident, ok := expr.(*syntax.Ident)
	if !ok || s.locals[ident.Name].Exists() {
		return nil
	}

	return s.file.Lookup(ident.Name)
}

func (s *scope) evalIdent(ident *syntax.Ident) (source.Node, error) {
	if local, ok := s.locals[ident.Name]; ok {
		return local, nil
	}

	if inherited := s.lookupInherited(ident.Name); inherited.Exists() {
		return inherited, nil
	}

	if !s.isDeclared(ident) {
		return source.Node{}, s.undeclared(ident, "Declare it or, if it is literal text, put it in single quotes.")
	}

	return s.evalDecl(s.file.Lookup(ident.Name))
}

func (s *scope) isDeclared(ident *syntax.Ident) bool {
	return s.locals[ident.Name].Exists() || s.file.Lookup(ident.Name) != nil ||
		s.lookupInherited(ident.Name).Exists() || slices.Contains(namespaces, ident.Name)
}

// undeclared returns the error for an undeclared name. It includes the advice unless a declared
// name is similar.
func (s *scope) undeclared(ident *syntax.Ident, advice string) error {
	if err := s.at(ident).payToSearch(ident.Name, s.file.Symbols()); err != nil {
		return err
	}

	err := s.errorf(ErrUndeclared, ident, "The name %s is not declared.", diag.Quote(ident.Name))

	if specific, ok := s.config.Advice[ident.Name]; ok {
		err.Advice = specific
		return err
	}

	return err.Suggest(ident.Name, append(s.file.Symbols(), namespaces...)).OrAdvise(advice)
}

// listResources returns a sentence that names the resources of the file, or "".
func (e *Evaluator) listResources() string {
	var names []string
	for _, resource := range syntax.DeclsOf[*syntax.Resource](e.file) {
		names = append(names, resource.Symbol())
	}

	if len(names) == 0 {
		return ""
	}

	return "The file has " + diag.QuotedList(names, "and") + "."
}

// evalDecl returns the value of a declared name.
func (e *Evaluator) evalDecl(decl syntax.Decl) (source.Node, error) {
	switch decl := decl.(type) {
	case *syntax.Param:
		return e.evalParam(decl)

	case *syntax.Var:
		return (&scope{Evaluator: e}).evalOnce(decl.Value)

	case *syntax.Import:
		if decl.Wildcard {
			return source.Node{}, ErrUnsupported
		}

		return e.evalImport(decl, decl.Original, decl)

	case *syntax.Resource:
		return e.evalReference(decl, decl.Body)

	case *syntax.Module:
		return e.evalReference(decl, decl.Body)

	case *syntax.BadDecl:
		return source.Node{}, decl.Err
	}

	return source.Node{}, ErrDeployTime
}

// evalOnce evaluates the initializer of a declaration, and caches its value.
func (s *scope) evalOnce(initializer syntax.Expr) (source.Node, error) {
	if n, ok := s.values[initializer]; ok {
		return n, nil
	}

	if s.active[initializer] {
		return source.Node{}, s.errorf(ErrInvalid, initializer, "This value depends on itself. "+
			"Remove the circular reference.")
	}

	s.active[initializer] = true
	defer delete(s.active, initializer)

	n := s.value(initializer)
	s.values[initializer] = n

	return n, nil
}
