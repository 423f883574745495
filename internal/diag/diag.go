// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

// Package diag defines source positions and diagnostics, and provides the spelling suggestions and
// phrases that their messages share.
package diag

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// Severity is the severity of a diagnostic.
type Severity int

// The severities.
const (
	Error   Severity = iota // the input fails
	Warning                 // the input is suspicious, but may be intended
)

// String returns "error" or "warning".
func (s Severity) String() string {
	if s == Warning {
		return "warning"
	}

	return "error"
}

// A Diagnostic describes a problem in the user's input. Only Message is required.
type Diagnostic struct {
	// Rule is the ID of the lint rule that reported the problem. Only package lint sets it.
	Rule     string
	Severity Severity

	// Cause classifies the problem for callers, who test it with [errors.Is] or [errors.As]. Each
	// package documents the causes that it uses.
	Cause error

	// Range is the position of the problem in a file. If the problem is in the value of a property,
	// Key is the position of that property. The two are far apart when the value comes from a
	// variable.
	Range, Key Range

	// ResourceType is the resource type that the problem concerns.
	ResourceType string

	// Path is the parameter or argument that the problem concerns.
	Path *value.Path

	// Environments and ParameterFiles name those with which the problem occurs, if it does not occur
	// with all.
	Environments, ParameterFiles []string

	// Excerpt is the source code to show with the message.
	Excerpt Excerpt

	// Sensitive reports whether the line at Range may contain a secret, and so must not be shown.
	Sensitive bool

	// Message states the problem and the fix, in full sentences. It never contains a value from a
	// recipe context. It is output only: no code may test or rewrite it.
	Message string

	// Redacted is Message with [Mask] in place of each [Verbatim] argument, or "" if it has none.
	Redacted string

	// Advice is a further sentence about the fix. A caller sets it when it knows a remedy that the
	// author of the message cannot, such as the name of an argument.
	Advice string

	// Suggestion is the name that the user probably meant, and SuggestionRange is where that name
	// is declared.
	Suggestion      string
	SuggestionRange Range
}

// Errorf returns an error diagnostic with the given cause and range, either of which may be zero.
func Errorf(cause error, rng Range, format string, args ...any) *Diagnostic {
	return &Diagnostic{
		Cause:    cause,
		Range:    rng,
		Message:  fmt.Sprintf(format, args...),
		Redacted: redactf(format, args),
	}
}

// Newf returns an error diagnostic that has only a message.
func Newf(format string, args ...any) *Diagnostic { return Errorf(nil, Range{}, format, args...) }

// Suggest sets the suggestion to the candidate that is [Closest] to name, if there is one, and
// returns d.
func (d *Diagnostic) Suggest(name string, candidates []string) *Diagnostic {
	d.Suggestion = Closest(name, candidates)
	return d
}

// OrAdvise sets the advice unless d has a suggestion, and returns d.
func (d *Diagnostic) OrAdvise(advice string) *Diagnostic {
	if d.Suggestion == "" {
		d.Advice = advice
	}

	return d
}

// Clone returns a copy of d for the caller to modify.
func (d *Diagnostic) Clone() *Diagnostic { return new(*d) }

// Unwrap returns the cause.
func (d *Diagnostic) Unwrap() error { return d.Cause }

// Error formats d on one line, omitting the parts that it does not have:
//
//	pack.bicep:9:47: Acme.Data/caches, sku: The type has no property "sise". Did you mean "size"? [no-such-property]
func (d *Diagnostic) Error() string {
	line := join(": ", d.Location(), d.Text())
	if d.Rule != "" {
		line += " [" + d.Rule + "]"
	}

	return line
}

// Location formats the position, resource type and path of d, as at the start of
// [Diagnostic.Error]. It returns "" if d has none of them.
func (d *Diagnostic) Location() string {
	return join(": ", d.Range.String(), join(", ", d.ResourceType, d.Path.String()))
}

// Text returns the message, followed by any advice and suggestion.
func (d *Diagnostic) Text() string {
	text := join(" ", d.Message, d.Advice)

	if len(d.Environments) > 0 {
		text += " This applies only in " + QuotedList(d.Environments, "and") + "."
	}

	if len(d.ParameterFiles) > 0 {
		text += " This applies only with " + QuotedList(d.ParameterFiles, "and") + "."
	}

	switch {
	case d.Suggestion == "":
		return text
	case d.SuggestionRange.IsValid():
		return fmt.Sprintf("%s Did you mean %s, as in %s?", text, Quote(d.Suggestion), d.SuggestionRange)
	default:
		return fmt.Sprintf("%s Did you mean %s?", text, Quote(d.Suggestion))
	}
}

// join joins the parts that are not empty.
func join(separator string, parts ...string) string {
	return strings.Join(slices.DeleteFunc(parts, func(part string) bool { return part == "" }), separator)
}

// Diagnostics is a list of diagnostics.
type Diagnostics []*Diagnostic

// HasErrors reports whether any diagnostic is an error.
func (ds Diagnostics) HasErrors() bool {
	return slices.ContainsFunc(ds, func(d *Diagnostic) bool { return d.Severity == Error })
}

// Errors returns the diagnostics that are errors, in a new list.
func (ds Diagnostics) Errors() Diagnostics {
	return slices.DeleteFunc(slices.Clone(ds), func(d *Diagnostic) bool { return d.Severity != Error })
}

// SortedUnique returns the diagnostics ordered by position and resource type, without those that
// would print the same line as an earlier one.
func (ds Diagnostics) SortedUnique() Diagnostics {
	var sorted Diagnostics

	printed := map[string]bool{}
	for _, d := range ds {
		if line := d.Error(); !printed[line] {
			printed[line] = true
			sorted = append(sorted, d)
		}
	}

	slices.SortStableFunc(sorted, func(a, b *Diagnostic) int {
		return cmp.Or(a.Range.Compare(b.Range), cmp.Compare(a.ResourceType, b.ResourceType))
	})

	return sorted
}
