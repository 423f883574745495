// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package yaml

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/goccy/go-yaml"
	"github.com/goccy/go-yaml/ast"
	"github.com/goccy/go-yaml/lexer"
	"github.com/goccy/go-yaml/parser"
	"github.com/goccy/go-yaml/token"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// A decoder converts YAML documents to nodes. It uses the same library as Radius
// (pkg/cli/manifest/parser.go), so that scalars get the same types.
type decoder struct {
	file    *source.File
	ranges  map[*token.Token]diag.Range
	anchors map[string]anchor
	diags   diag.Diagnostics

	// size measures the values decoded so far, as if each alias were a copy. tooLarge is the error
	// for the alias at which size exceeded the budget.
	size     int
	tooLarge *diag.Diagnostic
}

// An anchor is a value that aliases can refer to, with its share of [decoder.size].
type anchor struct {
	node source.Node
	size int
}

// Parse returns the documents of a file that are not empty, with aliases and merge keys
// expanded, and any syntax errors. An undefined alias becomes a deferred value. Any other error
// leaves no documents.
func Parse(file *source.File) ([]source.Node, diag.Diagnostics) {
	tokens := lexer.Tokenize(file.Text)
	d := &decoder{file: file, ranges: tokenRanges(file, tokens), anchors: map[string]anchor{}}

	if t := firstTooDeep(tokens); t != nil {
		return nil, diag.Diagnostics{diag.Errorf(source.ErrTooComplex, d.rangeOf(t),
			"This YAML is nested too deeply, or its keys are too long. Simplify its structure.")}
	}

	tree, err := parser.Parse(tokens, 0)
	if err != nil {
		return nil, diag.Diagnostics{d.syntaxError(err)}
	}

	var documents []source.Node

	for _, document := range tree.Docs {
		if _, isDirective := document.Body.(*ast.DirectiveNode); !isDirective && document.Body != nil {
			documents = append(documents, d.decode(document.Body))
		}
	}

	if d.tooLarge != nil {
		return nil, diag.Diagnostics{d.tooLarge}
	}

	return documents, d.diags
}

// rangeOf returns the range of a token. For one that has no source code, such as an implicit null,
// it returns the point that the library reports.
func (d *decoder) rangeOf(t *token.Token) diag.Range {
	if rng, ok := d.ranges[t]; ok {
		return rng
	}

	return d.file.Point(t.Position.Line, t.Position.Column)
}

const yamlSpace = " \t\r\n"

// quotedScalar matches a scalar in single or double quotes.
var quotedScalar = regexp.MustCompile(`(?s)^(?:'(?:[^']|'')*'|"(?:[^"\\]|\\.)*")`)

// tokenRanges computes the ranges of tokens by laying them end to end. The library reports no ends,
// and its columns are off after a tag or a tab, and before trailing spaces. They cannot be
// corrected in place, because its parser depends on them.
func tokenRanges(file *source.File, tokens token.Tokens) map[*token.Token]diag.Range {
	ranges := make(map[*token.Token]diag.Range, len(tokens))
	rest := file.Text

	for _, t := range tokens {
		rest = strings.TrimLeft(rest, yamlSpace)
		start := len(file.Text) - len(rest)

		// In an invalid token of several lines, only the library knows the offending one.
		isInvalidBlock := t.Type == token.InvalidType && t.Position.Line > file.Pos(start).Line

		after, ok := cutToken(rest, t)
		if !ok || isInvalidBlock {
			break
		}

		if length := len(rest) - len(after); length > 0 {
			ranges[t] = file.Range(start, start+length)
		}

		rest = after
	}

	return ranges
}

// cutToken returns s without the source code of t, and reports whether s starts with it. The Origin
// of a token is its source code, except for whitespace and escape sequences.
func cutToken(s string, t *token.Token) (after string, ok bool) {
	if t.Type == token.SingleQuoteType || t.Type == token.DoubleQuoteType {
		quoted := quotedScalar.FindString(s)
		return s[len(quoted):], quoted != ""
	}

	for _, r := range t.Origin {
		if strings.ContainsRune(yamlSpace, r) {
			continue
		}

		s, ok = strings.CutPrefix(strings.TrimLeft(s, yamlSpace), string(r))
		if !ok {
			return s, false
		}
	}

	return s, true
}

