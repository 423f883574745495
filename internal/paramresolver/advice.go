// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package paramresolver

import (
	"fmt"
	"slices"
	"strings"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/recipecontext"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// This file builds the warnings of a [Resolver], and its advice about a null result. Nothing in it
// affects a result.

// suspectPaths are the paths that an evaluation has read, and that may deserve a warning.
type suspectPaths struct {
	unset        []*Path
	falseStrings []*Path // whose value is the string "false"
}

// record adds a path if its value makes it a suspect.
func (s *suspectPaths) record(path *Path, v value.Value) {
	// The fields of an application that is not set are empty rather than null.
	mayLackApplication := v == value.String("") && recipecontext.SectionOf(path.Text) == recipecontext.Application

	switch {
	case value.IsNull(v) || mayLackApplication:
		s.unset = append(s.unset, path)
	case v == value.String("false"):
		s.falseStrings = append(s.falseStrings, path)
	}
}

// warnings returns the warnings about the suspects of an evaluation of e.
func (s *suspectPaths) warnings(e Expression, hints *advisor) diag.Diagnostics {
	return append(hints.misspellingWarnings(s.unset), stringConditionWarnings(e, s.falseStrings)...)
}

// misspellingWarnings warns once about each unset path that looks misspelled. Such a path silently
// changes the result of a condition.
func (a *advisor) misspellingWarnings(unset []*Path) diag.Diagnostics {
	var diags diag.Diagnostics

	for _, path := range distinct(unset) {
		if f, ok := a.hintForOptional(path); ok {
			warning := f.diagnostic(path, path.Text+" is not set.")
			warning.Severity = diag.Warning
			diags = append(diags, warning)
		}
	}

	return diags
}

// stringConditionWarnings warns about those of the paths that e uses as a condition.
func stringConditionWarnings(e Expression, falseStrings []*Path) diag.Diagnostics {
	var diags diag.Diagnostics

	for _, path := range falseStrings {
		if slices.Contains(conditions(e.Root), Node(path)) {
			diags = append(diags, e.Warnf(path.Span(), "%s is a string, and every non-empty string is true. "+
				"A variable of type map(any) can turn a bool into a string. "+
				"Pass a bool, or write == true to test the value, or != null to test whether it is set.", path.Text))
		}
	}

	return diags
}

// nullResultError returns the error for a selected branch that is null.
func (a *advisor) nullResultError(branch Node) *diag.Diagnostic {
	path, ok := branch.(*Path)
	if !ok {
		return errorAt(branch.Span(), `A parameter cannot be null. Use another value here, such as "".`)
	}

	f, ok := a.hintForRequired(path)
	if !ok {
		f.advice = fmt.Sprintf("Set the value, or write %s == null ? DEFAULT : %[1]s "+
			"with your value in place of DEFAULT.",
			path.Text)

		if path.Connection != "" && path.Property != "" && a.findDeadEnd(path) == nil {
			f.advice += " If the property is sensitive, it is always null, because Radius erases it."
		}
	}

	return f.diagnostic(path, path.Text+" is not set, and a parameter cannot be null.")
}

// IsMangledInString reports whether the string form of a known value is one that modules cannot
// read: that of a collection, or of a number with an exponent.
func IsMangledInString(v value.Value) bool {
	if v.Kind() == value.KindNumber {
		return strings.Contains(value.Format(v), "e")
	}

	return v.Kind().IsCollection()
}

var mangledExamples = map[value.Kind]string{
	value.KindObject: "map[key:value]",
	value.KindArray:  "[a b]",
	value.KindNumber: "1e+06",
}

// MangledWarning returns the warning for a node of e whose result has the given kind and satisfies
// [IsMangledInString].
func MangledWarning(e Expression, n Node, kind value.Kind) *diag.Diagnostic {
	advice := "Pass the expression as a separate parameter."
	if kind == value.KindNumber {
		advice = "To keep its digits, make the value a string instead of a number."
	}

	return e.Warnf(n.Span(), "Inside a string, Radius formats %s like %s. %s",
		diag.KindName(kind), mangledExamples[kind], advice)
}
