// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package value

import (
	"iter"
)

// Walk returns an iterator over v and every value nested in it, with their paths. It yields a
// collection before its elements, and elements in the order of their keys or indexes.
func Walk(v Value) iter.Seq2[*Path, Value] {
	return func(yield func(*Path, Value) bool) { walk(nil, v, yield) }
}

func walk(path *Path, v Value, yield func(*Path, Value) bool) bool {
	if !yield(path, v) {
		return false
	}

	switch v := v.(type) {
	case Object:
		for _, key := range v.Keys() {
			if !walk(path.Child(key), v.Get(key), yield) {
				return false
			}
		}

	case Array:
		for i := range v.Len() {
			if !walk(path.Item(i), v.Index(i), yield) {
				return false
			}
		}
	}

	return true
}

// Contains reports whether v or any value nested in it satisfies match.
func Contains(v Value, match func(Value) bool) bool {
	for _, nested := range Walk(v) {
		if match(nested) {
			return true
		}
	}

	return false
}

// Transform returns v with some of its leaves replaced. A leaf is any value that is not a
// collection. Transform calls replace for each leaf in the order of [Walk]; replace returns the new
// value, or nil to keep the leaf. A collection in which nothing is replaced is returned as it is,
// not copied.
func Transform(v Value, replace func(path *Path, leaf Value) Value) Value {
	if replaced := transform(nil, v, replace); replaced != nil {
		return replaced
	}

	return v
}

// transform returns nil if nothing in v is replaced.
func transform(path *Path, v Value, replace func(*Path, Value) Value) Value {
	switch v := v.(type) {
	case Object:
		changed := Map{}
		for _, key := range v.Keys() {
			if replaced := transform(path.Child(key), v.Get(key), replace); replaced != nil {
				changed[key] = replaced
			}
		}

		if len(changed) == 0 {
			return nil
		}

		return v.With(changed)

	case Array:
		changed := map[int]Value{}
		for i := range v.Len() {
			if replaced := transform(path.Item(i), v.Index(i), replace); replaced != nil {
				changed[i] = replaced
			}
		}

		if len(changed) == 0 {
			return nil
		}

		return v.With(changed)
	}

	return replace(path, v)
}