func (d *decoder) decode(n ast.Node) source.Node {
	rng := d.rangeOf(n.GetToken())
	d.size += valueSize + len(n.GetToken().Value)

	switch n := n.(type) {
	case *ast.AnchorNode:
		before := d.size
		anchored := d.decode(n.Value)
		d.anchors[n.Name.GetToken().Value] = anchor{node: anchored, size: d.size - before}

		return anchored

	case *ast.AliasNode:
		return d.expandAlias(n.Value.GetToken().Value, rng)

	case *ast.LiteralNode:
		d.size += len(n.Value.Value)

	case *ast.TagNode:
		// A tag converts a scalar, but does not change a collection.
		tagged := d.decode(n.Value)
		if tagged.IsObject() || tagged.IsArray() || value.IsDeferred(tagged.Value) {
			return tagged
		}

		rng = tagged.Range

	case *ast.SequenceNode:
		items := make([]source.Node, len(n.Values))
		for i, item := range n.Values {
			items[i] = d.decode(item)
		}

		return source.Node{Value: source.NewArray(items), Range: rng}

	case *ast.MappingNode:
		// The token of a block mapping is its first colon.
		if !n.IsFlowStyle {
			rng = d.rangeOf(n.Values[0].Key.GetToken())
		}

		return source.Node{Value: d.decodeMapping(n), Range: rng}

	case *ast.StringNode:
		return source.Node{Value: value.String(n.Value), Range: rng}
	}

	var scalar any
	if err := yaml.NodeToValue(n, &scalar); err != nil {
		return d.fail(rng, "This is not a valid YAML value.")
	}

	return source.Node{Value: value.From(scalar), Range: rng}
}

// expandAlias returns the value of the anchor with the given name, as long as the budget lasts.
func (d *decoder) expandAlias(name string, rng diag.Range) source.Node {
	anchored, ok := d.anchors[name]
	if !ok {
		return d.fail(rng, `The alias "*%s" has no anchor "&%[1]s" above it.`, name)
	}

	if d.tooLarge == nil && (d.size+anchored.size-baseBudget)/budgetPerByte > len(d.file.Text) {
		d.tooLarge = diag.Errorf(source.ErrTooComplex, rng,
			"The aliases in this file expand to too many values. Use fewer aliases, or split the file.")
	}

	if d.tooLarge != nil {
		return source.Node{Value: value.Null{}, Range: rng}
	}

	d.size += anchored.size

	return anchored.node
}

// decodeMapping gives the mapping's own keys precedence over merged ones, and earlier merged
// mappings precedence over later ones.
func (d *decoder) decodeMapping(mapping *ast.MappingNode) *source.Object {
	object, own := source.NewObject(), map[string]source.Node{}

	for _, entry := range mapping.Values {
		element := d.decode(entry.Value)

		if !entry.Key.IsMergeKey() {
			key := keyToken(entry.Key)
			element.Key = d.rangeOf(key)
			own[key.Value] = element
			d.size += len(key.Value)

			continue
		}

		object.Spread(element)
		for _, merged := range slices.Backward(element.Items()) {
			object.Spread(merged)
		}
	}

	maps.Copy(object.Fields, own)

	return object
}

// keyToken returns the scalar of a key, without any "?", tag or anchor before it.
func keyToken(key ast.Node) *token.Token {
	switch key := key.(type) {
	case *ast.MappingKeyNode:
		return keyToken(key.Value)
	case *ast.TagNode:
		return keyToken(key.Value)
	case *ast.AnchorNode:
		return keyToken(key.Value)
	default:
		return key.GetToken()
	}
}

// fail reports a syntax error, and returns a value that no later check objects to.
func (d *decoder) fail(rng diag.Range, format string, args ...any) source.Node {
	err := diag.Errorf(source.ErrSyntax, rng, format, args...)
	d.diags = append(d.diags, err)

	return source.Node{Value: &value.Deferred{Reason: err}, Range: rng}
}
