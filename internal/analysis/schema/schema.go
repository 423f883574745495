// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package schema

import (
	"maps"
	"slices"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// A Schema constrains a value. It is the subset of OpenAPI 3.0 that resource types use, plus what
// the parameters of Bicep modules need. The zero Schema accepts anything but null.
type Schema struct {
	// Kind is the required kind, or [value.KindAny]. Integer restricts a number further.
	Kind    value.Kind
	Integer bool

	// Properties and Required describe the declared elements of an object. Additional is the schema
	// of all other elements, if there is one, and Closed forbids them.
	Properties map[string]*Schema
	Required   []string
	Additional *Schema
	Closed     bool

	// ARM selects the rules of Azure Resource Manager: the names of properties are not
	// case-sensitive, and [NullIsAbsent] applies to the values of a map too.
	ARM bool

	// Discriminator names the property whose value selects one of Variants, which then replaces
	// this schema.
	Discriminator string
	Variants      map[string]*Schema

	// PrefixItems holds the schemas of the first elements of an array. Items is the schema of all
	// others, if there is one.
	PrefixItems []*Schema
	Items       *Schema

	Limits Limits

	// Enum lists the allowed values, or is empty if all are allowed.
	Enum value.List

	// Default is the declared default, or nil.
	Default value.Value

	// Undefined reports whether the schema stands in for a type that the files do not define.
	Undefined bool

	Nullable  bool
	ReadOnly  bool // set by the recipe, not by the developer
	Sensitive bool // x-radius-sensitive

	// Range is the position of the schema, and EnumRange that of its enum.
	Range, EnumRange diag.Range
}

// Element returns the schema of the element of an object with the given key, and reports whether
// the object is meant to have such an element. The schema is nil if the element is unconstrained.
func (s *Schema) Element(key string) (element *Schema, declared bool) {
	if property := s.Properties[key]; property != nil {
		return property, true
	}

	acceptsAnyKey := s.Additional != nil || len(s.Properties) == 0

	return s.Additional, !s.Closed && (acceptsAnyKey || slices.Contains(s.Required, key))
}

// Names returns the sorted names of the declared properties.
func (s *Schema) Names() []string { return slices.Sorted(maps.Keys(s.Properties)) }

// IsRequired reports whether a property must be present and not null.
func (s *Schema) IsRequired(name string) bool {
	property := s.Properties[name]
	return slices.Contains(s.Required, name) && (property == nil || !property.Nullable)
}

// MayBeUnset reports whether a property can be absent or null after defaults have been applied.
func (s *Schema) MayBeUnset(name string) bool {
	alwaysHasValue := s.DefaultOf(name) != nil && !s.Properties[name].Nullable
	return !s.IsRequired(name) && !alwaysHasValue
}

// IsWritable reports whether a developer can set the value or any part of it.
func (s *Schema) IsWritable() bool {
	if s.ReadOnly {
		return false
	}

	for _, property := range s.Properties {
		if property.IsWritable() {
			return true
		}
	}

	return len(s.Properties) == 0
}

// SensitivePaths returns the sorted dotted paths of the sensitive values in a value at the given
// path. An array or a map with a sensitive element is sensitive as a whole.
func (s *Schema) SensitivePaths(path string) []string {
	if s == nil {
		return nil
	}

	if s.Sensitive || s.Items.HasSensitive() || s.Additional.HasSensitive() {
		return []string{path}
	}

	var paths []string
	for _, name := range s.Names() {
		paths = append(paths, s.Properties[name].SensitivePaths(path+"."+name)...)
	}

	return paths
}

// IsSensitive reports whether the value is sensitive as a whole. s may be nil.
func (s *Schema) IsSensitive() bool { return s != nil && s.Sensitive }

// HasSensitive reports whether the value or any part of it is sensitive. s may be nil, and must not
// be recursive.
func (s *Schema) HasSensitive() bool {
	if s == nil {
		return false
	}

	for _, property := range s.Properties {
		if property.HasSensitive() {
			return true
		}
	}

	return s.Sensitive || s.Items.HasSensitive() || s.Additional.HasSensitive()
}

// At returns the schema of the value at a path, or nil if it is unconstrained. Below a sensitive
// value, it returns the schema of that value. s may be nil.
func (s *Schema) At(path *value.Path) *Schema {
	for _, step := range path.Steps() {
		switch {
		case s == nil || s.Sensitive:
			return s
		case step.IsIndex:
			s = s.Items
		default:
			s, _ = s.Element(step.Key)
		}
	}

	return s
}
