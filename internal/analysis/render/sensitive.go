// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package render

import (
	"slices"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/resourcetype"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/paramresolver"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// mayBeSensitive reports whether the value at a path of the properties may be or contain a secret.
func (r *resource) mayBeSensitive(path *value.Path) bool {
	if r.schema == nil {
		return !resourcetype.IsCommon(path.Root())
	}

	return r.schema.At(path).HasSensitive()
}

func (r *resource) isSensitiveInput(name string) bool {
	input := r.input(name)
	return input != nil && input.Sensitive
}

// isSensitiveArgument reports whether a secret may end up in a parameter. Those of connected
// resources cannot, because Radius does not store them.
func (c call) isSensitiveArgument(name string) bool {
	return c.isSensitiveInput(name) || slices.ContainsFunc(c.resultPaths(c.written.Get(name)), c.isSensitivePath)
}

func (c call) isSensitivePath(path *paramresolver.Path) bool {
	return path.Property != "" && path.Connection == "" && c.mayBeSensitive(c.propertyPath(path))
}

// showMasked is the [presenter] that hides sensitive properties.
func (c call) showMasked(e paramresolver.Expression, result value.Value) value.Value {
	branches := paramresolver.Select(e.Root, c.resolver.Read)

	// With several branches, the result is deferred and has no source code.
	if path, ok := branches[0].(*paramresolver.Path); ok && len(branches) == 1 && c.isSensitivePath(path) {
		result = c.mask(c.propertyPath(path), source.Flatten(result))
	}

	return showResult(e, result)
}

// mask returns the flattened value at a path of the properties, with a placeholder for each part
// that may be secret.
func (r *resource) mask(path *value.Path, v value.Value) value.Value {
	placeholder := func(path *value.Path, reason error) value.Value {
		return r.deferredAt(value.PathOf("properties").Join(path).String(), reason)
	}

	s, n := r.schema.At(path), source.Node{Value: v}

	switch {
	case value.IsNull(v) || !r.mayBeSensitive(path):
		return v
	case r.schema == nil:
		return placeholder(path, errMayBeSensitive)
	case s.Sensitive:
		return placeholder(path, errSensitive)

	case n.IsArray():
		items := value.List{}
		for i, item := range n.Items() {
			items = append(items, r.mask(path.Item(i), item.Value))
		}

		return items

	case n.IsObject():
		elements := value.MapOf(v)
		for key, element := range elements {
			switch _, isDeclared := s.Element(key); {
			case isDeclared:
				elements[key] = r.mask(path.Child(key), element)
			case !value.IsWhollyKnown(element): // a spread, which may set any property
				elements[key] = placeholder(path, errSensitive)
			case s.Properties[diag.Closest(key, s.Names())].HasSensitive(): // perhaps a misspelling
				elements[key] = placeholder(path.Child(key), errSensitive)
			}
		}

		return elements

	default: // a deferred value, whose source code may contain the secret
		return placeholder(path, errSensitive)
	}
}

// markSensitiveLines marks the problems that are on a line with a sensitive value.
func (d *deployment) markSensitiveLines() {
	if len(d.problems) == 0 {
		return
	}

	type line struct {
		file   string
		number int
	}

	isSensitive := map[line]bool{}
	mark := func(rng diag.Range) {
		for number := rng.Start.Line; number <= rng.End.Line; number++ {
			isSensitive[line{rng.File, number}] = true
		}
	}

	for _, r := range d.resources {
		for name, n := range r.ownParameters().Fields() {
			if r.isSensitiveInput(name) {
				mark(n.Range)
			}
		}

		if !r.schema.HasSensitive() {
			continue
		}

		for path, n := range r.Body().Get("properties").Walk() {
			if n.Exists() && !n.IsObject() && !n.IsArray() && r.mayBeSensitive(path) {
				mark(n.Range)
			}
		}
	}

	for _, p := range d.problems {
		if p.Sensitive {
			isSensitive[line{p.Range.File, p.Range.Start.Line}] = true
		}
	}

	for i, p := range d.problems {
		if isSensitive[line{p.Range.File, p.Range.Start.Line}] {
			marked := p.Clone()
			marked.Sensitive, marked.Excerpt = true, diag.Excerpt{}
			d.problems[i].Diagnostic = marked
		}
	}
}
