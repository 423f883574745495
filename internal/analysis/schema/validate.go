// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package schema

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// A Violation is one way in which a value does not conform to its schema.
type Violation struct {
	Problem Problem

	// Path leads from the validated value to the offending one.
	Path *value.Path

	// Expected describes the valid values, for a [Mismatch]: `"S" or "M"`.
	Expected string

	// Suggestion is the property name or enum member that was probably meant, if any.
	Suggestion string

	// Misspelling is an undeclared key that resembles a [Missing] property, if any.
	Misspelling string

	// OnlyCase reports whether the value differs from an enum member in nothing but case.
	OnlyCase bool

	// Reason is the explanation of the condition's author, for [Unsatisfied].
	Reason string
}

// A Problem classifies a [Violation].
type Problem int

// The problems.
const (
	Mismatch    Problem = iota // the value has the wrong type, is not in the enum, or violates a limit
	NotNullable                // the value is null
	Missing                    // a required property is omitted
	Forbidden                  // a closed object has an undeclared property
	Undeclared                 // another object has an undeclared property, which Radius ignores
	Overwritten                // a read-only property is set, which Radius accepts
	Unsatisfied                // the value fails a custom condition of a module
)

// IsRejected reports whether Radius rejects the value because of v.
func (v Violation) IsRejected() bool { return v.Problem != Undeclared && v.Problem != Overwritten }

// Describe returns a message that starts with subject, the caller's name for the offending value.
// It contains neither the value nor the suggestion.
func (v Violation) Describe(subject string) string { return subject + " " + v.predicate() }

func (v Violation) predicate() string {
	switch v.Problem {
	case NotNullable:
		return "must not be null. Omit it instead."
	case Missing:
		if v.Misspelling != "" {
			return "is required. " + diag.Quote(v.Misspelling) + " may be a misspelling of that name."
		}
		return "is required."
	case Forbidden:
		return "is not a property of the type."
	case Undeclared:
		return "is not a property of the type, and has no effect."
	case Overwritten:
		return "is read-only: the recipe overwrites it."
	case Unsatisfied:
		return "is rejected by the module: " + v.Reason
	default:
		return "must be " + v.Expected + "."
	}
}

// Validate returns the violations of s in v. It skips unknown values. Of a deferred value it checks
// the declared kind and, for a partial string, that the known parts are not too long.
//
// It follows pkg/schema/validator.go in Radius.
func (s *Schema) Validate(v value.Value, nulls NullMode) []Violation {
	validator := &validator{nulls: nulls}
	validator.validate(s, nil, v)

	return validator.violations
}

type validator struct {
	nulls      NullMode
	violations []Violation
}

func (val *validator) report(violation Violation) { val.violations = append(val.violations, violation) }

func (val *validator) validate(s *Schema, path *value.Path, v value.Value) {
	if s == nil || value.IsUnknown(v) {
		return
	}

	if value.IsNull(v) {
		if !s.Nullable {
			val.report(Violation{Problem: NotNullable, Path: path})
		}

		return
	}

	if mismatch := s.Match(v); mismatch != nil {
		mismatch.Path = path
		val.report(*mismatch)

		return
	}

	if expected := s.Limits.unmet(v); expected != "" {
		val.report(Violation{Path: path, Expected: expected})
	}

	switch v := v.(type) {
	case value.Object:
		val.validateObject(s, path, v)
	case value.Array:
		val.validateItems(s, path, v)
	}
}

func (val *validator) validateItems(s *Schema, path *value.Path, array value.Array) {
	for i := range array.Len() {
		switch {
		case mayBeSpread(array, i):
		case i >= len(s.PrefixItems):
			val.validate(s.Items, path.Item(i), array.Index(i))
		case !array.IsOpen(): // a spread shifts the elements
			val.validate(s.PrefixItems[i], path.Item(i), array.Index(i))
		}
	}
}

func (val *validator) validateObject(s *Schema, path *value.Path, object value.Object) {
	if tag, ok := object.Get(s.spelling(s.Discriminator, object.Keys)).(value.String); ok {
		s = cmp.Or(s.Variants[string(tag)], s)
	}

	val.validateRequired(s, path, object)
	val.validateElements(s, path, object)
}

// spelling returns the candidate that s treats as the same key as name, or else name itself.
func (s *Schema) spelling(name string, candidates func() []string) string {
	if !s.ARM {
		return name
	}

	match := name

	for _, candidate := range candidates() {
		if candidate == name {
			return name
		}

		if strings.EqualFold(candidate, name) {
			match = candidate
		}
	}

	return match
}

