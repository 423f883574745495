// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package module

import (
	"cmp"
	"slices"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/bicep/eval"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/bicep/syntax"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/resourcetype"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

func (p *parsedFiles) addBicep(src *source.File) *diag.Diagnostic {
	file := syntax.Parse(src)
	if len(file.Errors) > 0 {
		return file.Errors[0]
	}

	p.bicep = append(p.bicep, file)

	return nil
}

// readBicep returns the interface of a Bicep module. It takes imported and derived types from
// compiled, which may be empty.
func readBicep(files []*syntax.File, compiled *Module) *Module {
	m := newModule(Bicep)

	for _, file := range files {
		types := bicepTypes{
			file:      file,
			evaluator: eval.New(file, eval.Config{}),
			schemas:   map[syntax.Type]*resourcetype.Schema{},
		}

		for _, param := range syntax.DeclsOf[*syntax.Param](file) {
			var fallback *resourcetype.Schema
			if input := compiled.Inputs[param.Symbol()]; input != nil {
				fallback = input.schema
			}

			schema := types.schemaOf(syntax.TypeMember{Decorators: param.Decorators, Type: param.Type}, fallback)
			m.addInput(param.Symbol(), &Input{Required: !schema.Nullable && param.Default == nil, schema: schema})
		}

		for _, output := range syntax.DeclsOf[*syntax.Output](file) {
			m.Outputs = append(m.Outputs, output.Symbol())
		}
	}

	return m
}

// bicepTypes translates the types of a Bicep file into schemas.
type bicepTypes struct {
	file      *syntax.File
	evaluator *eval.Evaluator
	schemas   map[syntax.Type]*resourcetype.Schema // ends the recursion of a recursive type
}

// schemaOf returns the schema of a decorated type. fallback is its schema in the compiled template,
// or nil.
func (t bicepTypes) schemaOf(member syntax.TypeMember, fallback *resourcetype.Schema) *resourcetype.Schema {
	if s := t.schemas[member.Type]; s != nil {
		return s
	}

	s := newSchema()
	t.schemas[member.Type] = s

	// A type that is defined nowhere may well be nullable.
	fallback = cmp.Or(fallback, &resourcetype.Schema{Nullable: true})

	outer := t.evaluator.EvalType(member.Type)
	member = t.underlying(member)

	if outer.Kind == value.KindAny {
		*s = *fallback
	} else {
		setKind(s, outer.Kind)
		s.Enum = outer.Allowed
		t.addElements(s, member, fallback)
		setAllowed(s, t.argument(member, "allowed"))
	}

	s.Nullable = s.Nullable || outer.Nullable
	addLimits(s, func(name string) source.Node { return t.argument(member, name) })

	return s
}

// underlying strips "?" and aliases from a type, and collects the decorators of the aliases.
func (t bicepTypes) underlying(member syntax.TypeMember) syntax.TypeMember {
	for visited := map[syntax.Type]bool{}; !visited[member.Type]; {
		visited[member.Type] = true

		switch expr := member.Type.(type) {
		case *syntax.NullableType:
			member.Type = expr.Base
		case *syntax.NamedType:
			if decl, ok := t.file.Lookup(expr.Name).(*syntax.TypeDecl); ok {
				member.Type, member.Decorators = decl.Type, slices.Concat(member.Decorators, decl.Decorators)
			}
		}
	}

	return member
}

// argument returns the argument of a decorator, or the zero node.
func (t bicepTypes) argument(member syntax.TypeMember, decorator string) source.Node {
	if call := member.Decorators.Find(decorator); call != nil && len(call.Args) == 1 {
		return t.evaluator.Eval(call.Args[0])
	}

	return source.Node{}
}

// addElements describes the elements of s, given its underlying type.
func (t bicepTypes) addElements(s *resourcetype.Schema, member syntax.TypeMember, fallback *resourcetype.Schema) {
	switch expr := member.Type.(type) {
	case *syntax.ArrayType:
		s.Items = t.schemaOf(syntax.TypeMember{Type: expr.Item}, fallback.Items)

	case *syntax.TupleType:
		length := value.Int(int64(len(expr.Items)))
		s.Limits.Items = resourcetype.Interval{Min: length, Max: length}

		for _, item := range expr.Items {
			s.PrefixItems = append(s.PrefixItems, t.schemaOf(item, nil))
		}

	case *syntax.ObjectType:
		s.Closed = member.Decorators.Find("sealed") != nil

		for _, property := range expr.Properties {
			if property.Key == nil {
				s.Additional = t.schemaOf(property, fallback.Additional)
			} else if name, ok := property.Key.Constant(); ok {
				addProperty(s, name, t.schemaOf(property, fallback.Properties[name]))
			}
		}

	case *syntax.UnionType:
		if discriminator, ok := t.argument(member, "discriminator").AsString(); ok {
			t.addVariants(s, discriminator, expr)
		}
	}
}

// addVariants makes s a tagged union, unless the tag of a member is not known.
func (t bicepTypes) addVariants(s *resourcetype.Schema, discriminator string, union *syntax.UnionType) {
	variants := map[string]*resourcetype.Schema{}

	for _, member := range union.Members {
		variant := t.schemaOf(syntax.TypeMember{Type: member}, nil)

		tag := variant.Properties[discriminator]
		if tag == nil || len(tag.Enum) != 1 {
			return
		}

		variants[value.Format(tag.Enum[0])] = variant
	}

	setVariants(s, discriminator, variants)
}
