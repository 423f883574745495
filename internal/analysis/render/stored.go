// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package render

import (
	"cmp"
	"errors"
	"fmt"
	"maps"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/bicep/eval"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/module"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/resourcetype"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/schema"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/workspace"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// This file models what Radius stores of a resource after its deployment, which is all that
// applications and connections can read. It follows
// pkg/dynamicrp/backend/processor/dynamicresource.go:
//
//   - Radius keeps the written properties and their defaults, but erases the sensitive ones.
//   - The outputs of the recipe then overwrite declared properties. See [workspace.Effect].
//   - Secrets move to a resource of their own, and only its name stays, as secrets.name.
//
// A value that is certainly not stored is deferred with an [*eval.AbsentError]. Reading it is an
// error in Bicep, and yields null in an expression.

// reference returns the value of the resource's symbol.
func (r *resource) reference() value.Value {
	placeholder := r.Placeholder()
	if r.id == nil {
		return placeholder
	}

	stored := r.storedProperties()

	// Radius also exposes each property at the top level, unless the resource has that key itself.
	reference := value.MapOf(stored)
	for _, key := range []string{"location", "systemData", "tags"} {
		reference[key] = r.deferredAt(key, placeholder.Reason)
	}

	// The elements have no positions, so that a diagnostic about one is reported where it is used.
	maps.Copy(reference, value.MapOf(r.Body().Value))
	reference["id"] = r.id
	reference["type"] = value.String(r.typeName())
	reference["apiVersion"] = value.String(r.Resource.Type.Version)
	reference["properties"] = stored

	if hasAllKeys(stored) {
		return reference
	}

	return source.OpenObject(placeholder).With(reference)
}

// hasAllKeys reports whether stored properties have every key that they can have.
func hasAllKeys(stored value.Value) bool {
	return errors.Is(value.OpenReason(stored), eval.ErrOptionalKeys)
}

// connectedProperties returns the properties as the recipes of other resources see them.
func (r *resource) connectedProperties() value.Value {
	stored := r.storedProperties()
	if hasAllKeys(stored) {
		stored = value.MapOf(stored)
	}

	// Only the API adds the state.
	stored = with(stored, value.Map{"provisioningState": value.Null{}})

	return value.Transform(stored, func(_ *value.Path, leaf value.Value) value.Value {
		if eval.IsAbsent(leaf) {
			return value.Null{}
		}

		return nil
	})
}

// storedProperties returns the properties as Bicep reads them once the resource is deployed.
func (r *resource) storedProperties() value.Value {
	if r.stored != nil {
		return r.stored
	}

	switch properties := r.properties(); {
	case r.Resource.Existing:
		r.stored = r.existingProperties()
	case r.IsDisabled():
		r.stored = r.deferredAt("properties", eval.ErrDeployTime)
	case !value.IsKnown(properties):
		r.stored = r.deferredAt("properties", value.FirstReason(properties))
	case r.schema == nil:
		r.stored = r.untypedProperties(properties)
	default:
		r.stored = r.typedProperties(properties)
	}

	return r.stored
}

// existingProperties returns the properties of an existing resource, of which only the types are
// known.
func (r *resource) existingProperties() value.Value {
	declared := value.Map{}

	if r.schema != nil {
		for name, s := range r.schema.Properties {
			property := r.deferredAt("properties."+name, eval.ErrExisting)
			property.Type = s.Kind
			declared[name] = property
		}
	}

	return r.openProperties(eval.ErrExisting).With(declared)
}

// untypedProperties returns the stored properties of a resource without a manifest, any of whose
// own properties may be sensitive.
func (r *resource) untypedProperties(properties value.Value) value.Value {
	stored := value.MapOf(properties)

	for name := range stored {
		if r.class == managed && !resourcetype.IsCommon(name) {
			stored[name] = r.deferredAt("properties."+name, errNoManifest)
		}
	}

	if r.recipe != nil {
		for _, name := range r.recipe.Outputs().Keys() {
			stored[name] = r.output(name, value.KindAny)
		}
	}

	return r.openProperties(eval.ErrDeployTime).With(stored)
}

func (r *resource) typedProperties(properties value.Value) value.Value {
	stored := value.MapOf(properties)
	stored["provisioningState"] = r.deferredAt("properties.provisioningState", eval.ErrDeployTime)

	for name, s := range r.schema.Properties {
		switch {
		case stored[name] == nil && (value.IsOpen(properties) || resourcetype.IsCommon(name)):
			stored[name] = r.output(name, s.Kind)
		case resourcetype.IsCommon(name):
		case name == "secrets" && !r.isManual():
			stored[name] = r.storedSecrets(s, stored[name])
		default:
			stored[name] = r.storedProperty(name, s, stored[name])
		}
	}

	if value.IsOpen(properties) || r.schema.Additional != nil {
		return r.openProperties(eval.ErrDeployTime).With(stored)
	}

	return r.openProperties(eval.ErrOptionalKeys).With(stored)
}

// storedProperty returns a declared property, given its value before the recipe runs, or nil.
func (r *resource) storedProperty(name string, s *schema.Schema, before value.Value) value.Value {
	effect := workspace.Undetermined
	if r.isManual() {
		effect = workspace.Leaves
	} else if r.recipe != nil {
		effect = r.recipe.EffectOn(name)
	}

	// A module that is not known is taken to leave alone what the developer sets.
	mayBeFilled := effect == workspace.Undetermined && (s.ReadOnly || value.IsNull(before))

	switch {
	case effect == workspace.Sets || mayBeFilled:
		return r.output(name, s.Kind)
	case before != nil:
		return r.withoutSensitive(name, s, before)
	case effect == workspace.Diverts:
		return r.absent(name, "The module's output for %s is sensitive, so Radius stores it as a secret, "+
			"and reading the property fails. %s", diag.Quote(name), secretAdvice)
	case s.ReadOnly && r.recipe != nil:
		return r.absent(name, "The recipe for %s never sets %s, so reading that property fails. %s",
			r.typeName(), diag.Quote(name), r.adviseOutput(name))
	default:
		return r.absent(name, "Neither %s nor a recipe sets %s, so reading that property fails. "+
			"Set the property, or read it with .?%s.", diag.Quote(r.Address), diag.Quote(name), name)
	}
}

// adviseOutput says how to make the recipe set a property. Adding "outputs" to a recipe without them
// would make Radius ignore what the module returns now.
func (r *resource) adviseOutput(name string) string {
	if name != "secrets" && r.schema.Properties[name].HasSensitive() { // Radius would store it in plain text
		return `Return it as a secret, and declare it under "secrets" in the type. ` +
			"Then refer to it with secretKeyRef and secrets.name."
	}

	if r.recipe.MapsOutputs() {
		return fmt.Sprintf("Add %s to the outputs in %s.", diag.Quote(name), r.recipe.Outputs().Key)
	}

	switch _, hasResult := r.recipe.Module.Outputs[module.ResultOutput]; {
	case hasResult && name == "secrets":
		return "Add them to result.secrets in the module."
	case hasResult:
		return fmt.Sprintf("Add %s to result.values in the module, unless it is a secret.", diag.Quote(name))
	case name == "secrets":
		return "Add a sensitive output to the module."
	default:
		return fmt.Sprintf("Add the output %s to the module.", diag.Quote(name))
	}
}

// withoutSensitive returns what remains of a property that the developer has set.
func (r *resource) withoutSensitive(name string, s *schema.Schema, v value.Value) value.Value {
	if !s.HasSensitive() {
		return v
	}

	// Without a recipe, the value stays encrypted. The code of a deferred one may contain a secret.
	if r.isManual() || !s.Sensitive && value.HasDeferred(s.Redact(v)) {
		return r.deferredAt("properties."+name, eval.ErrDeployTime)
	}

	return s.ReplaceSensitive(v, r.deferredAt("properties."+name, &eval.AbsentError{
		Cause:  ErrUnsetOutput,
		IsNull: true,
		Message: fmt.Sprintf("Radius erases the sensitive value of %s, so this is always null. "+
			"Use the parameter or variable that sets the value instead.", diag.Quote(name)),
	}))
}

const secretAdvice = "Refer to the secret with secretKeyRef and secrets.name instead."

// storedSecrets is like [resource.storedProperty] for the property "secrets".
func (r *resource) storedSecrets(s *schema.Schema, before value.Value) value.Value {
	mayHaveName := r.recipe == nil || r.recipe.MayReturnSecrets()

	kept := r.withoutSensitive("secrets", s, before)
	if kept == nil && !mayHaveName {
		return r.absent("secrets", "The recipe for %s returns no secrets, so reading them fails. %s",
			r.typeName(), r.adviseOutput("secrets"))
	}

	added := value.Map{}

	for _, key := range s.Names() {
		if value.IsNull(value.Lookup(kept, key)) {
			added[key] = r.absent("secrets."+key, "Radius does not store the secret %s in the resource, "+
				"so reading it fails. %s", diag.Quote(key), secretAdvice)
		}
	}

	if mayHaveName {
		added["name"] = r.output("secrets.name", value.KindString)
	}

	return with(cmp.Or[value.Value](kept, value.Map{}), added)
}

// output returns the deferred value of a property that the recipe may set.
func (r *resource) output(name string, kind value.Kind) value.Value {
	output := r.deferredAt("properties."+name, eval.ErrDeployTime)
	output.Type = kind

	return output
}

// absent returns the value of a property that is not stored, with the message for reading it.
func (r *resource) absent(name, format string, args ...any) value.Value {
	reason := &eval.AbsentError{Cause: ErrUnsetOutput, Message: fmt.Sprintf(format, args...)}
	return r.deferredAt("properties."+name, reason)
}
