// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package yaml

import (
	"errors"
	"regexp"
	"slices"
	"strings"

	"github.com/goccy/go-yaml"
	"github.com/goccy/go-yaml/token"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
)

// unquotedColon matches a key whose unquoted value contains what looks like another key.
var unquotedColon = regexp.MustCompile(`^[\s-]*[\w"'.-]+:\s+[^\s"'\[{&!*].*:(?:\s|$)`)

// syntaxError converts an error of the library. It names the cause if that is a usual one, because
// the library describes only the state of its parser.
func (d *decoder) syntaxError(err error) *diag.Diagnostic {
	invalid, ok := errors.AsType[yaml.Error](err)
	if !ok || invalid.GetToken() == nil {
		return diag.Errorf(source.ErrSyntax, d.file.Point(1, 1), "This is not valid YAML: %s.", err)
	}

	t := invalid.GetToken()
	rng := d.rangeOf(t)
	line := d.file.Excerpt(rng)
	code, _, _ := strings.Cut(line.Text, " #")
	above := StructuralLines(d.file.Text[:line.Offset])

	isTab := t.Type == token.InvalidType && strings.HasSuffix(t.Origin, "\t")
	swallowsKey := t.Type == token.StringType && rng.End.Line > rng.Start.Line && t.NextType() == token.MappingValueType

	switch {
	case isTab || strings.Contains(code[:Indentation(code)], "\t"):
		return diag.Errorf(source.ErrSyntax, rng, "YAML does not allow tabs for indentation. Use spaces.")

	case unquotedColon.MatchString(code):
		return diag.Errorf(source.ErrSyntax, rng,
			"This value contains a colon, which YAML reads as the end of a key. Put the value in quotes.")

	case swallowsKey && t.PreviousType() == token.MappingValueType && strings.Contains(code, ": "):
		return diag.Errorf(source.ErrSyntax, rng, "Line %d is indented further than this key, so YAML reads it as "+
			"part of this value. Align the two keys, or quote the value.", rng.End.Line)

	case len(above) > 0 && isBelowValue(code, above[len(above)-1]):
		return diag.Errorf(source.ErrSyntax, rng,
			"This line is indented further than the key above it, which already has a value. Align the two keys.")

	case isMisaligned(code, above):
		return diag.Errorf(source.ErrSyntax, rng,
			"The indentation of this line matches no key above it. Align it with the other keys of its object.")

	default:
		return diag.Errorf(source.ErrSyntax, rng, "This is not valid YAML: %s.", invalid.GetMessage())
	}
}

// closedValue matches a key whose value ends on the same line, with a quote or a bracket.
var closedValue = regexp.MustCompile(`^\s*[\w"'.-]+:\s.*["'\]}]$`)

// isBelowValue reports whether a line is nested in a key that cannot have anything below it.
func isBelowValue(line, above string) bool {
	return Indentation(line) > Indentation(above) && closedValue.MatchString(above)
}

// isMisaligned reports whether a line ends a block without returning to the level of an outer one.
func isMisaligned(line string, linesAbove []string) bool {
	endsBlock := false

	for _, above := range slices.Backward(linesAbove) {
		if Indentation(above) <= Indentation(line) {
			return endsBlock && Indentation(above) < Indentation(line) && strings.HasSuffix(above, ":")
		}

		endsBlock = true
	}

	return false
}
