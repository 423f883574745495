// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package eval

import (
	"cmp"
	"math"
	"strconv"
	"strings"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/bicep/syntax"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// buildString returns the value of a string literal, given a function that computes its
// interpolations.
func (s *scope) buildString(literal *syntax.String, interpolate func(syntax.Expr) source.Node) source.Node {
	origin := source.Origin{Parameter: s.suppliesParameter, Raw: literal.Raw}

	var b source.Builder

	for _, chunk := range literal.Chunks {
		switch {
		case chunk.Expr != nil:
			part := interpolate(chunk.Expr)
			origin.Incomplete = origin.Incomplete || part.IsPlaceholder()
			b.Interpolate(part, chunk.Range)

		case chunk.Escape:
			b.Append(source.Node{Value: value.String(chunk.Text), Range: chunk.Range, Origin: origin})

		default:
			text := s.file.Source.Slice(chunk.Range.Start.Byte, chunk.Range.End.Byte)
			text.Origin = origin
			b.Append(text)
		}
	}

	n := b.Node(literal.Range())
	n.Origin = origin

	return n
}

// interpolate returns the string that an interpolation inserts.
func (s *scope) interpolate(expr syntax.Expr) source.Node {
	text, err := stringify(s.value(expr))
	if err != nil {
		return s.placeholder(expr, err)
	}

	if err := s.at(expr).payToCopy(text); err != nil {
		return s.placeholder(expr, err)
	}

	return text
}

// stringify converts a scalar to a string, as interpolation does. It returns a deferred
// value unchanged.
func stringify(n source.Node) (source.Node, error) {
	switch v := n.Value.(type) {
	case value.String, *value.Deferred:
		return n, nil

	case value.Number:
		text, err := formatNumber(v)
		return n.WithValue(value.String(text)), err

	case value.Bool:
		if v {
			return n.WithValue(value.String("True")), nil
		}

		return n.WithValue(value.String("False")), nil

	case value.Collection:
		return n, ErrUnsupported

	default:
		return n.WithValue(value.String("")), nil
	}
}

// formatNumber returns a number as Azure prints it. It returns [ErrUnsupported] if that involves
// rounding or an exponent, which differ between versions of .NET.
func formatNumber(number value.Number) (string, error) {
	const exactDigits = 15

	if i, exact := number.Int64(); exact {
		return strconv.FormatInt(i, 10), nil
	}

	f, _ := number.Float().Float64() // Azure rounds too

	text := strconv.FormatFloat(f, 'g', exactDigits, 64)
	if math.IsInf(f, 0) || text != strconv.FormatFloat(f, 'f', -1, 64) {
		return "", ErrUnsupported
	}

	return text, nil
}

// element evaluates the element of a collection whose key is at the given node.
func (s *scope) element(key syntax.Node, expr syntax.Expr) source.Node {
	n := s.value(expr)
	n.Key = key.Range()

	// A string stays where it is written, because findings point into it. Other values are reported
	// at the point of use.
	if _, isString := value.TextOf(n.Value); !isString {
		n.Range = expr.Range()
	}

	return n
}

func (s *scope) evalArray(literal *syntax.Array) (source.Node, error) {
	if err := s.at(literal).payToCreate(len(literal.Items)); err != nil {
		return source.Node{}, err
	}

	var items []source.Node

	for _, item := range literal.Items {
		n := s.element(item.Value, item.Value)
		if !item.Spread {
			items = append(items, n)
			continue
		}

		spread, err := s.at(literal).spreadItems(n)
		if err != nil {
			return source.Node{}, err
		}

		items = append(items, spread...)
	}

	return arrayOf(items), nil
}

// spreadItems returns the elements that spreading n adds to an array.
func (op operation) spreadItems(n source.Node) ([]source.Node, error) {
	if err := op.payToCopy(n); err != nil {
		return nil, err
	}

	if deferred, ok := n.Value.(*value.Deferred); ok {
		code := strings.TrimPrefix(deferred.Source, "${")
		spread := n.WithValue(&value.Deferred{Source: "${..." + code, Reason: deferred.Reason})
		spread.Spread, spread.Literals = true, n.Literals

		return []source.Node{spread}, nil
	}

	return n.Items(), checkSpread(n, value.KindArray)
}

// checkSpread returns an error unless n can be spread into a collection of the given kind.
func checkSpread(n source.Node, kind value.Kind) error {
	switch {
	case value.IsNull(n.Value), value.IsDeferred(n.Value), n.Value.Kind() == kind:
		return nil
	default:
		return ErrUnsupported
	}
}

// evalObject evaluates an object literal. Bicep compiles one with spreads to a call of
// shallowMerge, with an object for each run of properties between them.
func (s *scope) evalObject(literal *syntax.Object) (source.Node, error) {
	if err := s.at(literal).payToCreate(1 + len(literal.Properties)); err != nil {
		return source.Node{}, err
	}

	var parts []source.Node

	object := source.NewObject()
	written := map[string]bool{}

	for _, property := range literal.Properties {
		if property.Spread {
			parts = append(parts, nodeOf(object), s.element(property.Value, property.Value))
			object = source.NewObject()

			continue
		}

		n := s.element(property.Key, property.Value)

		switch key := s.evalKey(property.Key).(type) {
		case value.String:
			name := string(key)
			if written[name] {
				twice := s.errorf(ErrInvalid, property.Key,
					"The object has %s twice. Remove one of them.", diag.Quote(name))
				n = n.WithValue(s.placeholder(property.Value, twice).Value)
			}

			written[name] = true
			object.Fields[name] = n

		case *value.Deferred:
			// A diagnostic can only be carried by a value.
			if Diagnostic(key) != nil {
				n = n.WithValue(key)
			}

			object.Rest = append(object.Rest, source.Entry{Label: key.Source, Node: n, Reason: key.Reason})

		}
	}

	if len(parts) == 0 {
		return nodeOf(object), nil
	}

	return s.at(literal).merge(append(parts, nodeOf(object)), replaceElement)
}

func (s *scope) evalKey(key *syntax.String) value.Value {
	if name, ok := key.Constant(); ok {
		return value.String(name)
	}

	return s.value(key).Value
}

func (s *scope) evalFor(loop *syntax.For) (source.Node, error) {
	list, err := s.evalInspected(loop, loop.List)

	switch {
	case err != nil:
		return source.Node{}, err
	case !list.IsArray():
		return source.Node{}, ErrUnsupported
	case loop.Filter != nil:
		return source.Node{}, s.errorf(ErrInvalid, loop.Filter,
			"Only the loop of a resource or a module can have an if. Loop over filter(…) instead.")
	}

	items, err := mapItems(list, s.lambda(loop.Vars, loop.Body))

	return arrayOf(items), cmp.Or(err, s.at(loop).payToCreate(len(items)))
}

func arrayOf(items []source.Node) source.Node { return nodeOf(source.NewArray(items)) }
