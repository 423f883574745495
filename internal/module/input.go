// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package module

import (
	"slices"
	"strings"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/resourcetype"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// An Input is a parameter of a Bicep module or a variable of a Terraform module.
type Input struct {
	// Required reports whether a recipe parameter must set the input.
	Required bool

	language Language
	schema   resourcetype.Schema
}

// Validate checks the outermost type of v and, ignoring case, the allowed values. Of an unknown or
// deferred value it checks only the kind. It accepts null, which Radius does not pass to a module.
// It returns nil if it finds no violation.
func (in *Input) Validate(v value.Value) *resourcetype.Violation {
	if value.IsNull(v) || v.Kind() == value.KindAny {
		return nil
	}

	if in.language == Terraform && isConvertible(v, in.schema.Kind) {
		return nil
	}

	for _, allowed := range in.schema.Enum {
		if strings.EqualFold(value.Format(allowed), value.Format(v)) {
			return nil
		}
	}

	return in.schema.Match(v)
}

// isConvertible reports whether Terraform may be able to convert v to another primitive kind.
func isConvertible(v value.Value, to value.Kind) bool {
	if v.Kind() != value.KindString {
		return to == value.KindString && !v.Kind().IsCollection()
	}

	text, known := v.(value.String)

	switch to {
	case value.KindNumber:
		_, isNumber := value.ParseNumber(string(text))
		return !known || isNumber
	case value.KindBool:
		return !known || slices.Contains([]value.String{"true", "false", "1", "0"}, text)
	default:
		return false
	}
}
