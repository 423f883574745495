// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package eval

import (
	"slices"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/bicep/syntax"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// A Type is the outermost level of a declared type.
type Type struct {
	// Kind is [value.KindAny] for a type that is derived from another, or whose file is not
	// available. Bicep's only numbers are integers.
	Kind value.Kind

	// Allowed lists the only values of the type, or is nil if any value of the kind is allowed.
	Allowed value.List

	Nullable bool

	// allowedItems is like Allowed, for the items of an array.
	allowedItems value.List

	// secure reports whether the type or any part of it is marked @secure().
	secure bool
}

var primitiveKinds = map[string]value.Kind{
	"string": value.KindString,
	"int":    value.KindNumber,
	"bool":   value.KindBool,
	"object": value.KindObject,
	"array":  value.KindArray,
}

// ParamType returns the type of a parameter, including its @allowed and @secure decorators.
func (e *Evaluator) ParamType(param *syntax.Param) Type {
	t := e.decoratedType(param.Decorators, param.Type)

	allowed := param.Decorators.Find("allowed")
	if allowed == nil || len(allowed.Args) != 1 {
		return t
	}

	if list := e.Eval(allowed.Args[0]); value.IsWhollyKnown(list.Value) {
		t.Allowed = nil
		for _, item := range list.Items() {
			t.Allowed = append(t.Allowed, item.Value)
		}
	}

	// On an array, the decorator constrains the items.
	if t.Kind == value.KindArray {
		t.Allowed, t.allowedItems = nil, t.Allowed
	}

	return t
}

func (e *Evaluator) decoratedType(decorators syntax.Decorators, expr syntax.Type) Type {
	t := e.EvalType(expr)
	t.secure = t.secure || decorators.Find("secure") != nil

	return t
}

func (e *Evaluator) isSecure(member syntax.TypeMember) bool {
	return e.decoratedType(member.Decorators, member.Type).secure
}

// EvalType returns the type that a type expression denotes.
func (e *Evaluator) EvalType(expr syntax.Type) Type {
	switch expr := expr.(type) {
	case *syntax.NamedType:
		return e.namedType(expr.Name)

	case *syntax.LiteralType:
		if value.IsNull(expr.Value) {
			return Type{Kind: value.KindNull, Nullable: true}
		}

		return Type{Kind: expr.Value.Kind(), Allowed: value.List{expr.Value}}

	case *syntax.NullableType:
		t := e.EvalType(expr.Base)
		t.Nullable = true

		return t

	case *syntax.UnionType:
		t := e.EvalType(expr.Members[0])
		for _, member := range expr.Members[1:] {
			t = unionOf(t, e.EvalType(member))
		}

		return t

	case *syntax.ArrayType:
		item := e.EvalType(expr.Item)
		return Type{Kind: value.KindArray, allowedItems: item.Allowed, secure: item.secure}

	case *syntax.TupleType:
		return Type{Kind: value.KindArray, secure: slices.ContainsFunc(expr.Items, e.isSecure)}
	case *syntax.ObjectType:
		return Type{Kind: value.KindObject, secure: slices.ContainsFunc(expr.Properties, e.isSecure)}
	default:
		return Type{}
	}
}

func (e *Evaluator) namedType(name string) Type {
	if from, ok := e.file.Lookup(name).(*syntax.Import); ok && !from.Wildcard {
		other, _, err := e.resolveImport(from, from.Original, from)
		if err != nil {
			return Type{}
		}

		return other.namedType(from.Original)
	}

	decl, ok := e.file.Lookup(name).(*syntax.TypeDecl)
	if !ok {
		return Type{Kind: primitiveKinds[name]}
	}

	if _, ok := e.types[decl]; !ok {
		e.types[decl] = Type{} // ends the recursion of a type that refers to itself
		e.types[decl] = e.decoratedType(decl.Decorators, decl.Type)
	}

	return e.types[decl]
}

// unionOf returns a type that allows the values of both a and b.
func unionOf(a, b Type) Type {
	union := Type{Nullable: a.Nullable || b.Nullable, secure: a.secure || b.secure}

	switch {
	case a.Kind == value.KindNull:
		union.Kind, union.Allowed = b.Kind, b.Allowed
	case b.Kind == value.KindNull:
		union.Kind, union.Allowed = a.Kind, a.Allowed
	case a.Kind == b.Kind:
		union.Kind = a.Kind

		if a.Allowed != nil && b.Allowed != nil {
			additional := slices.DeleteFunc(slices.Clone(b.Allowed), a.Allowed.Has)
			union.Allowed = slices.Concat(a.Allowed, additional)
		}
	}

	return union
}
