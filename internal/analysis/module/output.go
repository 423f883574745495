// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package module

import (
	"maps"
	"slices"
	"strings"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// ResultOutput is the output through which a module that is written for Radius returns its
// "values", "secrets" and "resources" (pkg/recipes/types.go).
const ResultOutput = "result"

// An Output is an output of a module.
type Output struct {
	// Sensitive reports whether it is marked sensitive or @secure().
	Sensitive bool

	// Shape has the keys of the object literals that the value consists of. Its other parts are
	// deferred or meaningless. It is set only for [ResultOutput].
	Shape value.Value
}

// OutputNames returns the sorted names of the outputs.
func (m *Module) OutputNames() []string { return slices.Sorted(maps.Keys(m.Outputs)) }

// Field returns the shape of a field of the output, like [value.Lookup]. Radius decodes the output
// as JSON, which ignores the case of the name.
func (o Output) Field(name string) value.Value {
	for _, key := range value.MapOf(o.Shape).Keys() {
		if strings.EqualFold(key, name) {
			name = key
		}
	}

	return value.Lookup(o.Shape, name)
}
