// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package eval

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"sort"
	"strings"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// This file implements the built-in functions for arrays. Several of them also accept an object, or
// treat a string as a sequence of characters.

// maxRange is the largest count that Bicep's range function accepts.
const maxRange = 10000

func builtinLength(_ operation, args []argument) (source.Node, error) {
	if value.IsNull(args[0].Value) {
		return source.Node{}, ErrUnsupported
	}

	return nodeOf(value.Int(int64(length(args[0].Node)))), nil
}

func builtinEmpty(_ operation, args []argument) (source.Node, error) {
	return boolOf(!hasKnownText(args[0].Node) && length(args[0].Node) == 0), nil
}

// length returns the length of a known string or collection, and 0 for null. Azure measures strings
// in UTF-16 code units.
func length(n source.Node) int {
	switch v := n.Value.(type) {
	case value.Collection:
		return v.Len()
	case value.String:
		return utf16Len(string(v))
	default:
		return 0
	}
}

func builtinContains(_ operation, args []argument) (source.Node, error) {
	container, item := args[0], args[1].Node
	text, isString := item.AsString()

	var contained bool

	switch {
	case container.IsArray():
		contained = slices.ContainsFunc(container.Items(), equalTo(item))
	case !isString || value.IsNull(container.Value):
		return source.Node{}, ErrUnsupported
	case container.IsObject():
		return boolOf(property(container.Node, text).Exists()), nil
	default:
		contained = slices.ContainsFunc(knownRuns(container.text()), func(run string) bool {
			return strings.Contains(run, text)
		})
	}

	if contained {
		return boolOf(true), nil
	}

	return boolOf(false), requireWhollyKnown(container.Node, item)
}

// equalTo returns a function that reports whether a node is known to equal item.
func equalTo(item source.Node) func(source.Node) bool {
	return func(other source.Node) bool {
		return value.Equal(other.Value, item.Value) && requireWhollyKnown(other, item) == nil
	}
}

func builtinIndexOf(_ operation, args []argument) (source.Node, error) {
	if !args[0].IsArray() {
		return indexInString(args, strings.Index)
	}

	index := slices.IndexFunc(args[0].Items(), equalTo(args[1].Node))

	return nodeOf(value.Int(int64(index))), requireWhollyKnown(nodesOf(args)...)
}

func builtinLastIndexOf(_ operation, args []argument) (source.Node, error) {
	if !args[0].IsArray() {
		return indexInString(args, strings.LastIndex)
	}

	index, matches := -1, equalTo(args[1].Node)
	for i, item := range args[0].Items() {
		if matches(item) {
			index = i
		}
	}

	return nodeOf(value.Int(int64(index))), requireWhollyKnown(nodesOf(args)...)
}

func builtinFirst(_ operation, args []argument) (source.Node, error) {
	return elementAt(args[0].Node, 0)
}

func builtinLast(_ operation, args []argument) (source.Node, error) {
	return elementAt(args[0].Node, length(args[0].Node)-1)
}

// elementAt returns an element of an array or a character of a string. Out of range, it returns
// null or "" respectively.
func elementAt(sequence source.Node, i int) (source.Node, error) {
	if !sequence.IsArray() {
		return slice(sequence, int64(i), int64(i+1))
	}

	if element := sequence.Index(i); element.Exists() {
		return element, nil
	}

	return nodeOf(value.Null{}), nil
}

func builtinTake(_ operation, args []argument) (source.Node, error) {
	return slice(args[0].Node, 0, args[1].int())
}

func builtinSkip(_ operation, args []argument) (source.Node, error) {
	return slice(args[0].Node, args[1].int(), math.MaxInt64)
}

// slice returns a part of a known array or string. It clamps both bounds, and returns
// [ErrUnsupported] if one is inside a surrogate pair.
func slice(sequence source.Node, from, to int64) (source.Node, error) {
	end := clamp(to, 0, length(sequence))
	start := clamp(from, 0, end)

	text, isString := sequence.AsString()
	if !isString {
		// The clone lets go of the other elements.
		return arrayOf(slices.Clone(sequence.Items()[start:end])), nil
	}

	startByte, startOK := byteOffset(text, start)
	endByte, endOK := byteOffset(text, end)

	if !startOK || !endOK {
		return source.Node{}, ErrUnsupported
	}

	return sequence.Slice(value.Span{Start: startByte, End: endByte}), nil
}

func builtinRange(op operation, args []argument) (source.Node, error) {
	start, count := args[0].int(), args[1].int()
	if count < 0 || count > maxRange {
		return source.Node{}, op.failf("The function range fails for this count. Pass a count from 0 to %d.", maxRange)
	}

	if start < math.MinInt32 || start > math.MaxInt32-count {
		return source.Node{}, ErrUnsupported
	}

	numbers := make(value.List, count)
	for i := range count {
		numbers[i] = value.Int(start + i)
	}

	return nodeOf(numbers), nil
}

func builtinMin(op operation, args []argument) (source.Node, error) {
	return op.selectInteger(args, slices.Min)
}

func builtinMax(op operation, args []argument) (source.Node, error) {
	return op.selectInteger(args, slices.Max)
}

// selectInteger selects one of the arguments or, if the only one is an array, one of its elements.
func (op operation) selectInteger(args []argument, choose func([]int64) int64) (source.Node, error) {
	operands := nodesOf(args)
	if len(args) == 1 && args[0].IsArray() {
		operands = args[0].Items()
	}

	if len(operands) == 0 {
		return source.Node{}, op.failf("The functions min and max fail for an empty array. " +
			"Check the array with empty() first.")
	}

	integers := make([]int64, len(operands))
	errs := make([]error, len(operands))

	for i, operand := range operands {
		integers[i], errs[i] = toInt(operand)
	}

	return nodeOf(value.Int(choose(integers))), mostSevere(errs)
}

