// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package schema

import (
	"cmp"
	"slices"
)

// Union returns a schema that describes the values of both a and b, which are two versions of one
// property or type. Where both have a default, it has that of a. Either may be nil, and the result
// is then the other.
func Union(a, b *Schema) *Schema {
	if a == nil || b == nil || a == b {
		return cmp.Or(a, b)
	}

	u := &Schema{
		Integer:    a.Integer && b.Integer,
		Additional: Union(a.Additional, b.Additional),
		Closed:     a.Closed && b.Closed,
		Items:      Union(a.Items, b.Items),
		Default:    cmp.Or(a.Default, b.Default),
		Nullable:   a.Nullable || b.Nullable,
		ReadOnly:   a.ReadOnly && b.ReadOnly,
		Sensitive:  a.Sensitive || b.Sensitive,
		Range:      a.Range,
		EnumRange:  a.EnumRange,
	}

	if a.Kind == b.Kind {
		u.Kind = a.Kind
	}

	if len(a.Enum) > 0 && len(b.Enum) > 0 {
		u.Enum = slices.Concat(a.Enum, slices.DeleteFunc(slices.Clone(b.Enum), a.Enum.Has))
	}

	// An object without declared properties accepts any.
	if len(a.Properties) > 0 && len(b.Properties) > 0 {
		u.uniteProperties(a, b)
	}

	return u
}

func (s *Schema) uniteProperties(a, b *Schema) {
	s.Properties = map[string]*Schema{}

	for _, name := range slices.Concat(a.Names(), b.Names()) {
		if s.Properties[name] != nil {
			continue
		}

		property := *Union(a.Properties[name], b.Properties[name])
		s.Properties[name] = &property

		// In the version without the default, a recipe can still see null.
		if property.Default != nil && (a.MayBeUnset(name) || b.MayBeUnset(name)) {
			property.Nullable = true
		}

		if a.IsRequired(name) && b.IsRequired(name) {
			s.Required = append(s.Required, name)
		}
	}
}