func (val *validator) validateRequired(s *Schema, path *value.Path, object value.Object) {
	if object.IsOpen() {
		return
	}

	for _, name := range s.Required {
		element := object.Get(s.spelling(name, object.Keys))

		// Only Azure lets a nullable property be omitted. Radius needs the null.
		if s.IsRequired(name) && val.nulls.omits(element) || !s.ARM && element == nil {
			undeclared := slices.DeleteFunc(object.Keys(), func(key string) bool { return s.Properties[key] != nil })
			val.report(Violation{Problem: Missing, Path: path.Child(name), Misspelling: diag.Closest(name, undeclared)})
		}
	}
}

func (val *validator) validateElements(s *Schema, path *value.Path, object value.Object) {
	for _, key := range object.Keys() {
		name, element := s.spelling(key, s.Names), object.Get(key)
		schema, declared := s.Element(name)

		// The null value of a map is explicit in both HCL and JSON.
		isMapValue := declared && s.Properties[name] == nil
		if (!isMapValue || s.ARM) && val.nulls.omits(element) {
			continue
		}

		switch {
		case !declared && s.Closed:
			val.report(Violation{Problem: Forbidden, Path: path.Child(key), Suggestion: s.closestWritable(key)})
		case !declared:
			val.report(Violation{Problem: Undeclared, Path: path.Child(key), Suggestion: s.closestWritable(key)})
		case !isMapValue && schema.ReadOnly:
			val.report(Violation{Problem: Overwritten, Path: path.Child(key)})
			val.validate(schema, path.Child(key), element)
		default:
			val.validate(schema, path.Child(key), element)
		}
	}
}

// closestWritable returns the property that an undeclared key was probably meant to set, or "".
func (s *Schema) closestWritable(key string) string {
	isReadOnly := func(name string) bool { return s.Properties[name].ReadOnly }
	writable := slices.DeleteFunc(s.Names(), isReadOnly)

	return cmp.Or(diag.Misspelled(key, writable), diag.Closest(key, writable))
}

// Match checks the type of v and, if v is known, the enum. It checks neither limits nor elements.
// It returns a [Mismatch], or nil.
func (s *Schema) Match(v value.Value) *Violation {
	number, isNumber := v.(value.Number)

	switch {
	case s.Kind != value.KindAny && v.Kind() != value.KindAny && s.Kind != v.Kind():
		return &Violation{Expected: s.describeType() + ", not " + diag.KindName(v.Kind())}

	case s.Integer && isNumber && !number.IsInt():
		return &Violation{Expected: s.describeType()}

	case len(s.Enum) > 0 && value.IsWhollyKnown(v) && !s.Enum.Has(v):
		expected, suggestion := s.DescribeValues(v)
		onlyCase := slices.ContainsFunc(s.Enum, func(member value.Value) bool {
			return member.Kind() == v.Kind() && strings.EqualFold(value.Format(member), value.Format(v))
		})

		return &Violation{Expected: expected, Suggestion: suggestion, OnlyCase: onlyCase}

	default:
		return nil
	}
}

func (s *Schema) describeType() string {
	switch {
	case s.Integer:
		return "an integer"
	case s.Kind == value.KindBool:
		return "true or false"
	default:
		return diag.KindName(s.Kind)
	}
}

// A message lists an enum in full up to maxListed members. Of a longer one, such as the sizes of a
// virtual machine, it lists only the nearest.
const (
	maxListed     = 12
	nearestListed = 3
)

// DescribeValues returns a phrase for the values that s allows, and the enum member that invalid
// was probably meant to be, if any.
func (s *Schema) DescribeValues(invalid value.Value) (phrase, suggestion string) {
	if len(s.Enum) == 0 {
		return s.describeType(), ""
	}

	var plain, literals []string

	for _, member := range s.Enum {
		literal := value.Display(member)
		plain = append(plain, literal)

		if member.Kind() == value.KindString {
			literal = diag.Quote(literal)
		}

		literals = append(literals, literal)
	}

	given := value.Format(invalid)

	if len(literals) > maxListed {
		others := fmt.Sprintf("one of %d others", len(literals)-nearestListed)
		literals = append(diag.Nearest(nearestListed, diag.Quote(given), literals), others)
	}

	return diag.List(literals, "or"), diag.Closest(given, plain)
}
