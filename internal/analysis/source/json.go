// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package source

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"unicode/utf16"
	"unicode/utf8"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// ParseJSON parses the JSON document in a string node. Every value and key in the result has its
// position. If the document is not valid, ParseJSON returns a diagnostic with the cause
// [ErrSyntax].
func ParseJSON(document Node) (Node, *diag.Diagnostic) {
	text := value.Format(document.Value)

	// Unmarshal reports exact offsets and limits nesting. Decoder.Token does neither.
	err := json.Unmarshal([]byte(text), new(json.RawMessage))
	if invalid, ok := errors.AsType[*json.SyntaxError](err); ok {
		end := int(invalid.Offset)
		rng := document.RangeOf(value.Span{Start: max(0, end-1), End: end})

		return Node{}, diag.Errorf(ErrSyntax, rng, "This is not valid JSON: %s.", err)
	}

	p := &jsonParser{document: document, text: text, decoder: json.NewDecoder(strings.NewReader(text))}
	p.decoder.UseNumber()

	root := p.parseValue()
	if p.err != nil {
		return Node{}, p.err
	}

	return root, nil
}

// A jsonParser builds nodes from the tokens of a valid JSON document.
type jsonParser struct {
	document Node
	text     string
	decoder  *json.Decoder
	err      *diag.Diagnostic // for the first number that is out of range
}

// next returns the next token and its span.
func (p *jsonParser) next() (json.Token, value.Span) {
	// The decoder stops at the end of the previous token, before any separator.
	rest := strings.TrimLeft(p.text[p.decoder.InputOffset():], " \t\r\n,:")

	token, err := p.decoder.Token()
	if err != nil {
		panic(fmt.Sprintf("source: invalid token in valid JSON: %v", err))
	}

	return token, value.Span{Start: len(p.text) - len(rest), End: int(p.decoder.InputOffset())}
}

func (p *jsonParser) parseValue() Node {
	token, span := p.next()
	if decoded, ok := token.(string); ok {
		return p.stringNode(decoded, span)
	}

	switch token {
	case json.Delim('{'):
		object := NewObject()
		for p.decoder.More() {
			key, element := p.parseValue(), p.parseValue()
			element.Key = key.Range
			object.Fields[value.Format(key.Value)] = element
		}

		return p.closeCollection(object, span.Start)

	case json.Delim('['):
		var items []Node
		for p.decoder.More() {
			items = append(items, p.parseValue())
		}

		return p.closeCollection(NewArray(items), span.Start)
	}

	n := Node{Value: value.From(token), Range: p.document.RangeOf(span)}
	if _, isNumber := token.(json.Number); isNumber && n.Value.Kind() != value.KindNumber {
		p.err = cmp.Or(p.err, n.Errorf(ErrSyntax, "This number is out of range. Write it as a string."))
	}

	return n
}

// closeCollection consumes the closing bracket of the collection that opened at start.
func (p *jsonParser) closeCollection(collection value.Value, start int) Node {
	_, bracket := p.next()
	return Node{Value: collection, Range: p.document.RangeOf(value.Span{Start: start, End: bracket.End})}
}

// stringNode aligns a decoded string with its literal, code point by code point.
func (p *jsonParser) stringNode(decoded string, literal value.Span) Node {
	var b Builder

	run := value.Span{Start: literal.Start + 1, End: literal.Start + 1} // text without escapes

	for _, r := range decoded {
		rest := p.text[run.End:]
		if rest[0] != '\\' {
			_, size := utf8.DecodeRuneInString(rest)
			run.End += size

			continue
		}

		length := len(`\n`)
		if rest[1] == 'u' {
			length = len(`\u0000`) * utf16.RuneLen(r)
		}

		escape := value.Span{Start: run.End, End: run.End + length}
		b.Append(p.document.Slice(run))
		b.Append(Node{Value: value.String(r), Range: p.document.RangeOf(escape)})
		run = value.Span{Start: escape.End, End: escape.End}
	}

	b.Append(p.document.Slice(run))

	return b.Node(p.document.RangeOf(literal))
}
