// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package module

import (
	"maps"
	"slices"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/ext/typeexpr"
	"github.com/zclconf/go-cty/cty"
	"github.com/zclconf/go-cty/cty/convert"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/schema"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// A variable is an input variable of a Terraform module.
type variable struct {
	name        string
	constraint  cty.Type
	defaults    *typeexpr.Defaults // nil if no optional attribute has a default
	validations []validation
	locals      hcl.Attributes // those of the module, which validations may read
}

// validate takes the steps that Terraform takes: it applies the defaults, converts the value, and
// evaluates the validation blocks.
func (v *variable) validate(given value.Value) []schema.Violation {
	given = EvaluateTemplates(given)

	if violations := checkType(v.constraint, nil, given); len(violations) > 0 {
		return violations
	}

	return v.checkArgument(toCty(given))
}

func (v *variable) checkArgument(argument cty.Value) []schema.Violation {
	// Package cty panics on some collections of mixed types. Nothing is certain about those.
	defer func() { _ = recover() }()

	if v.defaults != nil {
		argument = v.defaults.Apply(argument)
	}

	converted, err := convert.Convert(argument, v.constraint)

	switch {
	case err == nil:
		return v.checkConditions(converted)
	case argument.IsWhollyKnown():
		return []schema.Violation{{Reason: err.Error() + ".", Problem: schema.Unsatisfied}}
	default:
		return nil
	}
}

// checkType returns the parts of v that cannot be converted. Unlike a conversion of the whole
// value, it finds their paths, and knows the kinds of deferred collections.
func checkType(constraint cty.Type, at *value.Path, v value.Value) []schema.Violation {
	if value.IsNull(v) {
		return nil
	}

	if !v.Kind().IsCollection() {
		if _, err := convert.Convert(toCty(v), constraint); err == nil {
			return nil
		}
	}

	violations := outerSchema(constraint).Validate(v, schema.NullIsValue)
	for i := range violations {
		violations[i].Path = at.Join(violations[i].Path)
	}

	if len(violations) > 0 {
		return violations
	}

	switch v := v.(type) {
	case value.Object:
		for _, key := range v.Keys() {
			child := at.Child(key)
			violations = append(violations, checkType(elementType(constraint, child.Step), child, v.Get(key))...)
		}

	case value.Array:
		if v.IsOpen() {
			return nil
		}

		for i := range v.Len() {
			item := at.Item(i)
			violations = append(violations, checkType(elementType(constraint, item.Step), item, v.Index(i))...)
		}
	}

	return violations
}

// primitiveTypes maps the kinds that are not collections to their types.
var primitiveTypes = map[value.Kind]cty.Type{
	value.KindString: cty.String,
	value.KindNumber: cty.Number,
	value.KindBool:   cty.Bool,
}

// outerSchema returns what a constraint requires apart from the types of elements.
func outerSchema(constraint cty.Type) *schema.Schema {
	s := &schema.Schema{}

	switch {
	case constraint.IsMapType():
		s.Kind = value.KindObject
	case constraint.IsListType() || constraint.IsSetType():
		s.Kind = value.KindArray

	case constraint.IsObjectType():
		names := slices.Sorted(maps.Keys(constraint.AttributeTypes()))
		s.Kind, s.Required = value.KindObject, slices.DeleteFunc(names, constraint.AttributeOptional)

	case constraint.IsTupleType():
		length := value.Int(int64(constraint.Length()))
		s.Kind, s.Limits.Items = value.KindArray, schema.Interval{Min: length, Max: length}

	default:
		for kind, primitive := range primitiveTypes {
			if constraint.Equals(primitive) {
				s.Kind = kind
			}
		}
	}

	return s
}

// elementType returns the constraint on an element of a value that has the [outerSchema].
func elementType(constraint cty.Type, step value.Step) cty.Type {
	switch {
	case constraint.IsCollectionType():
		return constraint.ElementType()
	case constraint.IsTupleType():
		return constraint.TupleElementType(step.Index)
	case constraint.IsObjectType() && constraint.HasAttribute(step.Key):
		return constraint.AttributeType(step.Key)
	default:
		return cty.DynamicPseudoType
	}
}

// toCty returns v as Terraform reads it from JSON. Whatever only a deployment knows is unknown.
func toCty(v value.Value) cty.Value {
	if value.IsNull(v) {
		return cty.NullVal(cty.DynamicPseudoType)
	}

	if value.IsOpen(v) {
		return cty.DynamicVal
	}

	switch v := v.(type) {
	case value.Bool:
		return cty.BoolVal(bool(v))
	case value.Number:
		return cty.NumberVal(v.Float())
	case value.String:
		return cty.StringVal(string(v))

	case value.Object:
		attributes := map[string]cty.Value{}
		for _, key := range v.Keys() {
			if templateOpening.MatchString(key) {
				return cty.DynamicVal
			}

			attributes[key] = toCty(v.Get(key))
		}

		return cty.ObjectVal(attributes)

	case value.Array:
		items := make([]cty.Value, v.Len())
		for i := range items {
			items[i] = toCty(v.Index(i))
		}

		return cty.TupleVal(items)

	default:
		return toUnknown(v)
	}
}

// toUnknown returns an unknown value that has the type of v and, for a partial string, its prefix.
func toUnknown(v value.Value) cty.Value {
	if text, ok := value.TextOf(v); ok {
		prefix := text.Source[:text.Gaps[0].Start]
		return cty.UnknownVal(cty.String).Refine().NotNull().StringPrefix(prefix).NewValue()
	}

	if primitive, ok := primitiveTypes[v.Kind()]; ok {
		return cty.UnknownVal(primitive)
	}

	return cty.DynamicVal
}
