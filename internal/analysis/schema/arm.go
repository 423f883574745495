// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package schema

import (
	"cmp"
	"maps"
	"slices"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// This file has what Bicep files and ARM templates have in common. See
// https://learn.microsoft.com/azure/azure-resource-manager/templates/definitions.

// NewARM returns the schema of a type that has no constraints yet.
func NewARM() *Schema {
	return &Schema{
		ARM:        true,
		Properties: map[string]*Schema{},
		Limits:     Limits{UTF16: true},
	}
}

// SetKind sets the kind of s. The only numbers are integers.
func (s *Schema) SetKind(kind value.Kind) {
	s.Kind, s.Integer = kind, kind == value.KindNumber
}

// AddProperty declares a property, which is required unless its schema is nullable.
func (s *Schema) AddProperty(name string, property *Schema) {
	s.Properties[name] = property
	s.Required = append(s.Required, name)
}

// AddLimits sets the limits that lookup finds by name, and keeps the others.
func (s *Schema) AddLimits(lookup func(name string) source.Node) {
	update := func(interval *Interval, minName, maxName string) {
		interval.Min = cmp.Or(lookup(minName).Value, interval.Min)
		interval.Max = cmp.Or(lookup(maxName).Value, interval.Max)
	}

	update(&s.Limits.Number, "minValue", "maxValue")
	update(&s.Limits.Characters, "minLength", "maxLength")
	update(&s.Limits.Items, "minLength", "maxLength")
}

// SetAllowed restricts s to the values in list, if there are any. For an array they constrain the
// elements, unless they are arrays themselves.
func (s *Schema) SetAllowed(list source.Node) {
	var allowed value.List
	for _, item := range list.Items() {
		allowed = append(allowed, item.Value)
	}

	hasArray := slices.ContainsFunc(allowed, func(v value.Value) bool { return v.Kind() == value.KindArray })
	hasNull := allowed.Has(value.Null{})

	switch {
	case len(allowed) == 0 || !value.IsWhollyKnown(allowed):
	case s.Kind != value.KindArray:
		s.Enum, s.Nullable = allowed, s.Nullable || hasNull
	case !hasArray:
		s.Items = &Schema{Enum: allowed, Nullable: hasNull}
	}
}

// SetVariants makes s a tagged union. An object that selects no variant violates s itself.
func (s *Schema) SetVariants(discriminator string, variants map[string]*Schema) {
	tag := &Schema{Kind: value.KindString}
	for _, name := range slices.Sorted(maps.Keys(variants)) {
		tag.Enum = append(tag.Enum, value.String(name))
	}

	s.Discriminator, s.Variants = discriminator, variants
	s.AddProperty(discriminator, tag)
}
