// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package render

import (
	"errors"
	"strings"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// errIncompleteID is the reason for deferring a segment of an ID that the files do not determine,
// such as the resource group.
var errIncompleteID = errors.New("incomplete resource ID")

// defaultScope is the start of every ID, unless the user passes the ID of the environment.
var defaultScope = value.Concat(value.String("/planes/radius/local/resourceGroups/"), segment(nil, "resourceGroup"))

func isID(s string) bool { return strings.HasPrefix(s, "/") }

// segment returns v as a segment of an ID. Unless v is unknown or a string that is not empty, the
// result is a gap that is shown with the given label.
func segment(v value.Value, label string) value.Value {
	s, _ := v.(value.String)
	if s != "" || value.IsUnknown(v) {
		return v
	}

	shown := "${" + label + "}"
	gap := value.Gap{Span: value.SpanOf(shown), Segment: true}

	return value.Text{Source: shown, Gaps: []value.Gap{gap}, Reason: errIncompleteID}.Value()
}

func resourceID(scope value.Value, resourceType string, name value.Value) value.Value {
	return value.Concat(scope, value.String("/providers/"+resourceType+"/"), name)
}

// scopeOf returns the part of an ID that names the resource group.
func scopeOf(id value.Value) value.Value {
	text, ok := value.TextOf(id)
	if !ok {
		return id
	}

	scope, _, _ := strings.Cut(text.Masked(), "/providers/")

	return text.Slice(value.SpanOf(scope)).Value()
}

// hasIncompleteID reports whether v is or contains a string that is deferred because of an ID.
func hasIncompleteID(v value.Value) bool {
	return value.Contains(v, func(v value.Value) bool {
		deferred, ok := v.(*value.Deferred)
		return ok && errors.Is(deferred.Reason, errIncompleteID)
	})
}

// An idKey is the comparable form of a known or partial ID. IDs are not case-sensitive.
type idKey struct {
	text string
	gaps int
}

func keyOf(id value.Value) (idKey, bool) {
	text, ok := value.TextOf(id)
	return idKey{text: strings.ToLower(text.Source), gaps: len(text.Gaps)}, ok
}
