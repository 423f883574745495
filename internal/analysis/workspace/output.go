// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package workspace

import (
	"slices"
	"strings"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/module"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// This file says what becomes of the outputs of a recipe's module. It follows prepareRecipeResponse
// in the drivers of Radius, and pkg/recipes/util/outputs.go:
//
//   - If the recipe maps outputs, Radius takes only those.
//   - Otherwise, if the module has an output "result", Radius takes its values and secrets.
//   - Otherwise, Radius takes every output under its own name.
//
// Apart from "result", a sensitive output becomes a secret, and never a property.

// An Effect is what the outputs of a recipe do to one property.
type Effect int

// The effects.
const (
	Undetermined Effect = iota // it depends on a module that was not passed
	Sets                       // an output sets the property, or may
	Leaves                     // no output sets it
	Diverts                    // its output is sensitive, and becomes a secret instead
)

// MapsOutputs reports whether the recipe selects the outputs to take, or may.
func (r *Recipe) MapsOutputs() bool {
	outputs := r.mapping()
	hasOnlyEmptySecrets := value.Equal(value.Map{"secrets": value.Map{}}, outputs) && value.IsWhollyKnown(outputs)

	return !value.IsBlank(outputs) && !hasOnlyEmptySecrets
}

// mapping is like [Recipe.Outputs], but is deferred if a deployment may replace what is written.
func (r *Recipe) mapping() value.Value { return value.Lookup(r.Definition.Value, "outputs") }

// EffectOn returns the effect of the recipe on a top-level property.
func (r *Recipe) EffectOn(property string) Effect {
	// Radius builds the image itself (pkg/recipes/driver/bicep/containerimages.go).
	if strings.EqualFold(r.Type, "Radius.Compute/containerImages") && property == "imageReference" {
		return Sets
	}

	if r.MapsOutputs() {
		return r.effectOf(value.Lookup(r.mapping(), property))
	}

	if r.Module == nil {
		return Undetermined
	}

	if result, ok := r.Module.Outputs[module.ResultOutput]; ok {
		if value.IsNull(value.Lookup(result.Field("values"), property)) {
			return Leaves
		}

		return Sets
	}

	if _, ok := r.Module.Outputs[property]; !ok {
		return Leaves
	}

	return r.effectOf(value.String(property))
}

// effectOf returns the effect of an output, given its name, which may be null or deferred.
func (r *Recipe) effectOf(output value.Value) Effect {
	switch name, _ := output.(value.String); {
	case value.IsNull(output):
		return Leaves
	case r.Module != nil && r.Module.Outputs[string(name)].Sensitive:
		return Diverts
	default:
		return Sets
	}
}

// MayReturnSecrets reports whether Radius may get a secret from the recipe.
func (r *Recipe) MayReturnSecrets() bool {
	if r.Module == nil || !value.IsWhollyKnown(r.mapping()) {
		return true
	}

	isDiverted := func(property string) bool { return r.EffectOn(property) == Diverts }

	switch result, hasResult := r.Module.Outputs[module.ResultOutput]; {
	case r.MapsOutputs():
		return !value.IsBlank(r.Outputs().Get("secrets").Value) || slices.ContainsFunc(r.Outputs().Keys(), isDiverted)
	case hasResult:
		return !value.IsBlank(result.Field("secrets"))
	default:
		return slices.ContainsFunc(r.Module.OutputNames(), isDiverted)
	}
}
