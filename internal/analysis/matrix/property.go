// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package matrix

import (
	"strings"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/resourcetype"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/schema"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/paramresolver"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// A Property is a property of the resource that an expression reads, looked up in the schema of its
// type.
type Property struct {
	Path *paramresolver.Path

	// Keys are the steps from the properties to the value. There is just one if the name of a
	// property contains the dots.
	Keys []string

	// Schema describes the value. It is the zero Schema if the value is unconstrained or the path
	// is invalid.
	Schema *schema.Schema

	// Parent describes the last value on the way that has a schema, and Depth is the index of the
	// key that is applied to that value.
	Parent *schema.Schema
	Depth  int

	Status Status

	root *schema.Schema
}

// Status tells whether a recipe can read a [Property].
type Status int

// The statuses.
const (
	Readable    Status = iota
	Undeclared         // Parent does not declare Keys[Depth]
	NotAnObject        // Parent cannot have keys
	Output             // the property is set only after the recipe has run
)

// LookupProperty returns the property that n reads, given the schema of all properties. It returns
// nil if the schema is nil, or if n is not the path of a property that the type defines.
func LookupProperty(root *schema.Schema, n paramresolver.Node) *Property {
	path, ok := n.(*paramresolver.Path)
	if !ok || root == nil {
		return nil
	}

	keys := strings.Split(path.Property, ".")
	if path.Property == "" || path.Connection != "" || resourcetype.IsReserved(keys[0]) {
		return nil
	}

	if root.Properties[path.Property] != nil {
		keys = []string{path.Property}
	}

	p := &Property{Path: path, Keys: keys, Schema: &schema.Schema{}, root: root}
	if secrets := root.Properties["secrets"]; keys[0] == "secrets" && secrets != nil && !secrets.IsWritable() {
		p.Status = Output
	}

	s := root

	for i, key := range keys {
		p.Parent, p.Depth = s, i
		element, declared := s.Element(key)

		switch {
		case s.Kind != value.KindObject && s.Kind != value.KindAny:
			p.Status = NotAnObject
			return p
		case !declared:
			p.Status = Undeclared
			return p
		case element == nil:
			return p
		case element.ReadOnly:
			p.Status = Output
		}

		s = element
	}

	p.Schema = s

	return p
}

// SchemaOf returns the schema of the property that n reads, or else the zero Schema.
func SchemaOf(root *schema.Schema, n paramresolver.Node) *schema.Schema {
	if p := LookupProperty(root, n); p != nil {
		return p.Schema
	}

	return &schema.Schema{}
}

// Name returns the dotted path below "properties".
func (p *Property) Name() string { return p.Path.Property }

// KeySpan returns the position of Keys[Depth] in the expression.
func (p *Property) KeySpan() value.Span {
	rest := strings.Join(p.Keys[p.Depth:], ".")
	return value.SpanOf(p.Keys[p.Depth]).Shift(p.Path.Span().End - len(rest))
}

// IsRequired reports whether the enclosing object must have the property.
func (p *Property) IsRequired() bool {
	return p.Depth == len(p.Keys)-1 && p.Parent.IsRequired(p.Keys[p.Depth])
}

// FirstOptional returns the shortest prefix of the name that a resource can leave unset, given that
// it has the properties in set. It returns "" if there is none.
func (p *Property) FirstOptional(set value.Value) string {
	s := p.root

	for i, key := range p.Keys[:p.Depth+1] {
		set = value.Lookup(set, key)
		if value.IsNull(set) && s.MayBeUnset(key) {
			return strings.Join(p.Keys[:i+1], ".")
		}

		s, _ = s.Element(key)
	}

	return ""
}

// ValueEqualTo returns a value that the schema allows and that equals a literal in an expression,
// or nil if there is none.
func ValueEqualTo(s *schema.Schema, literal value.Value) value.Value {
	candidates := s.Enum

	if len(candidates) == 0 {
		text := value.Format(literal)
		candidates = value.List{value.String(text), value.Bool(text == "true")}

		if number, ok := value.ParseNumber(text); ok {
			candidates = append(candidates, number)
		}
	}

	for _, candidate := range candidates {
		if paramresolver.LooseEqual(candidate, literal) && s.Match(candidate) == nil {
			return candidate
		}
	}

	return nil
}
