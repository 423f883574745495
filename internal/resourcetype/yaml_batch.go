// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package resourcetype

import (
	"github.com/goccy/go-yaml/ast"
	"github.com/goccy/go-yaml/parser"
	"github.com/goccy/go-yaml/token"
)

// The library's parser takes quadratic time in the number of keys of a block mapping, but linear
// time in the number of items of a sequence. This file has it parse a wide mapping as a sequence of
// narrow ones, and joins those again.

// batchSize is the number of keys in each of the narrow mappings.
const batchSize = 256

// parseTokens is like [parser.Parse], but takes linear time for valid files with wide mappings.
func parseTokens(tokens token.Tokens) (*ast.File, error) {
	starts := batchStarts(tokens)
	if len(starts) == 0 {
		return parser.Parse(tokens, 0)
	}

	var batched token.Tokens

	dashes := map[*token.Token]bool{}

	for _, t := range tokens {
		if starts[t] {
			dash := token.SequenceEntry("-", &token.Position{Line: t.Position.Line, Column: t.Position.Column - 1})
			dashes[dash] = true
			batched = append(batched, dash)
		}

		batched = append(batched, t)
	}

	tree, err := parser.Parse(batched, 0)
	if err == nil {
		joiner := &batchJoiner{dashes: dashes}
		for _, document := range tree.Docs {
			ast.Walk(joiner, document)
		}

		if joiner.joined == len(dashes) {
			return tree, nil
		}
	}

	// An error must be about the file as it is written.
	return parser.Parse(tokens, 0)
}

// batchStarts returns the first key of each batch, for the nested block mappings that have more
// than batchSize keys.
func batchStarts(tokens token.Tokens) map[*token.Token]bool {
	type mapping struct {
		first *token.Token
		keys  int
	}

	var open []mapping // from the outermost to the innermost

	starts := map[*token.Token]bool{}

	for _, t := range tokens {
		startsLine := t.Prev != nil && t.Prev.Position.Line < t.Position.Line
		if !startsLine || t.NextType() != token.MappingValueType {
			continue
		}

		for len(open) > 0 && open[len(open)-1].first.Position.Column > t.Position.Column {
			open = open[:len(open)-1]
		}

		if len(open) == 0 || open[len(open)-1].first.Position.Column < t.Position.Column {
			open = append(open, mapping{first: t})
		}

		current := &open[len(open)-1]
		if current.keys > 0 && current.keys%batchSize == 0 {
			starts[current.first], starts[t] = true, true
		}

		current.keys++
	}

	return starts
}

// A batchJoiner is an [ast.Visitor] that replaces each sequence of batches with a single mapping.
type batchJoiner struct {
	dashes map[*token.Token]bool // the tokens that start the batches
	joined int                   // the number of batches that have been joined
}

// Visit implements [ast.Visitor].
func (j *batchJoiner) Visit(node ast.Node) ast.Visitor {
	parent, ok := node.(*ast.MappingValueNode)
	if !ok {
		return j
	}

	sequence, ok := parent.Value.(*ast.SequenceNode)
	if !ok || !j.dashes[sequence.Start] {
		return j
	}

	if mapping := joinMappings(sequence.Values); mapping != nil {
		parent.Value = mapping
		j.joined += len(sequence.Values)
	}

	return j
}

// joinMappings returns a mapping with the entries of all batches, or nil if one is not a mapping or
// repeats a key.
func joinMappings(batches []ast.Node) *ast.MappingNode {
	joined := ast.Mapping(batches[0].GetToken(), false)
	seen := map[string]bool{}

	for _, batch := range batches {
		mapping, ok := batch.(*ast.MappingNode)
		if !ok {
			return nil
		}

		for _, entry := range mapping.Values {
			key := keyToken(entry.Key).Value
			if seen[key] {
				return nil
			}

			seen[key] = true
			joined.Values = append(joined.Values, entry)
		}
	}

	return joined
}
