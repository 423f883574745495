// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package source

import (
	"cmp"
	"iter"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// A Node is a value together with its position.
//
// Methods that select an element never fail. If there is no such element, they return a node with a
// nil Value and the position of the parent, which is where a diagnostic about the missing element
// belongs.
type Node struct {
	// Value is the value, or nil if the node represents an absent element.
	Value value.Value

	// Range is the position of the value. For a string, it is where the string is written, which
	// may be in the declaration of a variable.
	Range diag.Range

	// Key is the position of the value in its parent: the key of an object element, or the
	// expression of an array element.
	Key diag.Range

	// Origin describes how the value entered the file.
	Origin Origin

	// Spread marks a deferred value in a collection that stands for any number of elements. In an
	// array, it also marks an element with deferred parts that may be removed as a duplicate.
	Spread bool

	// Override is set for an element of an open object that a later spread may replace. Value is
	// then what is written, and Override is what the element evaluates to.
	Override *value.Deferred

	// Branches holds the two possible values of a conditional whose condition is deferred.
	Branches []Node

	// Literals holds the string literals inside the expressions that a deferred value stands for,
	// such as both branches of a conditional. Any of them may end up in the value.
	Literals []Node

	// At most one of file and segments is set. Without either, all bytes of a string are attributed
	// to Range.
	file     *File     // the string is a verbatim copy of Range in this file
	segments []segment // the string consists of parts of other strings
}

// Origin describes how a value entered a file.
type Origin struct {
	Parameter  bool // as the value of a parameter, or as a literal in its default
	Incomplete bool // as a string that interpolates a parameter whose value is empty
	Raw        bool // as a string literal that does not support interpolation
}

// Exists reports whether n has a value, which may be null.
func (n Node) Exists() bool { return n.Value != nil }

// IsPlaceholder reports whether n is or interpolates the blank value of a parameter. Authors give a
// parameter such a default when they expect deployments to replace it.
func (n Node) IsPlaceholder() bool {
	return n.Origin.Incomplete || n.Origin.Parameter && n.Exists() && value.IsBlank(n.Value)
}

// AsString returns the value of n, and reports whether it is a known string.
func (n Node) AsString() (string, bool) {
	s, ok := n.Value.(value.String)
	return string(s), ok
}

// IsObject reports whether n is an object that is not deferred.
func (n Node) IsObject() bool {
	_, ok := n.Value.(value.Object)
	return ok
}

// IsArray reports whether n is an array that is not deferred.
func (n Node) IsArray() bool {
	_, ok := n.Value.(value.Array)
	return ok
}

// Errorf returns an error about the value of n.
func (n Node) Errorf(cause error, format string, args ...any) *diag.Diagnostic {
	d := diag.Errorf(cause, n.Range, format, args...)
	d.Key = n.Key

	return d
}

// WithValue returns a node for v at the position of n.
func (n Node) WithValue(v value.Value) Node {
	return Node{Value: v, Range: n.Range, Key: n.Key, Origin: n.Origin}
}

// adopt completes the position of an element that was computed rather than written, and so has none
// of its own.
func (n Node) adopt(element Node) Node {
	element.Key = cmp.Or(element.Key, element.Range, n.Key, n.Range)
	element.Range = cmp.Or(element.Range, n.Range)

	return element
}

// absent returns the node of a missing element of n.
func (n Node) absent() Node {
	rng := cmp.Or(n.Key, n.Range)
	return Node{Range: rng, Key: rng}
}

// Keys returns the sorted keys of an object, and nil for any other value.
func (n Node) Keys() []string {
	if object, ok := n.Value.(value.Object); ok {
		return object.Keys()
	}

	return nil
}

// Get returns the element of an object with the given key.
func (n Node) Get(key string) Node {
	switch object := n.Value.(type) {
	case *Object:
		if element, ok := object.Fields[key]; ok {
			return n.adopt(element)
		}
	case value.Object:
		if element := object.Get(key); element != nil {
			return n.adopt(n.WithValue(element))
		}
	}

	return n.absent()
}

// Index returns the element of an array at index i.
func (n Node) Index(i int) Node {
	array, ok := n.Value.(value.Array)
	if !ok || i < 0 || i >= array.Len() {
		return n.absent()
	}

	if located, ok := array.(*Array); ok {
		return n.adopt(located.items[i])
	}

	return n.adopt(n.WithValue(array.Index(i)))
}

// At returns the node that path leads to.
func (n Node) At(path *value.Path) Node {
	for _, step := range path.Steps() {
		if step.IsIndex {
			n = n.Index(step.Index)
		} else {
			n = n.Get(step.Key)
		}
	}

	return n
}

// Fields returns an iterator over the elements of an object, sorted by key. It yields nothing for
// any other value.
func (n Node) Fields() iter.Seq2[string, Node] {
	return func(yield func(string, Node) bool) {
		for _, key := range n.Keys() {
			if !yield(key, n.Get(key)) {
				return
			}
		}
	}
}

// Items returns the elements of an array in a new slice, and nil for any other value.
func (n Node) Items() []Node {
	array, ok := n.Value.(value.Array)
	if !ok {
		return nil
	}

	items := make([]Node, array.Len())
	for i := range items {
		items[i] = n.Index(i)
	}

	return items
}

// Rest returns the entries that make an object open, and nil for any other value.
func (n Node) Rest() []Entry {
	if object, ok := n.Value.(*Object); ok {
		return object.Rest
	}

	return nil
}

// Walk is like [value.Walk], but yields nodes. It includes the [Object.Rest] of open objects: a
// spread with the path of its object, and an element under its label.
func (n Node) Walk() iter.Seq2[*value.Path, Node] {
	return func(yield func(*value.Path, Node) bool) { n.walk(nil, yield) }
}

func (n Node) walk(path *value.Path, yield func(*value.Path, Node) bool) bool {
	if !yield(path, n) {
		return false
	}

	for key, element := range n.Fields() {
		if !element.walk(path.Child(key), yield) {
			return false
		}
	}

	for _, entry := range n.Rest() {
		entryPath := path
		if !entry.Node.Spread {
			entryPath = path.Child(entry.Label)
		}

		if !entry.Node.walk(entryPath, yield) {
			return false
		}
	}

	for i, item := range n.Items() {
		if !item.walk(path.Item(i), yield) {
			return false
		}
	}

	return true
}
