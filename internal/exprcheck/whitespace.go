// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package exprcheck

import (
	"errors"
	"regexp"
	"slices"
	"strings"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/paramresolver"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// ErrLineBreak is the cause of a [SurroundingWhitespace] warning about a line break. How to remove
// one depends on the language that the string is written in.
var ErrLineBreak = errors.New("line break around an expression")

// SurroundingWhitespace reports whitespace that stays at the start or end of a single-line result.
func SurroundingWhitespace(t paramresolver.Template) diag.Diagnostics {
	single := t.IsSingleExpression()
	if !single && isDocument(t) {
		return nil
	}

	var diags diag.Diagnostics

	for _, e := range quotable(t) {
		if single {
			branches := paramresolver.Branches(e.Root)
			if i := slices.IndexFunc(branches, isPaddedString); i >= 0 {
				warning := e.Warnf(branches[i].Span(), "The result begins or ends with a space. Remove the space.")
				return diag.Diagnostics{warning}
			}

			// A property or a typed result replaces the whitespace too.
			if paramresolver.IsProperty(e.Root) || !slices.ContainsFunc(branches, mayBeString) {
				return nil
			}
		}

		before, after := t.Text[:e.Offset], t.Text[e.Span().End:]
		braces := value.SpanOf("{{")

		if isWhitespace(before) {
			diags = append(diags, whitespaceWarning(e, braces, before, "before"))
		} else if isWhitespace(after) {
			diags = append(diags, whitespaceWarning(e, braces.Shift(len(e.Source)-len("}}")), after, "after"))
		}
	}

	return diags
}

// assignment matches the start of a line that sets an environment variable.
var assignment = regexp.MustCompile(`^[A-Z_][A-Z_\d]*=`)

// isDocument reports whether t is a script or a configuration file rather than a name: it has
// several lines, or one terminated line with several words or an assignment.
func isDocument(t paramresolver.Template) bool {
	text := strings.TrimSpace(t.Text)
	if strings.Contains(text, "\n") {
		return true
	}

	if !strings.HasSuffix(t.Text, "\n") {
		return false
	}

	spaces := strings.Count(text, " ")
	for _, e := range t.Expressions {
		spaces -= strings.Count(e.Source, " ")
	}

	return spaces > 0 || assignment.MatchString(text)
}

func whitespaceWarning(e paramresolver.Expression, span value.Span, whitespace, side string) *diag.Diagnostic {
	if !strings.Contains(whitespace, "\n") {
		return e.Warnf(span, "The result keeps the space %s this expression. Remove the space.", side)
	}

	d := e.Warnf(span, "The result keeps the line break %s this expression. Remove the line break.", side)
	d.Cause = ErrLineBreak

	return d
}

func mayBeString(n paramresolver.Node) bool {
	_, isPath := n.(*paramresolver.Path)
	_, isString := paramresolver.LiteralValue(n).(value.String)

	return isPath || isString
}

func isWhitespace(s string) bool { return s != "" && strings.TrimSpace(s) == "" }
