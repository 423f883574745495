// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package eval

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"unicode"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// This file implements the built-in functions for strings and conversions. Wherever possible they
// slice and join nodes instead of Go strings, to preserve positions.

func builtinAny(args []argument) (source.Node, error) { return args[0].Node, nil }

func builtinString(args []argument) (source.Node, error) { return joinStrings(args[0].Node) }

func builtinBool(args []argument) (source.Node, error) {
	word := strings.ToLower(args[0].string())
	if word != "true" && word != "false" {
		return source.Node{}, ErrUnsupported
	}

	return boolOf(word == "true"), nil
}

func builtinInt(args []argument) (source.Node, error) {
	i, err := strconv.ParseInt(value.Display(args[0].Value), 10, 64)
	if err != nil {
		return source.Node{}, ErrUnsupported
	}

	return nodeOf(value.Int(i)), nil
}

func builtinJSON(args []argument) (source.Node, error) {
	// Bicep accepts more than JSON, so a syntax error is not necessarily a mistake.
	document, invalid := source.ParseJSON(args[0].Node)
	if invalid != nil {
		return source.Node{}, ErrUnsupported
	}

	return document, nil
}

// builtinHash stands in for the hash functions. They are listed only so that their arguments count
// as inspected.
func builtinHash([]argument) (source.Node, error) { return source.Node{}, ErrUnsupported }

func builtinToLower(args []argument) (source.Node, error) {
	return args[0].WithValue(value.String(strings.ToLower(args[0].string()))), nil
}

func builtinToUpper(args []argument) (source.Node, error) {
	return args[0].WithValue(value.String(strings.ToUpper(args[0].string()))), nil
}

func builtinTrim(args []argument) (source.Node, error) {
	text := args[0].string()
	leading := len(text) - len(strings.TrimLeftFunc(text, unicode.IsSpace))

	return args[0].Slice(value.SpanOf(strings.TrimSpace(text)).Shift(leading)), nil
}

func builtinStartsWith(args []argument) (source.Node, error) {
	return matchAffix(args, knownRuns(args[0].text())[0], strings.HasPrefix)
}

func builtinEndsWith(args []argument) (source.Node, error) {
	runs := knownRuns(args[0].text())
	return matchAffix(args, runs[len(runs)-1], strings.HasSuffix)
}

// matchAffix compares the second argument with the known text at one end of the first, ignoring
// case.
func matchAffix(args []argument, known string, has func(s, affix string) bool) (source.Node, error) {
	known, affix := strings.ToLower(known), strings.ToLower(args[1].string())

	reachesIntoGap := len(affix) > len(known) && has(affix, known)
	if reachesIntoGap {
		return boolOf(false), requireKnown(args[0].Node)
	}

	return boolOf(has(known, affix)), nil
}

func builtinSubstring(args []argument) (source.Node, error) {
	size := int64(length(args[0].Node))

	start := args[1].int()
	if start < 0 || start > size {
		return source.Node{}, ErrUnsupported
	}

	count := size - start
	if len(args) > 2 {
		count = args[2].int()
	}

	if count < 0 || count > size-start {
		return source.Node{}, ErrUnsupported
	}

	return slice(args[0].Node, start, start+count), nil
}

func builtinSplit(args []argument) (source.Node, error) {
	parts, err := split(args[0], args[1].string())
	return arrayOf(parts), err
}

func builtinReplace(args []argument) (source.Node, error) {
	parts, err := split(args[0], args[1].string())
	if err != nil {
		return source.Node{}, err
	}

	return joinWith(parts, args[2].Node)
}

// split splits a string at a separator. Of partial strings, only a resource ID can be split, at its
// slashes.
func split(arg argument, separator string) ([]source.Node, error) {
	text := arg.text()

	if separator == "" {
		return nil, ErrUnsupported
	}

	splitsID := separator == "/" && text.HasKnownSlashes()
	if len(text.Gaps) > 0 && !splitsID {
		return nil, text.Reason
	}

	var parts []source.Node

	offset := 0
	for part := range strings.SplitSeq(text.Masked(), separator) {
		parts = append(parts, arg.Slice(value.SpanOf(part).Shift(offset)))
		offset += len(part) + len(separator)
	}

	return parts, nil
}

func builtinJoin(args []argument) (source.Node, error) {
	return joinWith(args[0].Items(), args[1].Node)
}

// joinWith is like [joinStrings], with a separator between the items.
func joinWith(items []source.Node, separator source.Node) (source.Node, error) {
	var parts []source.Node

	for i, item := range items {
		if i > 0 {
			parts = append(parts, separator)
		}

		parts = append(parts, item)
	}

	return joinStrings(parts...)
}

// joinStrings converts scalars to strings and concatenates them.
func joinStrings(parts ...source.Node) (source.Node, error) {
	var b source.Builder

	for _, part := range parts {
		text, err := stringify(part)
		if err != nil {
			return source.Node{}, err
		}

		b.Append(text)
	}

	return b.Node(diag.Range{}), nil
}

// formatItem matches the supported placeholders: {0}, optionally with a width as in {0,5} and with
// a number of digits as in {0:D3}.
var formatItem = regexp.MustCompile(`^\{(\d{1,4})(?:,(-?\d{1,3}))?(?::[Dd](\d{1,2}))?\}`)

// builtinFormat replaces each [formatItem] of a template. Two braces stand for one.
func builtinFormat(args []argument) (source.Node, error) {
	template, operands := args[0], args[1:]
	text := template.string()

	var parts []source.Node

	for offset := 0; offset < len(text); {
		rest := text[offset:]

		plain := len(rest)
		if brace := strings.IndexAny(rest, "{}"); brace >= 0 {
			plain = brace
		}

		switch {
		case plain > 0:
			parts = append(parts, template.Slice(value.Span{Start: offset, End: offset + plain}))
			offset += plain

		case strings.HasPrefix(rest, "{{") || strings.HasPrefix(rest, "}}"):
			parts = append(parts, template.Slice(value.Span{Start: offset, End: offset + 1}))
			offset += len("{{")

		default:
			item := formatItem.FindStringSubmatch(rest)
			if item == nil {
				return source.Node{}, ErrUnsupported
			}

			formatted, err := formatOperand(item, operands)
			if err != nil {
				return source.Node{}, err
			}

			parts = append(parts, formatted)
			offset += len(item[0])
		}
	}

	return joinStrings(parts...)
}

// formatOperand returns the string that replaces a match of [formatItem].
func formatOperand(item []string, operands []argument) (source.Node, error) {
	// Only an omitted number fails to parse, and it counts as 0.
	index, _ := strconv.Atoi(item[1])
	width, _ := strconv.Atoi(item[2])
	digits, _ := strconv.Atoi(item[3])

	if index >= len(operands) {
		return source.Node{}, ErrUnsupported
	}

	operand := operands[index].Node

	if digits > 0 {
		i, err := toInt(operand)
		if err != nil {
			return source.Node{}, err
		}

		operand = operand.WithValue(value.String(fmt.Sprintf("%.*d", digits, i)))
	}

	operand, err := stringify(operand)
	if err != nil || width == 0 {
		return operand, err
	}

	unpadded, err := as[value.String](operand)

	return operand.WithValue(value.String(fmt.Sprintf("%*s", width, unpadded))), err
}
