// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package render

import (
	"errors"
	"fmt"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/bicep/eval"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/resourcetype"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/schema"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/workspace"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// A resource is an evaluated instance of a resource declaration.
type resource struct {
	*eval.Instance

	owner *workspace.Owner

	class        class
	intendedType string // set if the type is misspelled

	// manifest is nil if the workspace lacks the type. schema is also nil if the type lacks the API
	// version.
	manifest *resourcetype.Type
	schema   *schema.Schema

	// id is the ID of the resource, and reference what its symbol evaluates to. Both are nil if
	// nothing is known.
	id, reference value.Value

	// These are set if the resource needs a recipe. See [deployment.findRecipe].
	target target
	recipe *workspace.Recipe
}

// evaluate returns the resource for an instance. In a cycle of references, it returns a resource
// that is not complete yet.
func (d *deployment) evaluate(instance *eval.Instance) *resource {
	if r := d.byInstance[instance]; r != nil {
		return r
	}

	r := &resource{Instance: instance, owner: workspace.NewOwner(d.entrypoint.Owner)}
	d.used.Add(r.owner)
	d.byInstance[instance] = r

	r.class, r.intendedType = classify(d.ws, r.typeName())
	if r.class == managed {
		r.manifest = d.ws.Types.Find(r.typeName(), r.Range().File)
		d.used.Add(d.ws.TypeOwners(r.manifest)...)
	}

	if r.class == foreign || r.Err() != nil {
		return r
	}

	if r.manifest != nil {
		r.schema = r.manifest.Version(r.Resource.Type.Version)
	}

	name := segment(value.Lookup(r.Body().Value, "name"), r.Address+".name", eval.ErrUnsupported)
	r.id = resourceID(d.scopeFor(instance), r.typeName(), name)

	if key, ok := keyOf(r.id); ok {
		d.byID[key] = append(d.byID[key], r)
	}

	if name, ok := name.(value.String); ok && r.class == managed {
		d.byName[string(name)] = r
	}

	if r.needsRecipe() {
		d.findRecipe(r)
	}

	r.reference = r.newReference()

	return r
}

// scopeFor returns the start of the ID of a resource. The resource group is deferred if the
// resource or one of its modules has a scope of its own.
func (d *deployment) scopeFor(instance *eval.Instance) value.Value {
	for ; instance != nil; instance = instance.Parent {
		if instance.Body().Get("scope").Exists() {
			group := segment(nil, instance.Address+".scope", eval.ErrUnsupported)
			return value.Concat(groupPrefix, group)
		}
	}

	return d.target.scope
}

// newReference returns the value of the resource's symbol.
func (r *resource) newReference() value.Value {
	if !r.Body().IsObject() {
		return r.Body().Value
	}

	// The elements have no positions, so that a diagnostic about one is reported where it is used.
	reference := value.MapOf(r.Body().Value)
	reference["id"] = r.id
	reference["type"] = value.String(r.typeName())
	reference["apiVersion"] = value.String(r.Resource.Type.Version)
	reference["properties"] = r.storedProperties()

	for _, key := range []string{"location", "systemData", "tags"} {
		if reference[key] == nil {
			reference[key] = r.deferredAt(key, eval.ErrDeployTime)
		}
	}

	return reference
}

func (r *resource) typeName() string { return r.Resource.Type.Name }

// needsRecipe reports whether Radius runs a recipe for the resource.
func (r *resource) needsRecipe() bool {
	isManual := r.manifest != nil && r.manifest.Manual
	return r.class == managed && !isManual && !r.Resource.Existing && !r.IsDisabled()
}

// errorf returns an error at the declaration of the resource.
func (r *resource) errorf(format string, args ...any) *diag.Diagnostic {
	return r.errorAt(source.Node{Range: r.Range()}, format, args...)
}

// errorAt returns an error about a value in the body of the resource.
func (r *resource) errorAt(n source.Node, format string, args ...any) *diag.Diagnostic {
	d := n.Errorf(ErrInvalidResource, format, args...)
	d.ResourceType = r.typeName()

	return d
}

// typeErrorf returns an error with the given cause at the type of the resource.
func (r *resource) typeErrorf(cause error, format string, args ...any) *diag.Diagnostic {
	d := r.errorAt(source.Node{Range: r.Resource.Type.Range}, format, args...)
	d.Cause = cause

	return d
}

// writtenProperties returns the properties that the file sets.
func (r *resource) writtenProperties() value.Value { return value.Lookup(r.Body().Value, "properties") }

// application returns the ID of the resource's application, or null. To Radius, an empty ID is no
// application (pkg/recipes/recipecontext/context.go).
func (r *resource) application() value.Value {
	id := value.Lookup(r.writtenProperties(), "application")
	if value.IsBlank(id) {
		return value.Null{}
	}

	return id
}

// properties returns the properties as the recipe of the resource sees them.
func (r *resource) properties() value.Value {
	written := r.writtenProperties()

	// Without a schema, any property may have a default.
	if r.schema == nil && value.IsKnown(written) {
		return r.openObjectAt("properties", errNoManifest).With(value.MapOf(written))
	}

	return r.schema.ApplyDefaults(written, schema.NullIsValue)
}

// storedProperties returns the properties as Bicep reads them once the resource is deployed.
// Whatever the recipe may set is deferred.
func (r *resource) storedProperties() value.Value {
	if r.Resource.Existing {
		return r.existingProperties()
	}

	properties := r.properties()
	if r.IsDisabled() {
		return r.deferredAt("properties", eval.ErrDeployTime)
	}

	if !value.IsKnown(properties) {
		return properties
	}

	stored := value.MapOf(r.schema.Redact(properties))

	if r.recipe != nil {
		for _, name := range r.recipe.Outputs().Keys() {
			stored[name] = r.deferredAt("properties."+name, outputReason(name))
		}
	}

	if r.schema == nil {
		return r.openObjectAt("properties", eval.ErrDeployTime).With(stored)
	}

	for name, property := range r.schema.Properties {
		isMapped := r.recipe != nil && r.recipe.Outputs().Get(name).Exists()
		if property.ReadOnly || isMapped || value.IsNull(stored[name]) {
			stored[name] = r.output(name, property)
		}
	}

	stored["provisioningState"] = r.deferredAt("properties.provisioningState", eval.ErrDeployTime)
	stored["secrets"] = r.openObjectAt("properties.secrets", eval.ErrDeployTime).With(r.secrets())

	if value.IsOpen(properties) {
		return r.openObjectAt("properties", eval.ErrDeployTime).With(stored)
	}

	return r.openObjectAt("properties", eval.ErrOptionalKeys).With(stored)
}

// existingProperties returns the properties of an existing resource, of which only the types are
// known.
func (r *resource) existingProperties() value.Value {
	declared := value.Map{}

	if r.schema != nil {
		for name, s := range r.schema.Properties {
			property := r.deferredAt("properties."+name, errExisting)
			property.Type = s.Kind
			declared[name] = property
		}
	}

	return r.openObjectAt("properties", errExisting).With(declared)
}

// An outputReason is the reason for deferring the property with this name, which a recipe sets.
type outputReason string

func (o outputReason) Error() string { return "recipe output " + string(o) }

func (outputReason) Unwrap() error { return eval.ErrDeployTime }

// output returns the deferred value of a property that the recipe may set.
func (r *resource) output(name string, s *schema.Schema) value.Value {
	output := r.deferredAt("properties."+name, outputReason(name))
	output.Type = s.Kind

	if s.ReadOnly && r.neverSets(name) {
		output.Reason = &eval.AbsentError{
			Cause: ErrUnsetOutput,
			Message: fmt.Sprintf("The recipe for %s never sets %s, so reading that property fails. "+
				"Add the property to the outputs in %s.",
				r.typeName(), diag.Quote(name), r.recipe.Outputs().Key),
		}
	}

	return output
}

// neverSets reports whether a property is certainly absent after the recipe has run. If a recipe
// maps outputs, Radius stores only those (pkg/recipes/util/outputs.go).
func (r *resource) neverSets(name string) bool {
	if r.recipe == nil || resourcetype.IsCommon(name) {
		return false
	}

	outputs := r.recipe.Outputs()
	isMapped := !value.IsNull(value.Lookup(outputs.Value, name))
	isWritten := !value.IsNull(value.Lookup(r.writtenProperties(), name))

	return len(outputs.Keys()) > 0 && !isMapped && !isWritten
}

// secrets returns what Radius stores of the secrets of a resource.
func (r *resource) secrets() value.Map {
	return value.Map{"name": r.deferredAt("properties.secrets.name", outputReason("secrets.name"))}
}

// connectedProperties returns the properties as the recipes of other resources see them.
func (r *resource) connectedProperties() value.Value {
	stored := value.Lookup(r.reference, "properties")
	if r.schema == nil {
		return stored
	}

	// An expression can only read keys, and each one that may be omitted is deferred.
	if errors.Is(value.OpenReason(stored), eval.ErrOptionalKeys) {
		stored = value.MapOf(stored)
	}

	return with(r.schema.Redact(stored), value.Map{"secrets": r.secrets()})
}

// deferredAt returns the deferred value at a dotted path of the resource.
func (r *resource) deferredAt(path string, reason error) *value.Deferred {
	return &value.Deferred{Source: "${" + r.Address + "." + path + "}", Reason: reason}
}

// openObjectAt returns an object that has whatever a deployment puts at a path of the resource.
func (r *resource) openObjectAt(path string, reason error) value.Object {
	return source.OpenObject(r.deferredAt(path, reason))
}

// with returns an object with the given elements, and any other value unchanged.
func with(v value.Value, elements value.Map) value.Value {
	if object, ok := v.(value.Object); ok {
		return object.With(elements)
	}

	return v
}
