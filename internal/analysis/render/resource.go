// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package render

import (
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

	class class

	// manifest is nil if the workspace lacks the type. schema is also nil if the type lacks the API
	// version, or if tie is set.
	manifest *resourcetype.Type
	schema   *schema.Schema

	// tie is the error for two equally near definitions of the type, or nil.
	tie *diag.Diagnostic

	// id is the ID of the resource, or nil if nothing is known.
	id value.Value

	stored value.Value // caches [resource.storedProperties]

	// These are set if the resource needs a recipe. See [deployment.findRecipe].
	target        target
	recipe        *workspace.Recipe
	missingRecipe missingReason

	call *call // set by [deployment.check] if there is a recipe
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

	r.class = classify(d.ws, r.typeName())
	if r.class == managed {
		r.manifest = d.ws.Types.Find(r.typeName(), r.Range().File)
		r.tie = d.ws.Types.Tie(r.typeName(), r.Range().File)
		d.used.Add(d.ws.TypeOwners(r.manifest)...)
	}

	if r.class == foreign || r.Err() != nil {
		return r
	}

	if r.manifest != nil && r.tie == nil {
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

	return r
}

// scopeFor returns the start of the ID of a resource. The resource group is deferred if the
// resource or one of its modules has a scope of its own.
func (d *deployment) scopeFor(instance *eval.Instance) value.Value {
	for ; instance != nil; instance = instance.Parent {
		if instance.Body().Get("scope").Exists() {
			group := segment(nil, instance.Address+".scope", value.JoinReasons(eval.ErrUnsupported, eval.ErrOpaque))
			return value.Concat(groupPrefix, group)
		}
	}

	return d.target.scope
}

func (r *resource) typeName() string { return r.Resource.Type.Name }

func (r *resource) isManual() bool { return r.manifest != nil && r.manifest.Manual }

// writtenEnvironment returns the property "environment", as written.
func (r *resource) writtenEnvironment() source.Node {
	return r.Body().Get("properties").Get("environment")
}

// ownParameters returns the developer's recipe.parameters, as written.
func (r *resource) ownParameters() source.Node {
	return r.Body().At(value.PathOf("properties", "recipe", "parameters"))
}

// needsRecipe reports whether Radius runs a recipe for the resource.
func (r *resource) needsRecipe() bool {
	return r.class == managed && !r.isManual() && !r.Resource.Existing && !r.IsDisabled()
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
		return r.openProperties(errNoManifest).With(value.MapOf(written))
	}

	return r.schema.ApplyDefaults(written, schema.NullIsValue)
}

// deferredAt returns the deferred value at a dotted path of the resource.
func (r *resource) deferredAt(path string, reason error) *value.Deferred {
	return &value.Deferred{Source: "${" + r.Address + "." + path + "}", Reason: reason}
}

// openProperties returns an object that has whatever properties a deployment gives the resource.
func (r *resource) openProperties(reason error) value.Object {
	return source.OpenObject(r.deferredAt("properties", reason))
}

// with returns an object with the given elements, and any other value unchanged.
func with(v value.Value, elements value.Map) value.Value {
	if object, ok := v.(value.Object); ok {
		return object.With(elements)
	}

	return v
}
