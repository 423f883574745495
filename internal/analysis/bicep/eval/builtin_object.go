// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package eval

import (
	"cmp"
	"maps"
	"slices"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// This file implements the built-in functions for objects. An element with a [source.Node.Override]
// occurs only in an open object, which only the functions that merge objects accept.

// orderedKeys returns the keys of an object as Azure sorts them, which is without regard to case.
// It returns [ErrUnsupported] if two differ only in case, because their order is not recorded.
func orderedKeys(object source.Node) ([]string, error) {
	spellings := map[string]string{}
	for _, key := range object.Keys() {
		spellings[toUpper(key)] = key
	}

	if len(spellings) < length(object) {
		return nil, ErrUnsupported
	}

	var keys []string
	for _, folded := range slices.Sorted(maps.Keys(spellings)) {
		keys = append(keys, spellings[folded])
	}

	return keys, nil
}

// keyNode returns a key of an object as a string at the position of the key.
func keyNode(object source.Node, key string) source.Node {
	return source.Node{Value: value.String(key), Range: object.Get(key).Key}
}

func builtinObjectKeys(_ operation, args []argument) (source.Node, error) {
	keys, err := orderedKeys(args[0].Node)
	if err != nil {
		return source.Node{}, err
	}

	var items []source.Node
	for _, key := range keys {
		items = append(items, keyNode(args[0].Node, key))
	}

	return arrayOf(items), nil
}

func builtinItems(op operation, args []argument) (source.Node, error) {
	object := args[0].Node

	keys, err := orderedKeys(object)
	if err != nil {
		return source.Node{}, err
	}

	var items []source.Node

	for _, key := range keys {
		fields := map[string]source.Node{"key": keyNode(object, key), "value": object.Get(key)}
		pair := source.Node{Value: &source.Object{Fields: fields}, Range: object.Get(key).Key}

		if err := op.payToCopy(pair); err != nil {
			return source.Node{}, err
		}

		items = append(items, pair)
	}

	return arrayOf(items), nil
}

func builtinMapValues(_ operation, args []argument) (source.Node, error) {
	object := source.NewObject()

	for key, element := range args[0].Fields() {
		result, err := args[1].lambda(element)
		if err != nil {
			return source.Node{}, err
		}

		result.Key = element.Key
		object.Fields[key] = result
	}

	return nodeOf(object), nil
}

func builtinToObject(op operation, args []argument) (source.Node, error) {
	keys, err := mapItems(args[0].Node, args[1].lambda)
	if err != nil {
		return source.Node{}, err
	}

	if err := op.payToRead(keys...); err != nil {
		return source.Node{}, err
	}

	elements := args[0].Items()
	if len(args) > 2 {
		elements, err = mapItems(args[0].Node, args[2].lambda)
		if err != nil {
			return source.Node{}, err
		}
	}

	object := source.NewObject()
	taken := map[string]bool{}

	for i, element := range elements {
		key, err := as[value.String](keys[i])
		if err != nil {
			return source.Node{}, err
		}

		folded := toUpper(string(key))
		if taken[folded] {
			return source.Node{}, op.failf("The function toObject fails, because the element at index %d repeats an "+
				"earlier key. Use keys that are unique regardless of case.", i)
		}

		taken[folded] = true
		object.Fields[string(key)] = element
	}

	return nodeOf(object), nil
}

// intersectObjects returns the elements common to all objects, which must be wholly known. Unlike
// elsewhere, the case of keys matters.
func intersectObjects(objects []argument) source.Node {
	common := maps.Collect(objects[0].Fields())

	for _, object := range objects[1:] {
		maps.DeleteFunc(common, func(key string, element source.Node) bool {
			other := object.Get(key)
			return !other.Exists() || !value.Equal(element.Value, other.Value)
		})
	}

	return nodeOf(&source.Object{Fields: common})
}

func builtinShallowMerge(op operation, args []argument) (source.Node, error) {
	return op.merge(args[0].Items(), replaceElement)
}

// A field is an element of an object with its key.
type field struct {
	source.Node
	name string
}

// A combiner returns the field that results from merging two whose keys match. If there is no
// earlier field, it has the name of the later one and no value. Its Override is set if a deferred
// object may have provided or changed it.
type combiner func(earlier, later field) field

// merge merges objects into a new one, in order. Keys match without regard to case. A deferred or
// open object makes the result open.
func (op operation) merge(objects []source.Node, combine combiner) (source.Node, error) {
	merged := source.NewObject()
	spellings := map[string]string{}

	for _, object := range objects {
		keys, keysErr := orderedKeys(object)
		if err := cmp.Or(checkSpread(object, value.KindObject), keysErr, op.payToCopy(object)); err != nil {
			return source.Node{}, err
		}

		// Spreading an open object revisits what has been merged so far.
		if requireKnown(object) != nil {
			if err := op.spend((merged.Len() + len(merged.Rest)*(1+len(object.Rest()))) * readCost); err != nil {
				return source.Node{}, err
			}
		}

		combined := make([]field, len(keys))
		for i, key := range keys {
			earlier := takeField(merged, cmp.Or(spellings[toUpper(key)], key))
			combined[i] = combine(earlier, field{object.Get(key), key})
		}

		merged.SpreadRest(object)

		for _, f := range combined {
			merged.Fields[f.name], spellings[toUpper(f.name)] = f.Node, f.name
		}
	}

	return nodeOf(merged), nil
}

// takeField removes a field from an object, and returns it as the earlier field of a [combiner].
func takeField(object *source.Object, name string) field {
	element := object.Fields[name]
	delete(object.Fields, name)

	if !element.Exists() && object.IsOpen() {
		element.Override = &value.Deferred{Reason: object.OpenReason()}
	}

	return field{element, name}
}

// replaceElement is the [combiner] of shallowMerge and of spreads: the later value replaces the
// earlier one, under the earlier key.
func replaceElement(earlier, later field) field { return field{later.Node, earlier.name} }

// uniteElements is the [combiner] of union. It keeps the later key.
func (op operation) uniteElements(earlier, later field) field {
	united, err := op.unite(earlier.Node, later.Node)
	if err != nil {
		united = later.WithValue(op.scope.placeholder(op.expr, err).Value)
	}

	united.Override = cmp.Or(later.Override, united.Override)

	return field{united, later.name}
}

// unite returns the union of two elements with the same key: null changes nothing, objects are
// merged, and any other value replaces the earlier one.
func (op operation) unite(earlier, later source.Node) (source.Node, error) {
	switch {
	case value.IsNull(earlier.Value) && earlier.Override == nil:
		return later, nil

	case value.IsNull(later.Value) && earlier.Exists():
		return earlier, nil

	case value.IsNull(later.Value):
		later.Override = earlier.Override
		return later, nil

	case haveDifferentShapes(earlier.Value, later.Value):
		// Some versions of Azure's engine reject this, although it is not documented to fail.
		return source.Node{}, ErrUnsupported

	case !earlier.IsObject() && !later.IsObject():
		return later, nil
	}

	var layers []source.Node
	if earlier.Exists() {
		layers = append(layers, earlier)
	}

	if earlier.Override != nil {
		layers = append(layers, op.scope.placeholder(op.expr, earlier.Override.Reason))
	}

	merged, err := op.merge(append(layers, later), op.uniteElements)

	return later.WithValue(merged.Value), err
}

// haveDifferentShapes reports whether one value is a collection, and the other is certainly neither
// null nor of the same kind.
func haveDifferentShapes(a, b value.Value) bool {
	if value.IsNull(a) || value.IsNull(b) || a.Kind() == value.KindAny || b.Kind() == value.KindAny {
		return false
	}

	return a.Kind() != b.Kind() && (a.Kind().IsCollection() || b.Kind().IsCollection())
}
