// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package value

import (
	"cmp"
	"errors"
	"slices"
	"strings"
)

// ErrOpen is the reason for deferring a value that depends on the elements that a deployment adds
// to an open collection.
var ErrOpen = errors.New("open collection")

// A Deferred is a value that only a deployment knows, such as the host name of a database that does
// not exist yet.
//
// A string can be deferred in part. Such a partial string has gaps, and everything between the gaps
// is known.
type Deferred struct {
	// Source is how the value is shown to users: "${db.properties.host}", or "https://${host}/" for
	// a partial string. It is empty if the value was computed from others and has no source code of
	// its own.
	Source string

	// Gaps lists the deferred parts of a partial string, in order. It is nil if the whole value is
	// deferred.
	Gaps []Gap

	// Type is the declared kind of the value, or KindAny.
	Type Kind

	// Reason explains why the value is not available.
	Reason error
}

// Kind implements [Value].
func (d *Deferred) Kind() Kind { return d.Type }

// OpenReason returns the reason why v is an open collection, or nil if it is not one. The reason is
// [ErrOpen], unless the collection has an OpenReason method that returns a more specific one.
func OpenReason(v Value) error {
	if !IsOpen(v) {
		return nil
	}

	if explained, ok := v.(interface{ OpenReason() error }); ok {
		return cmp.Or(explained.OpenReason(), ErrOpen)
	}

	return ErrOpen
}

// FirstReason returns the reason of the first deferred value or open collection in root, or nil.
func FirstReason(root Value) error {
	for _, v := range Walk(root) {
		if deferred, ok := v.(*Deferred); ok {
			return deferred.Reason
		}

		if IsOpen(v) {
			return OpenReason(v)
		}
	}

	return nil
}

// JoinReasons is like [errors.Join], but the result is flat and has each reason once. Otherwise it
// would double whenever a value is combined with itself. The reasons must be comparable.
func JoinReasons(reasons ...error) error {
	var distinct []error

	seen := map[error]bool{}

	for _, joined := range reasons {
		for _, reason := range Reasons(joined) {
			if !seen[reason] {
				seen[reason] = true
				distinct = append(distinct, reason)
			}
		}
	}

	return errors.Join(distinct...)
}

// Reasons returns the reasons that [JoinReasons] has joined, or else only the given one. The caller
// must not modify the result.
func Reasons(reason error) []error {
	if joined, ok := reason.(interface{ Unwrap() []error }); ok {
		return joined.Unwrap()
	}

	return []error{reason}
}

// A Gap is a deferred part of a partial string.
type Gap struct {
	// Span is the part of [Deferred.Source] that stands in for the missing text.
	Span

	// Segment reports whether the missing text is one segment of a resource ID, which cannot
	// contain a slash.
	Segment bool

	// Reason explains why the missing text is not available.
	Reason error
}

// A Text is a uniform view of a string that is either known or partial.
type Text struct {
	// Source is the string, with the source code of each gap in its place.
	Source string

	// Gaps and Reason are those of a partial string, and nil for a known one.
	Gaps   []Gap
	Reason error
}

// TextOf returns v as a [Text], and reports whether v is a known or partial string.
func TextOf(v Value) (Text, bool) {
	switch v := v.(type) {
	case String:
		return Text{Source: string(v)}, true
	case *Deferred:
		if v.Gaps != nil {
			return Text{Source: v.Source, Gaps: v.Gaps, Reason: v.Reason}, true
		}
	}

	return Text{}, false
}

// Value returns t as a [String] if it has no gaps, and as a [*Deferred] otherwise.
func (t Text) Value() Value {
	if len(t.Gaps) == 0 {
		return String(t.Source)
	}

	return &Deferred{Source: t.Source, Gaps: t.Gaps, Type: KindString, Reason: t.Reason}
}

// Masked returns the source with every byte of every gap replaced by an underscore. Scanners use it
// so that they do not mistake the source code of a gap for a part of the string. Offsets are the
// same as in the source.
func (t Text) Masked() string {
	if len(t.Gaps) == 0 {
		return t.Source
	}

	masked := []byte(t.Source)
	for _, gap := range t.Gaps {
		for i := gap.Start; i < gap.End; i++ {
			masked[i] = '_'
		}
	}

	return string(masked)
}

// HasKnownSlashes reports whether no gap can contain a slash, so that t can be split into the
// segments of a resource ID.
func (t Text) HasKnownSlashes() bool {
	return !slices.ContainsFunc(t.Gaps, func(gap Gap) bool { return !gap.Segment })
}

// Slice returns the part of t that span covers. The span must not start or end inside a gap.
func (t Text) Slice(span Span) Text {
	slice := Text{Source: span.Of(t.Source)}

	var reasons []error

	for _, gap := range t.Gaps {
		if span.Contains(gap.Span) {
			gap.Span = gap.Shift(-span.Start)
			slice.Gaps = append(slice.Gaps, gap)
			reasons = append(reasons, gap.Reason)
		}
	}

	slice.Reason = JoinReasons(reasons...)

	return slice
}

// Concat concatenates parts, each of which must be a string, unknown or deferred. The result is
// unknown if a part is. Deferred parts become the gaps of a partial string, whose reason joins
// their reasons.
func Concat(parts ...Value) Value {
	var (
		text    strings.Builder
		gaps    []Gap
		reasons []error
	)

	for _, part := range parts {
		switch part := part.(type) {
		case Unknown:
			return UnknownOf(KindString)

		case *Deferred:
			own := part.Gaps
			if own == nil {
				own = []Gap{{Span: SpanOf(part.Source), Reason: part.Reason}}
			}

			for _, gap := range own {
				gap.Span = gap.Shift(text.Len())
				gaps = append(gaps, gap)
			}

			reasons = append(reasons, part.Reason)
			text.WriteString(part.Source)

		case String:
			text.WriteString(string(part))
		}
	}

	return Text{Source: text.String(), Gaps: gaps, Reason: JoinReasons(reasons...)}.Value()
}
