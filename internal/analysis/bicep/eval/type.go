// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package eval

import (
	"cmp"
	"slices"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/bicep/syntax"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/schema"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

var primitiveKinds = map[string]value.Kind{
	"string": value.KindString,
	"int":    value.KindNumber,
	"bool":   value.KindBool,
	"object": value.KindObject,
	"array":  value.KindArray,
}

// ParamSchema returns the schema of a parameter. It is sensitive if any part is marked @secure().
// fallback, which may be nil, supplies the parts that the available files do not define.
func (e *Evaluator) ParamSchema(param *syntax.Param, fallback *schema.Schema) *schema.Schema {
	return e.schemaOf(syntax.TypeMember{Decorators: param.Decorators, Type: param.Type}, fallback)
}

// IsSecure reports whether an output is marked @secure(), itself or through the type of a string.
func (e *Evaluator) IsSecure(output *syntax.Output) bool {
	s := e.schemaOf(syntax.TypeMember{Type: output.Type}, nil)
	return output.Decorators.Find("secure") != nil || s.Sensitive && s.Kind == value.KindString
}

func (e *Evaluator) schemaOf(member syntax.TypeMember, fallback *schema.Schema) *schema.Schema {
	if s := e.schemas[member.Type]; s != nil && member.Type != nil {
		return s
	}

	b := &schemaBuilder{
		Schema:   schema.NewARM(),
		fallback: cmp.Or(fallback, &schema.Schema{Undefined: true, Nullable: true}),
		aliases:  map[*syntax.TypeDecl]bool{},
	}

	e.schemas[member.Type] = b.Schema // ends the recursion of a recursive type
	b.add(e, member)

	return b.Schema
}

// A schemaBuilder fills in one schema. Its methods take the evaluator of the file that has the type.
type schemaBuilder struct {
	*schema.Schema

	fallback *schema.Schema
	aliases  map[*syntax.TypeDecl]bool // those that have been followed
	union    []*schema.Schema          // the members, if the type is a union
}

// add applies a type, and then its decorators.
func (b *schemaBuilder) add(e *Evaluator, member syntax.TypeMember) {
	b.addType(e, member.Type)

	argument := func(decorator string) source.Node {
		if call := member.Decorators.Find(decorator); call != nil && len(call.Args) == 1 {
			return e.Eval(call.Args[0])
		}

		return source.Node{}
	}

	b.Sensitive = b.Sensitive || member.Decorators.Find("secure") != nil
	b.Closed = b.Closed || member.Decorators.Find("sealed") != nil && len(b.Properties) > 0
	b.SetAllowed(argument("allowed"))
	b.AddLimits(argument)

	if discriminator, ok := argument("discriminator").AsString(); ok && b.union != nil {
		b.addVariants(discriminator)
	}
}

func (b *schemaBuilder) addType(e *Evaluator, expr syntax.Type) {
	e.budget.depth++
	defer func() { e.budget.depth-- }()

	// The evaluation of any value reports the exceeded budget.
	if expr != nil && e.budget.spend(expr, stepCost) != nil {
		expr = nil
	}

	switch expr := expr.(type) {
	case *syntax.NamedType:
		b.addNamed(e, expr.Name)

	case *syntax.LiteralType:
		b.SetKind(expr.Value.Kind())
		b.Enum, b.Nullable = value.List{expr.Value}, value.IsNull(expr.Value)

	case *syntax.NullableType:
		b.addType(e, expr.Base)
		b.Nullable = true

	case *syntax.UnionType:
		b.addUnion(e, expr)

	case *syntax.ArrayType:
		b.Kind, b.Items = value.KindArray, b.part(e, syntax.TypeMember{Type: expr.Item}, b.fallback.Items)

	case *syntax.TupleType:
		length := value.Int(int64(len(expr.Items)))
		b.Kind, b.Limits.Items = value.KindArray, schema.Interval{Min: length, Max: length}

		for _, item := range expr.Items {
			b.PrefixItems = append(b.PrefixItems, b.part(e, item, nil))
		}

	case *syntax.ObjectType:
		b.Kind = value.KindObject

		for _, property := range expr.Properties {
			if property.Key == nil {
				b.Additional = b.part(e, property, b.fallback.Additional)
			} else if name, ok := property.Key.Constant(); ok {
				b.AddProperty(name, b.part(e, property, b.fallback.Properties[name]))
			}
		}

	case *syntax.DerivedType:
		b.useFallback()
		b.Nullable = b.Nullable && !expr.OfResource

	default:
		b.useFallback()
	}
}

// useFallback replaces what has been built with the fallback, for a type that is not known.
func (b *schemaBuilder) useFallback() { *b.Schema = *b.fallback }

// part returns the schema of a part of the type. A sensitive part makes the whole sensitive.
func (b *schemaBuilder) part(e *Evaluator, member syntax.TypeMember, fallback *schema.Schema) *schema.Schema {
	s := e.schemaOf(member, fallback)
	b.Sensitive = b.Sensitive || s.Sensitive

	return s
}

func (b *schemaBuilder) addNamed(e *Evaluator, name string) {
	decl := e.file.Lookup(name)
	if from, ok := decl.(*syntax.Import); ok && !from.Wildcard {
		e, decl, _ = e.resolveImport(from, from.Original, from) // decl is nil after an error
	}

	switch alias, isAlias := decl.(*syntax.TypeDecl); {
	case isAlias && !b.aliases[alias]:
		b.aliases[alias] = true
		b.add(e, syntax.TypeMember{Decorators: alias.Decorators, Type: alias.Type})
	case name == "any":
		b.useFallback()
		b.Undefined = false
	case primitiveKinds[name] != value.KindAny:
		b.SetKind(primitiveKinds[name])
	default:
		b.useFallback()
	}
}

// addUnion sets the kind if the members other than null agree on it, and the enum if each has one.
func (b *schemaBuilder) addUnion(e *Evaluator, union *syntax.UnionType) {
	for _, member := range union.Members {
		s := b.part(e, syntax.TypeMember{Type: member}, nil)
		b.Nullable = b.Nullable || s.Nullable && (s.Kind != value.KindAny || b.fallback.Nullable)

		if s.Kind != value.KindNull {
			b.union = append(b.union, s)
		}
	}

	differs := func(s *schema.Schema) bool { return s.Kind != b.union[0].Kind }
	if len(b.union) == 0 || b.union[0].Kind == value.KindAny || slices.ContainsFunc(b.union, differs) {
		own := *b.Schema
		b.useFallback()
		b.union = nil
		b.Nullable, b.Sensitive = b.Nullable || own.Nullable, own.Sensitive

		return
	}

	b.SetKind(b.union[0].Kind)

	for _, s := range b.union {
		if s.Enum == nil || e.budget.spend(union, len(s.Enum)*len(b.Enum)) != nil {
			b.Enum = nil
			return
		}

		b.Enum = append(b.Enum, slices.DeleteFunc(slices.Clone(s.Enum), b.Enum.Has)...)
	}
}

// addVariants makes the union a tagged one, unless the tag of a member is not known.
func (b *schemaBuilder) addVariants(discriminator string) {
	variants := map[string]*schema.Schema{}

	for _, variant := range b.union {
		tag := variant.Properties[discriminator]
		if tag == nil || len(tag.Enum) != 1 {
			return
		}

		variants[value.Format(tag.Enum[0])] = variant
	}

	b.SetVariants(discriminator, variants)
}
