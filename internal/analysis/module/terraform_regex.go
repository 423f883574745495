// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package module

import (
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/zclconf/go-cty/cty"
	"github.com/zclconf/go-cty/cty/function/stdlib"
)

// patterns maps a regular expression to its [*regexp.Regexp]. A validation block is evaluated for
// every value that an input can have, and compiling costs far more than matching.
var patterns sync.Map

func compile(pattern string) (*regexp.Regexp, error) {
	cached, _ := patterns.Load(pattern)
	if re, ok := cached.(*regexp.Regexp); ok {
		return re, nil
	}

	re, err := regexp.Compile(pattern)
	if err == nil {
		patterns.Store(pattern, re)
	}

	return re, err
}

func regex(args []cty.Value) (cty.Value, error) {
	matches, _, err := findMatches(args[0].AsString(), args[1].AsString(), 1)
	if err != nil || len(matches) == 0 {
		return cty.NilVal, errArgument
	}

	return matches[0], nil
}

func regexAll(args []cty.Value) (cty.Value, error) {
	matches, matchType, err := findMatches(args[0].AsString(), args[1].AsString(), -1)

	switch {
	case err != nil:
		return cty.NilVal, err
	case len(matches) == 0:
		return cty.ListValEmpty(matchType), nil
	default:
		return cty.ListVal(matches), nil
	}
}

// findMatches returns up to limit matches of a pattern, or all if limit is negative, and their
// type. Like Terraform, it rejects a pattern with both named and unnamed groups.
func findMatches(pattern, s string, limit int) ([]cty.Value, cty.Type, error) {
	re, err := compile(pattern)
	if err != nil {
		return nil, cty.NilType, err
	}

	names := re.SubexpNames()[1:]
	if slices.Contains(names, "") && slices.Max(names) != "" {
		return nil, cty.NilType, errArgument
	}

	var matches []cty.Value
	for _, indexes := range re.FindAllStringSubmatchIndex(s, limit) {
		matches = append(matches, matchValue(names, s, indexes))
	}

	empty := matchValue(names, "", make([]int, 2*(len(names)+1)))

	return matches, empty.Type(), nil
}

// matchValue returns a match as a string, or its groups as a tuple or an object.
func matchValue(names []string, s string, indexes []int) cty.Value {
	var groups []cty.Value

	for pair := range slices.Chunk(indexes, 2) {
		if pair[0] < 0 {
			groups = append(groups, cty.NullVal(cty.String))
		} else {
			groups = append(groups, cty.StringVal(s[pair[0]:pair[1]]))
		}
	}

	switch {
	case len(names) == 0:
		return groups[0]
	case names[0] == "":
		return cty.TupleVal(groups[1:])
	}

	attributes := map[string]cty.Value{}
	for i, name := range names {
		attributes[name] = groups[i+1]
	}

	return cty.ObjectVal(attributes)
}

// replace treats a substring between slashes as a regular expression.
func replace(args []cty.Value) (cty.Value, error) {
	pattern, opens := strings.CutPrefix(args[1].AsString(), "/")
	pattern, closes := strings.CutSuffix(pattern, "/")

	if !opens || !closes {
		return stdlib.Replace(args[0], args[1], args[2])
	}

	re, err := compile(pattern)
	if err != nil {
		return cty.NilVal, err
	}

	return cty.StringVal(re.ReplaceAllString(args[0].AsString(), args[2].AsString())), nil
}
