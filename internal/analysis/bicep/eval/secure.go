// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package eval

import (
	"fmt"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/bicep/syntax"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// This file decides what [Config.OmitSecure] hides. It fails closed: a value is shown only if all
// of its type is known, and no part of that is marked @secure().

// A SecureError is the reason for hiding a parameter or an output.
type SecureError struct {
	Name string

	// UnknownType reports whether nothing is marked @secure(), but a part of the type is not known.
	UnknownType bool
}

// Error implements the error interface.
func (e *SecureError) Error() string { return e.Name + " is hidden" }

// Explain returns the reason as a sentence.
func (e *SecureError) Explain() string {
	if e.UnknownType {
		return fmt.Sprintf("The type of %q is not known and may be secure, so its value is hidden. "+
			"If the type is imported, pass the file that declares it.", e.Name)
	}

	return fmt.Sprintf("%q is secure, so its value is hidden.", e.Name)
}

// Unwrap returns [ErrOpaque] if the user has no reason to expect that the value is hidden.
func (e *SecureError) Unwrap() error {
	if e.UnknownType {
		return ErrOpaque
	}

	return nil
}

// secrecyOf returns the reason for hiding a value with the given name and declaration, or nil.
func (e *Evaluator) secrecyOf(name string, decorators syntax.Decorators, declared syntax.Type) *SecureError {
	w := &secrecyWalker{visited: map[*syntax.TypeDecl]bool{}}
	w.walkMembers(e, syntax.TypeMember{Decorators: decorators, Type: declared})

	if !w.secure && !w.unknown {
		return nil
	}

	return &SecureError{Name: name, UnknownType: !w.secure}
}

func (e *Evaluator) paramSecrecy(param *syntax.Param) *SecureError {
	return e.secrecyOf(param.Symbol(), param.Decorators, param.Type)
}

// A secrecyWalker visits all parts of a type. It reads the syntax rather than the schema, which
// leaves out what it cannot validate. Its methods take the evaluator of the file that has the type.
type secrecyWalker struct {
	visited         map[*syntax.TypeDecl]bool
	secure, unknown bool
}

func (w *secrecyWalker) walkMembers(e *Evaluator, members ...syntax.TypeMember) {
	for _, member := range members {
		w.secure = w.secure || member.Decorators.Find("secure") != nil
		w.walk(e, member.Type)
	}
}

func (w *secrecyWalker) walk(e *Evaluator, t syntax.Type) {
	e.budget.depth++
	defer func() { e.budget.depth-- }()

	if t != nil && e.budget.spend(t, stepCost) != nil {
		w.unknown = true
		return
	}

	switch t := t.(type) {
	case nil, *syntax.LiteralType: // a parameter file has no types
	case *syntax.NamedType:
		switch decl := e.file.Lookup(t.Name).(type) {
		case *syntax.TypeDecl, *syntax.Import:
			w.walkDecl(e, decl)
		default:
			_, isPrimitive := primitiveKinds[t.Name]
			isBuiltIn := isPrimitive || t.Name == "any"
			w.unknown = w.unknown || !isBuiltIn
		}
	case *syntax.NullableType:
		w.walk(e, t.Base)
	case *syntax.ArrayType:
		w.walk(e, t.Item)
	case *syntax.TupleType:
		w.walkMembers(e, t.Items...)
	case *syntax.ObjectType:
		w.walkMembers(e, t.Properties...)
	case *syntax.UnionType:
		for _, member := range t.Members {
			w.walk(e, member)
		}
	case *syntax.DerivedType:
		w.walkDerived(e, t)
	default:
		w.unknown = true
	}
}

// walkDerived visits a type of a wildcard import, or else all of the type that t is a part of.
func (w *secrecyWalker) walkDerived(e *Evaluator, t *syntax.DerivedType) {
	if base, ok := t.Base.(*syntax.NamedType); ok {
		if from, ok := e.file.Lookup(base.Name).(*syntax.Import); ok && from.Wildcard {
			other, decl, _ := e.resolveImport(from, t.Name, t)
			w.walkDecl(other, decl)

			return
		}
	}

	w.unknown = w.unknown || t.Base == nil
	w.walk(e, t.Base)
}

// walkDecl visits the type that decl declares or imports. decl is nil if it was not found.
func (w *secrecyWalker) walkDecl(e *Evaluator, decl syntax.Decl) {
	if from, ok := decl.(*syntax.Import); ok && !from.Wildcard {
		e, decl, _ = e.resolveImport(from, from.Original, from)
	}

	alias, ok := decl.(*syntax.TypeDecl)

	// A syntax error in the file may hide a decorator.
	w.unknown = w.unknown || !ok || len(e.file.Errors) > 0

	if ok && !w.visited[alias] {
		w.visited[alias] = true
		w.walkMembers(e, syntax.TypeMember{Decorators: alias.Decorators, Type: alias.Type})
	}
}

// SecureParameters returns the reason for hiding each of the file's parameters that has one, for use
// as [Config.Secure].
func (e *Evaluator) SecureParameters() map[string]*SecureError {
	secure := map[string]*SecureError{}

	for _, param := range syntax.DeclsOf[*syntax.Param](e.file) {
		if reason := e.paramSecrecy(param); reason != nil {
			secure[param.Symbol()] = reason
		}
	}

	return secure
}

// hide returns the placeholder instead of n if there is a reason to hide n. Of a value that failed to
// evaluate it keeps only the diagnostic, because the source code may contain the secret.
func (e *Evaluator) hide(n source.Node, reason *SecureError, placeholder value.Deferred) source.Node {
	if !e.config.OmitSecure || reason == nil || value.IsBlank(n.Value) {
		return n
	}

	placeholder.Reason = reason
	if diags := Diagnostics(n); len(diags) > 0 {
		placeholder.Reason = value.JoinReasons(diags[0], reason)
	}

	return nodeOf(&placeholder)
}
