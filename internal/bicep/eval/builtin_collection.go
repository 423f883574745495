// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package eval

import (
	"cmp"
	"maps"
	"math"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// This file implements the built-in functions for arrays and objects. Several of them also treat a
// string as a sequence of characters.

// maxRange is the largest count that Bicep's range function accepts.
const maxRange = 10000

func builtinLength(args []argument) (source.Node, error) {
	return nodeOf(value.Int(int64(length(args[0].Node)))), nil
}

func builtinEmpty(args []argument) (source.Node, error) {
	return boolOf(!hasKnownText(args[0].Node) && length(args[0].Node) == 0), nil
}

// length returns the length of a known string or collection, and 0 for null.
func length(n source.Node) int {
	switch v := n.Value.(type) {
	case value.Collection:
		return v.Len()
	case value.String:
		return utf8.RuneCountInString(string(v))
	default:
		return 0
	}
}

func builtinContains(args []argument) (source.Node, error) {
	container, item := args[0], args[1].Node

	var contained bool

	switch {
	case container.IsObject():
		return boolOf(property(container.Node, value.Display(item.Value)).Exists()), nil
	case container.IsArray():
		contained = containsEqual(container.Items(), item)
	default:
		contained = slices.ContainsFunc(knownRuns(container.text()), func(run string) bool {
			return strings.Contains(run, value.Display(item.Value))
		})
	}

	if contained {
		return boolOf(true), nil
	}

	return boolOf(false), requireWhollyKnown(container.Node, item)
}

// containsEqual reports whether one of items is known to equal item.
func containsEqual(items []source.Node, item source.Node) bool {
	return slices.ContainsFunc(items, func(other source.Node) bool {
		return value.Equal(other.Value, item.Value) && requireWhollyKnown(other, item) == nil
	})
}

func builtinFirst(args []argument) (source.Node, error) { return elementAt(args[0].Node, 0), nil }

func builtinLast(args []argument) (source.Node, error) {
	return elementAt(args[0].Node, length(args[0].Node)-1), nil
}

// elementAt returns an element of an array or a character of a string. Out of range, it returns
// null or "" respectively.
func elementAt(sequence source.Node, i int) source.Node {
	if !sequence.IsArray() {
		return slice(sequence, int64(i), int64(i+1))
	}

	if element := sequence.Index(i); element.Exists() {
		return element
	}

	return nodeOf(value.Null{})
}

func builtinTake(args []argument) (source.Node, error) {
	return slice(args[0].Node, 0, args[1].int()), nil
}

func builtinSkip(args []argument) (source.Node, error) {
	return slice(args[0].Node, args[1].int(), math.MaxInt64), nil
}

// slice returns a part of a known array or string. It clamps both bounds.
func slice(sequence source.Node, from, to int64) source.Node {
	end := clamp(to, 0, length(sequence))
	start := clamp(from, 0, end)

	text, isString := sequence.AsString()
	if !isString {
		return arrayOf(sequence.Items()[start:end])
	}

	var offsets []int
	for offset := range text {
		offsets = append(offsets, offset)
	}

	offsets = append(offsets, len(text))

	return sequence.Slice(value.Span{Start: offsets[start], End: offsets[end]})
}

func builtinRange(args []argument) (source.Node, error) {
	start, count := args[0].int(), args[1].int()
	if count < 0 || count > maxRange || start > math.MaxInt64-count {
		return source.Node{}, ErrUnsupported
	}

	numbers := make(value.List, count)
	for i := range count {
		numbers[i] = value.Int(start + i)
	}

	return nodeOf(numbers), nil
}

func builtinMin(args []argument) (source.Node, error) { return selectInteger(args, slices.Min) }

func builtinMax(args []argument) (source.Node, error) { return selectInteger(args, slices.Max) }

// selectInteger selects one of the arguments or, if the only one is an array, one of its elements.
func selectInteger(args []argument, choose func([]int64) int64) (source.Node, error) {
	operands := nodesOf(args)
	if len(args) == 1 && args[0].IsArray() {
		operands = args[0].Items()
	}

	if len(operands) == 0 {
		return source.Node{}, ErrUnsupported
	}

	integers := make([]int64, len(operands))
	errs := make([]error, len(operands))

	for i, operand := range operands {
		integers[i], errs[i] = toInt(operand)
	}

	return nodeOf(value.Int(choose(integers))), mostSevere(errs)
}

func builtinItems(args []argument) (source.Node, error) {
	var items []source.Node

	for key, element := range args[0].Fields() {
		pair := &source.Object{Fields: map[string]source.Node{
			"key":   {Value: value.String(key), Range: element.Key},
			"value": element,
		}}

		items = append(items, source.Node{Value: pair, Range: element.Key})
	}

	return arrayOf(items), nil
}

func builtinMap(args []argument) (source.Node, error) {
	items, err := mapItems(args[0].Node, args[1].lambda)
	return arrayOf(items), err
}

// mapItems calls f with each element of an array and its index.
func mapItems(array source.Node, f closure) ([]source.Node, error) {
	var results []source.Node

	for i, item := range array.Items() {
		result, err := f(item, nodeOf(value.Int(int64(i))))
		if err != nil {
			return nil, err
		}

		results = append(results, result)
	}

	return results, nil
}

func builtinFilter(args []argument) (source.Node, error) {
	verdicts, err := mapItems(args[0].Node, args[1].lambda)
	if err != nil {
		return source.Node{}, err
	}

	var kept []source.Node

	for i, item := range args[0].Items() {
		keep, err := as[value.Bool](verdicts[i])
		if err != nil {
			return source.Node{}, err
		}

		if keep {
			kept = append(kept, item)
		}
	}

	return arrayOf(kept), nil
}

func builtinToObject(args []argument) (source.Node, error) {
	keys, err := mapItems(args[0].Node, args[1].lambda)
	if err != nil {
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

	for i, element := range elements {
		key, err := as[value.String](keys[i])
		if err != nil {
			return source.Node{}, err
		}

		object.Fields[string(key)] = element
	}

	return nodeOf(object), nil
}

func builtinConcat(args []argument) (source.Node, error) {
	if !anyHasKind(args, value.KindArray) {
		return joinStrings(nodesOf(args)...)
	}

	items, err := concatArrays(args)

	return arrayOf(items), err
}

func anyHasKind(args []argument, kind value.Kind) bool {
	return slices.ContainsFunc(args, func(arg argument) bool { return arg.Value.Kind() == kind })
}

func concatArrays(args []argument) ([]source.Node, error) {
	var all []source.Node

	for _, arg := range args {
		items, err := spreadItems(arg.Node)
		if err != nil {
			return nil, err
		}

		all = append(all, items...)
	}

	return all, nil
}

func builtinUnion(args []argument) (source.Node, error) {
	if slices.ContainsFunc(args, argument.IsObject) {
		return mergeObjects(nodesOf(args), spreadDeep)
	}

	if !slices.ContainsFunc(args, argument.IsArray) {
		return source.Node{}, cmp.Or(requireWhollyKnown(nodesOf(args)...), ErrUnsupported)
	}

	items, err := concatArrays(args)
	if err != nil {
		return source.Node{}, err
	}

	var distinct []source.Node

	for _, item := range items {
		// At apply it may turn out to be a duplicate, which changes the length.
		if value.HasUnknown(item.Value) {
			return source.Node{}, errUnknown
		}

		if !containsEqual(distinct, item) {
			distinct = append(distinct, item)
		}
	}

	return arrayOf(distinct), nil
}

func builtinShallowMerge(args []argument) (source.Node, error) {
	return mergeObjects(args[0].Items(), (*source.Object).Spread)
}

// mergeObjects spreads objects into a new one, in order.
func mergeObjects(objects []source.Node, spread func(*source.Object, source.Node)) (source.Node, error) {
	merged := source.NewObject()

	for _, object := range objects {
		if err := checkSpread(object, value.KindObject); err != nil {
			return source.Node{}, err
		}

		spread(merged, object)
	}

	return nodeOf(merged), nil
}

// spreadDeep is like [source.Object.Spread], but merges nested objects instead of replacing them.
func spreadDeep(into *source.Object, from source.Node) {
	before := maps.Clone(into.Fields)
	into.Spread(from)

	for key, element := range from.Fields() {
		if before[key].IsObject() && element.IsObject() {
			nested := source.NewObject()
			nested.Spread(before[key])
			spreadDeep(nested, element)

			into.Fields[key] = element.WithValue(nested)
		}
	}
}
