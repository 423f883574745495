// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package yaml

import "github.com/goccy/go-yaml/token"

// These limits keep the cost of a hostile file in proportion to its length. Sizes are roughly in
// bytes.
const (
	// valueSize is the size of a value or of a level of nesting, without its text.
	valueSize = 16

	// With its aliases expanded, a file may have the size baseBudget, plus budgetPerByte for each
	// of its bytes.
	baseBudget    = 4 << 20
	budgetPerByte = 48

	// maxPathSize limits the path from the root to a value, which the library stores in every node.
	maxPathSize = 2 << 10
)

// firstTooDeep returns the first token whose path exceeds [maxPathSize], or nil. It works on tokens
// because the parser of the library has no limit of its own.
func firstTooDeep(tokens token.Tokens) *token.Token {
	var (
		blocks   []block // the enclosing keys and list items, outside of any brackets
		brackets []int   // the size of the path inside each open bracket
		size     int
	)

	for _, t := range tokens {
		switch t.Type {
		case token.SequenceStartType, token.MappingStartType:
			size += valueSize
			brackets = append(brackets, size)

		case token.SequenceEndType, token.MappingEndType:
			brackets = brackets[:max(0, len(brackets)-1)]

		case token.CollectEntryType:
			if len(brackets) > 0 {
				size = brackets[len(brackets)-1]
			}

		case token.MappingValueType, token.MappingKeyType, token.SequenceEntryType:
			start := t
			if t.Type == token.MappingValueType && t.Prev != nil {
				start = t.Prev
			}

			size += valueSize + len(start.Value)

			if len(brackets) == 0 {
				blocks = enterBlock(blocks, start)
				size = blocks[len(blocks)-1].pathSize
			}

		case token.TagType, token.AnchorType, token.AliasType:
			size += valueSize

		default:
		}

		if size > maxPathSize {
			return t
		}
	}

	return nil
}

// A block is a level of nesting that indentation delimits.
type block struct{ column, pathSize int }

// enterBlock returns the blocks that are open after a key or the dash of a list item.
func enterBlock(blocks []block, start *token.Token) []block {
	entered := block{column: start.Position.Column, pathSize: valueSize + len(start.Value)}
	if start.Type == token.SequenceEntryType {
		entered.column++ // a list need not be indented below its key
	}

	for len(blocks) > 0 && blocks[len(blocks)-1].column >= entered.column {
		blocks = blocks[:len(blocks)-1]
	}

	if len(blocks) > 0 {
		entered.pathSize += blocks[len(blocks)-1].pathSize
	}

	return append(blocks, entered)
}
