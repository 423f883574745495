// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package module

import (
	"slices"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/schema"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// An Input is a parameter of a Bicep module or a variable of a Terraform module.
type Input struct {
	// Required reports whether a recipe parameter must set the input.
	Required bool

	// Sensitive reports whether the input or a part of it is marked sensitive or @secure().
	Sensitive bool

	// Exactly one of these is set, depending on the language.
	schema   *schema.Schema
	variable *variable
}

// Validate returns the reasons for which the module rejects v, whatever its deferred parts turn out
// to be. It accepts null, which Radius does not pass to a module. For that reason, the "nullable"
// argument of a Terraform variable makes no difference.
func (in *Input) Validate(v value.Value) []schema.Violation {
	switch {
	case value.IsNull(v):
		return nil
	case in.variable != nil:
		return in.variable.validate(v)
	default:
		isAccepted := func(violation schema.Violation) bool { return !violation.IsRejected() }
		return slices.DeleteFunc(in.schema.Validate(v, schema.NullIsAbsent), isAccepted)
	}
}

// KnowsTypeOf reports whether the files of the module define the type of every part of v. If they
// do not, [Input.Validate] accepts those parts unseen.
func (in *Input) KnowsTypeOf(v value.Value) bool {
	return knowsTypeOf(in.schema, source.Node{Value: v})
}

func knowsTypeOf(s *schema.Schema, n source.Node) bool {
	if s == nil {
		return true
	}

	for key, element := range n.Fields() {
		if declared, _ := s.Element(key); !knowsTypeOf(declared, element) {
			return false
		}
	}

	isUndefined := func(item source.Node) bool { return !knowsTypeOf(s.Items, item) }

	return !s.Undefined && !slices.ContainsFunc(n.Items(), isUndefined)
}
