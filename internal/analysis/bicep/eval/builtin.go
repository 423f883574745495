// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package eval

import (
	"slices"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// builtins holds the built-in functions that are evaluated, apart from fail and those that load
// files. A call to any other is deferred. They are documented at
// https://learn.microsoft.com/azure/azure-resource-manager/bicep/bicep-functions.
var builtins = map[string]builtin{
	"any":    {params: []param{anyParam}, impl: builtinAny},
	"array":  {params: []param{anyParam}, returns: value.KindArray, impl: builtinArray},
	"base64": {params: []param{stringParam}, returns: value.KindString, impl: builtinBase64},
	"bool":   {params: []param{knownParam}, returns: value.KindBool, impl: builtinBool},
	"concat": {params: []param{anyParam}, variadic: true, impl: builtinConcat},
	"contains": {
		params: []param{partialContainerParam, knownParam}, returns: value.KindBool, impl: builtinContains,
	},
	"empty":    {params: []param{partialContainerParam}, returns: value.KindBool, impl: builtinEmpty},
	"endsWith": {params: []param{partialStringParam, stringParam}, returns: value.KindBool, impl: builtinEndsWith},
	"filter":   {params: []param{arrayParam, lambdaParam}, returns: value.KindArray, impl: builtinFilter},
	"first":    {params: []param{sequenceParam}, impl: builtinFirst},
	"flatten":  {params: []param{arrayParam}, returns: value.KindArray, impl: builtinFlatten},
	"format": {
		params: []param{expandedParam, anyParam}, optional: 1, variadic: true,
		returns: value.KindString, impl: builtinFormat,
	},
	"guid":         {params: []param{stringParam}, variadic: true, returns: value.KindString, impl: builtinHash},
	"indexOf":      {params: []param{sequenceParam, knownParam}, returns: value.KindNumber, impl: builtinIndexOf},
	"int":          {params: []param{knownParam}, returns: value.KindNumber, impl: builtinInt},
	"intersection": {params: []param{knownParam}, variadic: true, impl: builtinIntersection},
	"items":        {params: []param{objectParam}, returns: value.KindArray, impl: builtinItems},
	"join":         {params: []param{arrayParam, anyParam}, returns: value.KindString, impl: builtinJoin},
	"json":         {params: []param{expandedParam}, impl: builtinJSON},
	"last":         {params: []param{sequenceParam}, impl: builtinLast},
	"lastIndexOf":  {params: []param{sequenceParam, knownParam}, returns: value.KindNumber, impl: builtinLastIndexOf},
	"length":       {params: []param{containerParam}, returns: value.KindNumber, impl: builtinLength},
	"map":          {params: []param{arrayParam, lambdaParam}, returns: value.KindArray, impl: builtinMap},
	"mapValues":    {params: []param{objectParam, lambdaParam}, returns: value.KindObject, impl: builtinMapValues},
	"max":          {params: []param{knownParam}, variadic: true, returns: value.KindNumber, impl: builtinMax},
	"min":          {params: []param{knownParam}, variadic: true, returns: value.KindNumber, impl: builtinMin},
	"objectKeys":   {params: []param{objectParam}, returns: value.KindArray, impl: builtinObjectKeys},
	"padLeft": {
		params: []param{knownParam, intParam, stringParam}, optional: 1,
		returns: value.KindString, impl: builtinPadLeft,
	},
	"range":  {params: []param{intParam, intParam}, returns: value.KindArray, impl: builtinRange},
	"reduce": {params: []param{arrayParam, anyParam, lambdaParam}, impl: builtinReduce},
	"replace": {
		params: []param{expandedParam, stringParam, anyParam}, edits: true,
		returns: value.KindString, impl: builtinReplace,
	},
	"shallowMerge": {params: []param{arrayParam}, returns: value.KindObject, impl: builtinShallowMerge},
	"skip":         {params: []param{sequenceParam, intParam}, impl: builtinSkip},
	"sort":         {params: []param{arrayParam, lambdaParam}, returns: value.KindArray, impl: builtinSort},
	"split":        {params: []param{partialStringParam, stringParam}, returns: value.KindArray, impl: builtinSplit},
	"startsWith": {
		params: []param{partialStringParam, stringParam}, returns: value.KindBool, impl: builtinStartsWith,
	},
	"string": {params: []param{anyParam}, returns: value.KindString, impl: builtinString},
	"substring": {
		params: []param{stringParam, intParam, intParam}, optional: 1,
		returns: value.KindString, impl: builtinSubstring,
	},
	"take":    {params: []param{sequenceParam, intParam}, impl: builtinTake},
	"toLower": {params: []param{stringParam}, returns: value.KindString, impl: builtinToLower},
	"toObject": {
		params: []param{arrayParam, lambdaParam, lambdaParam}, optional: 1,
		returns: value.KindObject, impl: builtinToObject,
	},
	"toUpper":      {params: []param{stringParam}, returns: value.KindString, impl: builtinToUpper},
	"trim":         {params: []param{expandedParam}, edits: true, returns: value.KindString, impl: builtinTrim},
	"union":        {params: []param{anyParam}, variadic: true, impl: builtinUnion},
	"uniqueString": {params: []param{stringParam}, variadic: true, returns: value.KindString, impl: builtinHash},
}

// A builtin is a built-in function. The evaluator checks each call against the signature, and
// defers it if an argument does not match or is not known.
type builtin struct {
	params   []param
	optional int  // how many of the last parameters may be omitted
	variadic bool // whether the last parameter may be repeated

	// returns is the kind of every result, or [value.KindAny] if it depends on the arguments.
	returns value.Kind

	// edits marks a function that changes a part of its first argument. A call that changes nothing
	// must have been meant for other contents, and counts as an [Inspection].
	edits bool

	// impl computes the result, which needs no position. An error defers the call. The elements of
	// a known collection may still be deferred; use [requireWhollyKnown] before
	// examining them.
	//
	// The evaluator pays for reading the arguments once, and for a shallow copy of the result. A
	// function that may do much more must pay for it beforehand.
	impl func(op operation, args []argument) (source.Node, error)
}

// accepts reports whether the function can be called with n arguments.
func (b builtin) accepts(n int) bool {
	return n >= len(b.params)-b.optional && (b.variadic || n <= len(b.params))
}

// param returns the parameter for the argument at index i.
func (b builtin) param(i int) param { return b.params[min(i, len(b.params)-1)] }

// A param is a parameter of a built-in function.
type param struct {
	kinds []value.Kind // the accepted kinds, or nil for all
	mode  argMode
}

// An argMode is what a function does with an argument.
type argMode int

const (
	inspected       argMode = iota // it examines the argument, which must be known
	inspectedInPart                // it examines the argument, which may also be a partial string
	expanded                       // it copies most of a known string to the result, which is not an Inspection
	copied                         // it copies the argument to the result, so the argument may be deferred
	called                         // the argument is a lambda
)

var (
	stringKind     = []value.Kind{value.KindString}
	containerKinds = []value.Kind{value.KindString, value.KindArray, value.KindObject, value.KindNull}

	knownParam            = param{}
	stringParam           = param{kinds: stringKind}
	intParam              = param{kinds: []value.Kind{value.KindNumber}}
	arrayParam            = param{kinds: []value.Kind{value.KindArray}}
	objectParam           = param{kinds: []value.Kind{value.KindObject}}
	sequenceParam         = param{kinds: []value.Kind{value.KindString, value.KindArray}}
	containerParam        = param{kinds: containerKinds}
	partialStringParam    = param{kinds: stringKind, mode: inspectedInPart}
	partialContainerParam = param{kinds: containerKinds, mode: inspectedInPart}
	expandedParam         = param{kinds: stringKind, mode: expanded}
	anyParam              = param{mode: copied}
	lambdaParam           = param{mode: called}
)

// check returns the reason for deferring a call that passes n for p, or nil.
func (p param) check(n source.Node) error {
	if p.mode == copied {
		return nil
	}

	if p.mode == inspectedInPart && hasKnownText(n) {
		return nil
	}

	if err := requireKnown(n); err != nil {
		return err
	}

	if p.kinds == nil {
		return nil
	}

	if !slices.Contains(p.kinds, n.Value.Kind()) {
		return ErrUnsupported
	}

	if n.Value.Kind() == value.KindNumber {
		_, err := toInt(n)
		return err
	}

	return nil
}

// An argument is a value or a lambda that matches its [param].
type argument struct {
	source.Node
	lambda closure
}

// text returns a known or partial string argument.
func (a argument) text() value.Text {
	text, _ := value.TextOf(a.Value) // checked by param.check
	return text
}

// string returns a known string argument.
func (a argument) string() string { return a.text().Source }

// int returns an integer argument.
func (a argument) int() int64 {
	i, _ := toInt(a.Node) // checked by param.check
	return i
}

func nodesOf(args []argument) []source.Node {
	nodes := make([]source.Node, len(args))
	for i, arg := range args {
		nodes[i] = arg.Node
	}

	return nodes
}
