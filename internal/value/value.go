// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

// Package value defines the values that contexts, parameters and configuration files consist of.
// The model is that of JSON, plus two ways for a value not to be available yet: it is [Unknown]
// until Terraform applies a plan, or [Deferred] until Radius deploys a resource.
//
// Values are immutable.
package value

import (
	"maps"
	"slices"
)

// A Value is a [Bool], [Number], [String], [Object], [Array], [Unknown] or [*Deferred], or is null
// (see [IsNull]).
//
// Objects, arrays and unknown values are interfaces, so that callers can supply their own
// representation and get it back unchanged. The provider preserves Terraform types this way, and
// package source preserves positions.
type Value interface {
	// Kind returns the kind that the value has, or will have once it is known.
	Kind() Kind
}

// Kind is the JSON type of a value.
type Kind int

// The kinds of values.
const (
	KindAny Kind = iota // an unknown or deferred value that may have any kind
	KindNull
	KindBool
	KindNumber
	KindString
	KindObject
	KindArray
)

// IsCollection reports whether k is [KindObject] or [KindArray].
func (k Kind) IsCollection() bool { return k == KindObject || k == KindArray }

// Null is the null value. Test for it with [IsNull], because callers may have null types of their
// own.
type Null struct{}

// Kind implements [Value].
func (Null) Kind() Kind { return KindNull }

// IsNull reports whether v is null. A nil Value, which represents an absent element, counts as
// null.
func IsNull(v Value) bool { return v == nil || v.Kind() == KindNull }

// IsBlank reports whether v is null, an empty string or an empty collection. Files use these to
// mean "not set".
func IsBlank(v Value) bool {
	if collection, ok := v.(Collection); ok {
		return collection.Len() == 0 && !collection.IsOpen()
	}

	s, isString := v.(String)

	return IsNull(v) || (isString && s == "")
}

// Bool is a boolean value.
type Bool bool

// Kind implements [Value].
func (Bool) Kind() Kind { return KindBool }

// String is a string value.
type String string

// Kind implements [Value].
func (String) Kind() Kind { return KindString }

// A Collection is an [Object] or an [Array].
type Collection interface {
	Value

	// Len returns the number of elements.
	Len() int

	// IsOpen reports whether a deployment may add elements to those that the collection has now.
	IsOpen() bool
}

// An Object is a collection of elements with string keys.
type Object interface {
	Collection

	// Keys returns the keys in sorted order, in a new slice.
	Keys() []string

	// Get returns the element with the given key, or nil if there is none.
	Get(key string) Value

	// With returns a copy of the object with the given elements added or replaced.
	With(elements Map) Object
}

// An Array is a sequence of elements.
type Array interface {
	Collection

	// Index returns the element at index i. It panics if i is out of range.
	Index(i int) Value

	// With returns a copy of the array with the given elements replaced.
	With(elements map[int]Value) Array
}

// Map is an [Object] backed by a Go map.
type Map map[string]Value

// MapOf returns the elements of v in a new map, which is empty if v is not an object.
func MapOf(v Value) Map {
	elements := Map{}
	if object, ok := v.(Object); ok {
		for _, key := range object.Keys() {
			elements[key] = object.Get(key)
		}
	}

	return elements
}

// Kind implements [Value].
func (Map) Kind() Kind { return KindObject }

// Len implements [Collection].
func (m Map) Len() int { return len(m) }

// IsOpen implements [Collection].
func (Map) IsOpen() bool { return false }

// Keys implements [Object].
func (m Map) Keys() []string { return slices.Sorted(maps.Keys(m)) }

// Get implements [Object].
func (m Map) Get(key string) Value { return m[key] }

// With implements [Object].
func (m Map) With(elements Map) Object {
	result := make(Map, len(m)+len(elements))
	maps.Copy(result, m)
	maps.Copy(result, elements)

	return result
}

// List is an [Array] backed by a Go slice.
type List []Value

// Kind implements [Value].
func (List) Kind() Kind { return KindArray }

// Len implements [Collection].
func (l List) Len() int { return len(l) }

// IsOpen implements [Collection].
func (List) IsOpen() bool { return false }

// Index implements [Array].
func (l List) Index(i int) Value { return l[i] }

// With implements [Array].
func (l List) With(elements map[int]Value) Array {
	result := slices.Clone(l)
	for i, element := range elements {
		result[i] = element
	}

	return result
}

// Has reports whether an element of l is [Equal] to v.
func (l List) Has(v Value) bool {
	return slices.ContainsFunc(l, func(element Value) bool { return Equal(element, v) })
}

// Lookup follows keys through nested objects and returns the value at the end. The result is never
// nil. It is null if a key is absent or is applied to anything but an object. It is unknown or
// deferred if a value on the way is, or if a key is absent from an open object.
func Lookup(v Value, keys ...string) Value {
	for _, key := range keys {
		if object, ok := v.(Object); ok {
			if element := object.Get(key); element != nil {
				v = element
				continue
			}
		}

		if unknown, ok := v.(Unknown); ok {
			v = unknown.Element(key)
			continue
		}

		if IsDeferred(v) || IsOpen(v) {
			return Derive(KindAny, v)
		}

		return Null{}
	}

	if v == nil {
		return Null{}
	}

	return v
}

// Equal reports whether two wholly known values have the same kind and contents.
func Equal(a, b Value) bool {
	switch a := a.(type) {
	case Bool, String:
		return a == b

	case Number:
		b, ok := b.(Number)
		return ok && a.Equal(b)

	case Object:
		b, ok := b.(Object)
		return ok && a.Len() == b.Len() && maps.EqualFunc(MapOf(a), MapOf(b), Equal)

	case Array:
		b, ok := b.(Array)
		if !ok || a.Len() != b.Len() {
			return false
		}

		for i := range a.Len() {
			if !Equal(a.Index(i), b.Index(i)) {
				return false
			}
		}

		return true
	}

	return IsNull(a) && IsNull(b)
}
