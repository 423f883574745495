// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package schema

import (
	"maps"
	"slices"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// A NullMode defines what a property with the value null means.
type NullMode int

const (
	// NullIsValue is the meaning in Bicep and JSON: the property is set to null. It gets no
	// default, and must be nullable.
	NullIsValue NullMode = iota

	// NullIsAbsent is the meaning in HCL: the property is omitted.
	NullIsAbsent
)

// omits reports whether a property with the value v, which is nil if there is no such key, counts
// as omitted.
func (m NullMode) omits(v value.Value) bool { return v == nil || m == NullIsAbsent && value.IsNull(v) }

// DefaultOf returns the default that an omitted property receives, or nil. Radius ignores the
// default of a read-only or required property.
func (s *Schema) DefaultOf(name string) value.Value {
	property := s.Properties[name]
	if property == nil || property.ReadOnly || slices.Contains(s.Required, name) {
		return nil
	}

	return property.Default
}

// ApplyDefaults returns v with the defaults of its omitted properties, at any depth. It does not
// create an omitted object for the sake of the defaults inside it. An open object gets no defaults,
// because a deployment may set those properties.
//
// It follows pkg/schema/defaults.go in Radius.
func (s *Schema) ApplyDefaults(v value.Value, nulls NullMode) value.Value {
	if s == nil || s.ReadOnly {
		return v
	}

	if object, ok := v.(value.Object); ok && !object.IsOpen() {
		defaults := value.Map{}
		for name := range s.Properties {
			if defaultValue := s.DefaultOf(name); defaultValue != nil && nulls.omits(object.Get(name)) {
				defaults[name] = defaultValue
			}
		}

		v = object.With(defaults)
	}

	return s.mapElements(v, func(schema *Schema, element value.Value) value.Value {
		return schema.ApplyDefaults(element, nulls)
	})
}

// Redact returns v with its sensitive values replaced by null. Radius stores a resource that way
// (pkg/portableresources/backend/controller/createorupdateresource.go), so that only its own recipe
// sees them.
func (s *Schema) Redact(v value.Value) value.Value { return s.ReplaceSensitive(v, value.Null{}) }

// Redacted returns the schema of the results of [Schema.Redact]: a copy of s in which every
// sensitive value is nullable. s may be nil, and must not be recursive.
func (s *Schema) Redacted() *Schema {
	if !s.HasSensitive() {
		return s
	}

	redacted := *s
	redacted.Nullable = s.Nullable || s.Sensitive
	redacted.Items, redacted.Additional = s.Items.Redacted(), s.Additional.Redacted()
	redacted.Properties = maps.Clone(s.Properties)

	for name, property := range s.Properties {
		redacted.Properties[name] = property.Redacted()
	}

	return &redacted
}

// Optional returns a copy of s in which no property, at any depth, is required or has a default. s
// may be nil, and must not be recursive.
func (s *Schema) Optional() *Schema {
	if s == nil {
		return nil
	}

	optional := *s
	optional.Required, optional.Default = nil, nil
	optional.Items, optional.Additional = s.Items.Optional(), s.Additional.Optional()
	optional.Properties = maps.Clone(s.Properties)

	for name, property := range s.Properties {
		optional.Properties[name] = property.Optional()
	}

	return &optional
}

// ReplaceSensitive returns v with each sensitive value that is not null replaced.
func (s *Schema) ReplaceSensitive(v, replacement value.Value) value.Value {
	switch {
	case s == nil || value.IsNull(v):
		return v
	case s.Sensitive:
		return replacement
	default:
		return s.mapElements(v, func(schema *Schema, element value.Value) value.Value {
			return schema.ReplaceSensitive(element, replacement)
		})
	}
}

// mapElements returns v with f applied to each element and its schema, which may be nil.
func (s *Schema) mapElements(v value.Value, f func(*Schema, value.Value) value.Value) value.Value {
	if s.Properties == nil && s.Items == nil && s.Additional == nil {
		return v
	}

	switch v := v.(type) {
	case value.Unknown:
		return value.UnknownOf(value.KindAny) // f may change its Terraform type

	case value.Object:
		elements := value.MapOf(v)
		for key, element := range elements {
			schema, _ := s.Element(key)
			elements[key] = f(schema, element)
		}

		return v.With(elements)

	case value.Array:
		elements := map[int]value.Value{}
		for i := range v.Len() {
			elements[i] = f(s.Items, v.Index(i))
		}

		return v.With(elements)

	default:
		return v
	}
}
