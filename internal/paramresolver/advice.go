// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package paramresolver

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// This file builds the warnings of a [Resolver], and its advice about a null result. Nothing in it
// affects a result.

// observations are what an evaluation notices about the values that it reads.
type observations struct {
	unset    []*Path
	warnings diag.Diagnostics // about the values that are set
}

// record examines the value that an evaluation of e has read at a path.
func (o *observations) record(e Expression, path *Path, v value.Value) {
	mayLackApplication := v == value.String("") && path.isOfApplication()

	switch {
	case value.IsNull(v) || mayLackApplication:
		o.unset = append(o.unset, path)

	case isMeantAsFalse(e.Root, path, v):
		o.warnings = append(o.warnings, e.Warnf(path.Span(), "%s is a string, and every non-empty string is true. "+
			"CSV has only strings, and a variable of type map(any) can turn a bool into one. "+
			"Pass a bool, or compare the path with a string. To test whether it is set, write != null.", path.Text))

	case lacksQuotes(e.Root, path, v):
		o.warnings = append(o.warnings, e.Warnf(path.Span(), "%s is %s in this context, "+
			"and does not equal the string. Put the value in quotes, or compare the path with %[2]s.",
			path.Text, diag.KindName(v.Kind())))
	}
}

// isMeantAsFalse reports whether path is a condition, and its value v a string that stands for false.
func isMeantAsFalse(root Node, path *Path, v value.Value) bool {
	text, _ := v.(value.String)

	spells := func(word string) bool { return strings.EqualFold(word, string(text)) }
	if !slices.ContainsFunc([]string{"false", "no", "off", "0"}, spells) {
		return false
	}

	// In x ? x : DEFAULT, any of them but "false" may be a value in its own right.
	isPassedOn := slices.ContainsFunc(All[*Ternary](root), func(t *Ternary) bool {
		then, ok := t.Then.(*Path)
		return ok && t.Condition == path && then.Text == path.Text
	})

	return slices.Contains(conditions(root), Node(path)) && (text == "false" || !isPassedOn)
}

// lacksQuotes reports whether path is compared with a string that differs from its value v only
// because v was written without quotes, as in the YAML "version: 8.0" for version == "8.0".
func lacksQuotes(root Node, path *Path, v value.Value) bool {
	if v.Kind() != value.KindNumber && v.Kind() != value.KindBool {
		return false
	}

	isMissed := func(literal Node) bool {
		text, ok := LiteralValue(literal).(value.String)
		return ok && value.Equal(decodeYAML(string(text)), v) && !LooseEqual(text, v)
	}

	return slices.ContainsFunc(All[*Comparison](root), func(c *Comparison) bool {
		return c.Left == path && isMissed(c.Right) || c.Right == path && isMissed(c.Left)
	})
}

// decodeYAML returns the bool or decimal number that Terraform's yamldecode makes of text, or null.
func decodeYAML(text string) value.Value {
	switch text {
	case "y", "Y", "yes", "Yes", "YES", "on", "On", "ON", "true", "True", "TRUE":
		return value.Bool(true)
	case "n", "N", "no", "No", "NO", "off", "Off", "OFF", "false", "False", "FALSE":
		return value.Bool(false)
	}

	if number, ok := value.ParseNumber(text); ok {
		return number
	}

	return value.Null{}
}

// unsetPathWarnings warns once about each unset path that seems meant for a value of the context.
// Such a path silently changes the result of a condition.
func (a *advisor) unsetPathWarnings(unset []*Path) diag.Diagnostics {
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

// nullResultError returns the error for a selected branch that is null.
func (a *advisor) nullResultError(branch Node) *diag.Diagnostic {
	path, ok := branch.(*Path)
	if !ok {
		return errorAt(branch.Span(), "A parameter cannot be null. Use a value that the module accepts.")
	}

	f, ok := a.hintForRequired(path)
	if !ok {
		f.advice = fmt.Sprintf("Set the value, or write %s == null ? DEFAULT : %[1]s "+
			"with your value in place of DEFAULT. Never give a secret a usable default.", path.Text)

		if path.Connection != "" && path.Property != "" && a.findDeadEnd(path) == nil {
			f.advice += " If the property is sensitive, it is always null, because Radius erases it."
		}
	}

	// A similar name may well be another property, as minReplicas is for maxReplicas.
	f.advice = cmp.Or(f.advice, "Set the value, or correct the path.")

	return f.diagnostic(path, path.Text+" is not set, and a parameter cannot be null.")
}

// IsMangledInString reports whether the string form of a value is certainly one that modules cannot
// read: that of a collection, even an unknown one, or of a known number with an exponent.
func IsMangledInString(v value.Value) bool {
	if v.Kind() == value.KindNumber && value.IsKnown(v) {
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
