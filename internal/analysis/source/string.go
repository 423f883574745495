// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package source

import (
	"cmp"
	"sort"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// A segment is a run of bytes in a string that was copied from another string.
type segment struct {
	span   value.Span // the bytes in the containing string
	from   Node       // the string that they were copied from
	offset int        // where in that string they start
	site   diag.Range // the interpolation that inserted them, if any
}

// translate converts a span of the containing string to a span of s.from, cutting it off at the end
// of the segment.
func (s *segment) translate(span value.Span) value.Span {
	span.Start = max(span.Start, s.span.Start)
	span.End = min(span.End, s.span.End)

	return span.Shift(s.offset - s.span.Start)
}

// A Builder concatenates string nodes. The zero Builder is ready to use.
type Builder struct {
	parts    []value.Value
	segments []segment
	literals []Node
	length   int
}

// Append appends a string, which may be deferred.
func (b *Builder) Append(n Node) { b.Interpolate(n, diag.Range{}) }

// Interpolate is like [Builder.Append] for a string that the interpolation at site inserts.
func (b *Builder) Interpolate(n Node, site diag.Range) {
	start := b.length

	switch v := n.Value.(type) {
	case value.String:
		b.length += len(v)
	case *value.Deferred:
		b.length += len(v.Source)
	}

	b.parts = append(b.parts, n.Value)
	b.literals = append(b.literals, n.Literals...)

	if b.length > start {
		b.segments = append(b.segments, segment{span: value.Span{Start: start, End: b.length}, from: n, site: site})
	}
}

// Node returns the concatenation, as [value.Concat] computes it, at the given position.
func (b *Builder) Node(rng diag.Range) Node {
	return Node{Value: value.Concat(b.parts...), Range: rng, Literals: b.literals, segments: b.segments}
}

// Slice returns a part of a known or partial string. It returns any other node unchanged.
func (n Node) Slice(span value.Span) Node {
	text, ok := value.TextOf(n.Value)
	if !ok {
		return n
	}

	return Node{
		Value:    text.Slice(span).Value(),
		Range:    n.RangeOf(span),
		segments: []segment{{span: span.Shift(-span.Start), from: n, offset: span.Start}},
	}
}

// RangeOf returns the position at which a span of a string is written. It follows interpolations
// into the variables that they insert, as long as the span lies within one. A span that only starts
// in an interpolation is located at the interpolation itself.
func (n Node) RangeOf(span value.Span) diag.Range { return n.RangeWithin(span, span) }

// RangeWithin is like [Node.RangeOf], but follows only interpolations that insert all of scope,
// which must contain span. It locates problems that arise from combining strings, each of which may
// be valid on its own.
func (n Node) RangeWithin(scope, span value.Span) diag.Range {
	if n.file != nil {
		span = span.Shift(n.Range.Start.Byte)
		return n.file.Range(span.Start, span.End)
	}

	first := n.segmentAt(span.Start)
	if first == nil {
		return n.Range
	}

	rng := cmp.Or(first.locate(scope, span), n.Range)

	// Extend the range over later segments if they are part of the same literal.
	if last := n.segmentAt(span.End - 1); last != nil && span.End > first.span.End {
		end := last.locate(scope, span)
		if n.Range.Contains(rng) && n.Range.Contains(end) && rng.Compare(end) <= 0 {
			return rng.To(end)
		}
	}

	return rng
}

// locate returns the position of the part of span that lies in s.
func (s *segment) locate(scope, span value.Span) diag.Range {
	if s.site.IsValid() && !s.span.Contains(scope) {
		return s.site
	}

	return s.from.RangeWithin(s.translate(scope), s.translate(span))
}

// OriginAt returns the origin of the byte at the given offset of a string.
func (n Node) OriginAt(offset int) Origin {
	if s := n.segmentAt(offset); s != nil {
		return s.from.OriginAt(offset - s.span.Start + s.offset)
	}

	return n.Origin
}

// segmentAt returns the segment that contains offset, or nil.
func (n Node) segmentAt(offset int) *segment {
	i := sort.Search(len(n.segments), func(i int) bool { return n.segments[i].span.End > offset })
	if i == len(n.segments) {
		return nil
	}

	return &n.segments[i]
}
