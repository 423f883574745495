// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package eval

import (
	"fmt"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/bicep/syntax"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// This file decides what [Config.OmitSecure] hides. It fails closed: a value is shown only if all
// of its type is known, and no part of that is marked @secure().

// A SecureError is the reason for hiding a parameter or an output.
type SecureError struct {
	// Name and Range are those of the declaration.
	Name  string
	Range diag.Range

	Kind Secrecy
}

// Secrecy says why a value is hidden.
type Secrecy int

// The reasons. Of several, the first applies.
const (
	Secure       Secrecy = iota // the value itself is marked @secure()
	SecureMember                // a property or an item of its type is
	UnknownType                 // a part of its type is not known
)

// Error implements the error interface.
func (e *SecureError) Error() string { return e.Name + " is hidden" }

// Explain returns the reason as a sentence.
func (e *SecureError) Explain() string {
	switch e.Kind {
	case UnknownType:
		return fmt.Sprintf("The type of %q is not known and may be secure, so its value is hidden. "+
			"If the type is imported, pass the file that declares it.", e.Name)
	case SecureMember:
		return fmt.Sprintf("A member of %q is secure, so all of its value is hidden. "+
			"Pass the secret in a separate parameter.", e.Name)
	default:
		return fmt.Sprintf("%q is secure, so its value is hidden.", e.Name)
	}
}

// Unwrap returns [ErrOpaque] if the user has no reason to expect that the value is hidden.
func (e *SecureError) Unwrap() error {
	if e.Kind == UnknownType {
		return ErrOpaque
	}

	return nil
}

// secrecyOf returns the reason for hiding the value of a parameter or an output, or nil.
func (e *Evaluator) secrecyOf(decl syntax.Decl, decorators syntax.Decorators, declared syntax.Type) *SecureError {
	w := &secrecyWalker{visited: map[*syntax.TypeDecl]bool{}}
	w.walkDecorated(e, decorators, declared)

	reason := &SecureError{Name: decl.Symbol(), Range: decl.Range()}

	switch {
	case w.secure:
		reason.Kind = Secure
	case w.secureMember:
		reason.Kind = SecureMember
	case w.unknown:
		reason.Kind = UnknownType
	default:
		return nil
	}

	return reason
}

func (e *Evaluator) paramSecrecy(param *syntax.Param) *SecureError {
	return e.secrecyOf(param, param.Decorators, param.Type)
}

// A secrecyWalker visits all parts of a type. It reads the syntax rather than the schema, which
// leaves out what it cannot validate. Its methods take the evaluator of the file that has the type.
type secrecyWalker struct {
	visited map[*syntax.TypeDecl]bool
	nesting int // the number of objects and arrays around the current type

	secure, secureMember, unknown bool
}

func (w *secrecyWalker) walkDecorated(e *Evaluator, decorators syntax.Decorators, t syntax.Type) {
	if decorators.Find("secure") != nil {
		w.secure = w.secure || w.nesting == 0
		w.secureMember = w.secureMember || w.nesting > 0
	}

	w.walk(e, t)
}

func (w *secrecyWalker) walkMembers(e *Evaluator, members ...syntax.TypeMember) {
	w.nesting++
	defer func() { w.nesting-- }()

	for _, member := range members {
		w.walkDecorated(e, member.Decorators, member.Type)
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
		w.walkMembers(e, syntax.TypeMember{Type: t.Item})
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
		w.walkDecorated(e, alias.Decorators, alias.Type)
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