func builtinMap(_ operation, args []argument) (source.Node, error) {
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

func builtinFilter(_ operation, args []argument) (source.Node, error) {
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

func builtinReduce(_ operation, args []argument) (source.Node, error) {
	result := args[1].Node

	for i, item := range args[0].Items() {
		next, err := args[2].lambda(result, item, nodeOf(value.Int(int64(i))))
		if err != nil {
			return source.Node{}, err
		}

		result = next
	}

	return result, nil
}

func builtinSort(_ operation, args []argument) (source.Node, error) {
	var reason error

	precedes := func(a, b source.Node) bool {
		verdict, callErr := args[1].lambda(a, b)
		isBefore, kindErr := as[value.Bool](verdict)
		reason = cmp.Or(reason, callErr, kindErr)

		return bool(isBefore)
	}

	items := args[0].Items()
	sort.Slice(items, func(i, j int) bool { return reason == nil && precedes(items[i], items[j]) })

	// Azure does not specify the order of different elements that the lambda ranks equally.
	for i := 1; i < len(items) && reason == nil; i++ {
		a, b := items[i-1], items[i]

		isOrdered := precedes(a, b) && !precedes(b, a)
		if !isOrdered && !equalTo(a)(b) {
			return source.Node{}, cmp.Or(reason, ErrUnsupported)
		}
	}

	return arrayOf(items), reason
}

func builtinArray(_ operation, args []argument) (source.Node, error) {
	switch arg := args[0].Node; {
	case arg.Value.Kind() == value.KindArray:
		return arg, nil
	case arg.Value.Kind() == value.KindAny:
		return source.Node{}, requireKnown(arg)
	default:
		return arrayOf([]source.Node{arg}), nil
	}
}

func builtinFlatten(op operation, args []argument) (source.Node, error) {
	items, err := op.concatArrays(args[0].Items())
	return arrayOf(items), err
}

func builtinConcat(op operation, args []argument) (source.Node, error) {
	if anyHasKind(args, value.KindArray) {
		items, err := op.concatArrays(nodesOf(args))
		return arrayOf(items), err
	}

	// Without a string among them, the arguments may turn out to be arrays.
	if anyHasKind(args, value.KindAny) && !anyHasKind(args, value.KindString) {
		return source.Node{}, requireWhollyKnown(nodesOf(args)...)
	}

	return op.joinStrings(nodesOf(args)...)
}

func anyHasKind(args []argument, kind value.Kind) bool {
	return slices.ContainsFunc(args, func(arg argument) bool { return arg.Value.Kind() == kind })
}

// concatArrays returns the elements of the given arrays, in order.
func (op operation) concatArrays(arrays []source.Node) ([]source.Node, error) {
	var all []source.Node

	for _, array := range arrays {
		items, err := op.spreadItems(array)
		if err != nil {
			return nil, err
		}

		all = append(all, items...)
	}

	return all, nil
}

func builtinUnion(op operation, args []argument) (source.Node, error) {
	if slices.ContainsFunc(args, argument.IsObject) {
		return op.merge(nodesOf(args), op.uniteElements)
	}

	if !slices.ContainsFunc(args, argument.IsArray) {
		return source.Node{}, cmp.Or(requireWhollyKnown(nodesOf(args)...), ErrUnsupported)
	}

	items, err := op.concatArrays(nodesOf(args))
	if err != nil {
		return source.Node{}, err
	}

	return distinct(items), nil
}

// distinct returns an array of the items without duplicates. An item that is not wholly known may
// turn out to be a duplicate, so the array is then open.
func distinct(items []source.Node) source.Node {
	var kept []source.Node

	seen := map[string]bool{}

	for _, item := range items {
		switch id := identity(item.Value); {

		case value.HasDeferred(item.Value):
			item.Spread = true
			kept = append(kept, item)

		case !seen[id]:
			seen[id] = true
			kept = append(kept, item)
		}
	}

	return arrayOf(kept)
}

// identity returns a map key for a value. Two wholly known values have the same one if they are
// equal.
func identity(root value.Value) string {
	var b strings.Builder

	for _, v := range value.Walk(root) {
		switch v := v.(type) {
		case value.Object:
			fmt.Fprintf(&b, "{%q}", v.Keys())
		case value.Array:
			fmt.Fprintf(&b, "[%d]", v.Len())
		default:
			fmt.Fprintf(&b, "%d%q", v.Kind(), value.Display(v))
		}
	}

	return b.String()
}

func builtinIntersection(op operation, args []argument) (source.Node, error) {
	if err := requireWhollyKnown(nodesOf(args)...); err != nil {
		return source.Node{}, err
	}

	kind := args[0].Value.Kind()
	isMixed := slices.ContainsFunc(args, func(arg argument) bool { return arg.Value.Kind() != kind })

	switch {
	case isMixed || !kind.IsCollection():
		return source.Node{}, ErrUnsupported
	case kind == value.KindObject:
		return intersectObjects(args), op.payToCopy(args[0].Node)
	}

	common := args[0].Items()

	for _, other := range args[1:] {
		if err := op.payToCreate(len(common) + length(other.Node)); err != nil {
			return source.Node{}, err
		}

		present := map[string]bool{}
		for _, item := range other.Items() {
			present[identity(item.Value)] = true
		}

		common = slices.DeleteFunc(common, func(item source.Node) bool { return !present[identity(item.Value)] })
	}

	return distinct(common), nil
}
