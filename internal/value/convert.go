// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package value

import (
	"encoding/json"
	"fmt"
	"math"
	"time"
)

// From converts the result of decoding JSON or YAML into an any. Scalars that JSON lacks, such as
// timestamps and infinities, become strings. It panics if v contains any other type.
func From(v any) Value {
	switch v := v.(type) {
	case nil:
		return Null{}

	case bool:
		return Bool(v)

	case string:
		return String(v)

	case float64:
		if !math.IsNaN(v) && !math.IsInf(v, 0) {
			return Float(v)
		}

	case json.Number, int, int64, uint64:
		if n, ok := ParseNumber(fmt.Sprint(v)); ok {
			return n
		}

	case map[string]any:
		object := make(Map, len(v))
		for key, element := range v {
			object[key] = From(element)
		}

		return object

	case []any:
		array := make(List, len(v))
		for i, element := range v {
			array[i] = From(element)
		}

		return array

	case time.Time, []byte:

	default:
		panic(fmt.Sprintf("value: unsupported type %T", v))
	}

	return String(fmt.Sprint(v))
}

// Format returns the string form of a wholly known value. Radius decodes values from JSON, which
// makes every number a float64, and prints them with %v (pkg/recipes/paramresolver/resolver.go). So
// 1000000 becomes "1e+06", and an object becomes "map[a:1]".
func Format(v Value) string {
	switch v := v.(type) {
	case String:
		return string(v)
	case Number:
		if v.digits != "" {
			return v.digits
		}
	}

	return fmt.Sprint(Native(v, func(n Number) any { return n.float64() }))
}

// Display is like [Format], but prints an integer with all of its digits, as a user would write it.
func Display(v Value) string {
	if n, ok := v.(Number); ok && n.IsInt() {
		return n.float.Text('f', 0)
	}

	return Format(v)
}

// Native converts a wholly known value to the types that encoding/json decodes into, except that
// number converts the numbers.
func Native(v Value, number func(Number) any) any {
	switch v := v.(type) {
	case Bool:
		return bool(v)

	case Number:
		return number(v)

	case String:
		return string(v)

	case Object:
		object := make(map[string]any, v.Len())
		for _, key := range v.Keys() {
			object[key] = Native(v.Get(key), number)
		}

		return object

	case Array:
		array := make([]any, v.Len())
		for i := range array {
			array[i] = Native(v.Index(i), number)
		}

		return array
	}

	return nil
}
