// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

// Package syntax parses Bicep files into syntax trees.
//
// [Parse] recovers from an error at the next statement, so one mistake does not hide the rest of a
// file. Every node has a source range. Trees are immutable, and any number of evaluations can share
// one.
//
// The grammar is described at https://github.com/Azure/bicep/blob/main/docs/grammar.md.
package syntax

import (
	"maps"
	"slices"
	"strings"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// A File is a parsed Bicep file.
type File struct {
	Source *source.File

	// Decls lists the top-level declarations in source order. Statements that declare no name, such
	// as targetScope, are checked for syntax and then dropped.
	Decls []Decl

	// Using and Extends are the paths in those statements of a parameter file. UsingNone reports
	// whether the file is only for others to extend.
	Using, Extends Constant
	UsingNone      bool

	// HasExtension reports whether the file has an extension statement.
	HasExtension bool

	// Disabled maps a line number to the codes that #disable-next-line directives disable for it. A
	// directive applies to the next line that has code on it.
	Disabled map[int][]string

	// Errors lists the syntax errors, at most one per statement. Their cause is [source.ErrSyntax].
	Errors diag.Diagnostics

	symbols map[string]Decl
}

// Lookup returns the declaration that an identifier refers to, or nil.
func (f *File) Lookup(name string) Decl { return f.symbols[name] }

// Symbols returns the sorted names that [File.Lookup] finds.
func (f *File) Symbols() []string { return slices.Sorted(maps.Keys(f.symbols)) }

// DeclsOf returns the top-level declarations of type T in source order.
func DeclsOf[T Decl](f *File) []T {
	var decls []T
	for _, decl := range f.Decls {
		if match, ok := decl.(T); ok {
			decls = append(decls, match)
		}
	}

	return decls
}

// A Node is an element of the syntax tree.
type Node interface {
	// Range returns the source range of the node, without its decorators.
	Range() diag.Range
}

// A Decl is a declaration.
type Decl interface {
	Node

	// Symbol returns the declared name.
	Symbol() string
}

type decl struct {
	rng  diag.Range
	name string
}

func (d *decl) Range() diag.Range { return d.rng }

func (d *decl) Symbol() string { return d.name }

// Declarations.
type (
	// A Param declares a parameter.
	Param struct {
		decl
		Decorators Decorators
		Type       Type // nil if there is none
		Default    Expr // nil if there is none
	}

	// A Var declares a variable.
	Var struct {
		decl
		Value Expr
	}

	// An Output declares an output. Identifiers cannot refer to it.
	Output struct {
		decl
		Decorators Decorators
		Type       Type
		Value      Expr
	}

	// A Func declares a function.
	Func struct {
		decl
		Params []string
		Body   Expr
	}

	// A TypeDecl declares a named type.
	TypeDecl struct {
		decl
		Decorators Decorators
		Type       Type
	}

	// A Resource declares a resource.
	Resource struct {
		decl
		Type      ResourceType
		Existing  bool
		Condition Expr // nil if there is none
		Body      Expr // a [*For] if the resource is declared in a loop
	}

	// A Module declares a module call.
	Module struct {
		decl
		Path      Constant
		Condition Expr // nil if there is none
		Body      Expr
	}

	// An Import declares a name for one symbol of another file, or for all of them.
	Import struct {
		decl
		Path     Constant
		Wildcard bool
		Original string // the name in the other file, unless Wildcard
	}

	// An Opaque declares a name whose definition the tree does not keep: that of an extension, or
	// of a resource nested in another.
	Opaque struct{ decl }

	// A BadDecl stands for a name that a statement with a syntax error declares.
	BadDecl struct {
		decl
		Err  *diag.Diagnostic
		Type ResourceType // set for a resource whose header is intact
	}
)

// IsLocal reports whether the module is a Bicep file, rather than a compiled template or an
// artifact in a registry.
func (m *Module) IsLocal() bool { return m.Path.IsLocalBicep() }

// A Constant is a string literal without interpolation.
type Constant struct {
	Text string
	rng  diag.Range
}

// Range implements [Node].
func (c Constant) Range() diag.Range { return c.rng }

// IsLocalBicep reports whether c is the path of a Bicep file.
func (c Constant) IsLocalBicep() bool {
	return !strings.Contains(c.Text, ":") && strings.HasSuffix(strings.ToLower(c.Text), ".bicep")
}

// A ResourceType is the type string of a resource: 'extension:Name@Version'.
type ResourceType struct {
	Name, Version string
	Range         diag.Range
}

// Decorators is the list of decorators of a declaration.
type Decorators []*Call

// Find returns the built-in decorator with the given name, or nil.
func (ds Decorators) Find(name string) *Call {
	for _, call := range ds {
		if call.Name == name && call.MayBeBuiltin() {
			return call
		}
	}

	return nil
}

// An Expr is an expression. Parentheses and the postfix "!" have no nodes.
type Expr interface {
	Node
	exprNode()
}

type expr struct{ rng diag.Range }

func (e *expr) Range() diag.Range { return e.rng }

func (*expr) exprNode() {}

// Expressions.
type (
	// A Literal is an integer, true, false or null.
	Literal struct {
		expr
		Value value.Value
	}

	// A String is a string literal, or a name that is used as an object key.
	String struct {
		expr
		Chunks []Chunk
		Raw    bool // a multiline string without interpolation
	}

	// An Ident is a reference to a declared name.
	Ident struct {
		expr
		Name string
	}

	// A Call is a function call: name(args) or receiver.name(args).
	Call struct {
		expr
		Receiver Expr // nil if there is none
		Name     string
		Args     []Expr
	}

	// An Access selects an element: base.key or base[key].
	Access struct {
		expr
		Base, Key Expr
		Safe      bool // with "?": a missing element is null
		FromEnd   bool // with "^": the index counts from the end
	}

	// A Unary is an operation with [Not] or [Minus].
	Unary struct {
		expr
		Operator Operator
		Operand  Expr
	}

	// A Binary is a binary operation.
	Binary struct {
		expr
		Operator    Operator
		Left, Right Expr
	}

	// A Ternary is a conditional expression.
	Ternary struct {
		expr
		Condition, Then, Else Expr
	}

	// An Array is an array literal.
	Array struct {
		expr
		Items []Element
	}

	// An Object is an object literal.
	Object struct {
		expr
		Properties []Element
	}

	// A For is a loop: [for (item, index) in list: if (filter) body].
	For struct {
		expr
		Vars   []string // the item, and optionally the index
		List   Expr
		Filter Expr // nil if there is none
		Body   Expr
	}

	// A Lambda is an anonymous function.
	Lambda struct {
		expr
		Params []string
		Body   Expr
	}
)

// An Element is an item of an array literal or a property of an object literal.
type Element struct {
	Key    *String // nil in an array and for a spread
	Value  Expr
	Spread bool
}

// Name returns the key of a property, and reports whether e has a constant key.
func (e Element) Name() (string, bool) {
	if e.Key == nil {
		return "", false
	}

	return e.Key.Constant()
}

// A Chunk is a part of a string literal: plain text, one escape sequence, or one interpolation.
type Chunk struct {
	Range  diag.Range
	Text   string // the decoded text, unless Expr is set
	Escape bool   // whether Text differs from its source code
	Expr   Expr   // the expression of an interpolation
}

// Constant returns the value of s, and reports whether s has no interpolations.
func (s *String) Constant() (string, bool) {
	var b strings.Builder

	for _, chunk := range s.Chunks {
		if chunk.Expr != nil {
			return "", false
		}

		b.WriteString(chunk.Text)
	}

	return b.String(), true
}

// Property returns the property of o that has the given constant key.
func (o *Object) Property(name string) (Element, bool) {
	for _, property := range o.Properties {
		if key, ok := property.Name(); ok && key == name {
			return property, true
		}
	}

	return Element{}, false
}

// MayBeBuiltin reports whether c has no receiver, or the namespace "sys".
func (c *Call) MayBeBuiltin() bool {
	namespace, ok := c.Receiver.(*Ident)
	return c.Receiver == nil || ok && namespace.Name == "sys"
}

// An Operator is a unary or binary operator.
type Operator string

// The operators.
const (
	Coalesce     Operator = "??"
	Or           Operator = "||"
	And          Operator = "&&"
	Equal        Operator = "=="
	NotEqual     Operator = "!="
	EqualFold    Operator = "=~"
	NotEqualFold Operator = "!~"
	Less         Operator = "<"
	LessEqual    Operator = "<="
	Greater      Operator = ">"
	GreaterEqual Operator = ">="
	Plus         Operator = "+"
	Minus        Operator = "-"
	Times        Operator = "*"
	Divide       Operator = "/"
	Modulo       Operator = "%"
	Not          Operator = "!"
)

// A Type is a type expression.
type Type interface {
	Node
	typeNode()
}

type typeExpr struct{ rng diag.Range }

func (t *typeExpr) Range() diag.Range { return t.rng }

func (*typeExpr) typeNode() {}

// Type expressions.
type (
	// A NamedType is a built-in or declared type, such as string.
	NamedType struct {
		typeExpr
		Name string
	}

	// A LiteralType allows one value, such as 'S' or -1.
	LiteralType struct {
		typeExpr
		Value value.Value
	}

	// A UnionType allows the values of any of its members.
	UnionType struct {
		typeExpr
		Members []Type
	}

	// A NullableType is a type followed by "?".
	NullableType struct {
		typeExpr
		Base Type
	}

	// An ArrayType is a type followed by "[]".
	ArrayType struct {
		typeExpr
		Item Type
	}

	// A TupleType is an array with a type for each position.
	TupleType struct {
		typeExpr
		Items []TypeMember
	}

	// An ObjectType lists the properties of an object.
	ObjectType struct {
		typeExpr
		Properties []TypeMember
	}

	// A DerivedType is computed from another type or from a resource type, as in config.size or
	// resourceInput<'…'>.
	DerivedType struct {
		typeExpr

		// Base is the type or the namespace that it is computed from, or nil. Name is what follows
		// the dot, or "" for any other derivation.
		Base Type
		Name string

		// OfResource reports whether the type is resourceInput<...> or the like, or a part of one.
		OfResource bool
	}
)

// A TypeMember is a property of an object type or an item of a tuple type.
type TypeMember struct {
	Decorators Decorators
	Key        *String // nil in a tuple, and for the additional properties "*"
	Type       Type
}
