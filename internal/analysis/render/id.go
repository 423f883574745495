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

// groupPrefix is in lower case, however a request spells it (pkg/middleware/normalizepath.go).
const groupPrefix value.String = "/planes/radius/local/resourcegroups/"

// groupScope returns the start of the IDs in a resource group, whose name may be "" if it is not
// known.
func groupScope(name string) value.Value {
	group := segment(value.String(name), "resourceGroup", errNoResourceGroup)
	return value.Concat(groupPrefix, group)
}

// segment returns v as a segment of an ID. Unless v is a string that is not empty, the
// result is a gap that is shown with the given label. The gap has the reason of v, or else the
// given one.
func segment(v value.Value, label string, reason error) value.Value {
	s, _ := v.(value.String)
	if s != "" {
		return v
	}

	if deferred, ok := v.(*value.Deferred); ok {
		reason = deferred.Reason
	}

	reason = value.JoinReasons(errIncompleteID, reason)
	shown := "${" + label + "}"
	gap := value.Gap{Span: value.SpanOf(shown), Segment: true, Reason: reason}

	return value.Text{Source: shown, Gaps: []value.Gap{gap}, Reason: reason}.Value()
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

	text.Source = strings.Replace(text.Source, "/resourceGroups/", "/resourcegroups/", 1)
	scope, _, _ := strings.Cut(text.Masked(), "/providers/")

	return text.Slice(value.SpanOf(scope)).Value()
}

// nameIn returns the last segment of a known or partial ID, and nil for any other value.
func nameIn(id value.Value) value.Value {
	text, ok := value.TextOf(id)
	if !ok {
		return nil
	}

	start := strings.LastIndexByte(text.Masked(), '/') + 1

	return text.Slice(value.Span{Start: start, End: len(text.Source)}).Value()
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
