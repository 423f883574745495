// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package render

import (
	"cmp"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/bicep/eval"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/bicep/syntax"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/resourcetype"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// A resource is an evaluated resource declaration.
type resource struct {
	decl      *syntax.Resource
	condition value.Value
	body      source.Node
	id        value.Value

	// err is set if the condition or the body could not be evaluated.
	err *diag.Diagnostic

	// schema is that of the API version that the resource names, or nil if no manifest has it.
	schema *resourcetype.Schema

	// reference is what the symbol of the resource evaluates to, or nil if nothing is known.
	reference value.Value
}

// evaluate returns the resource of a declaration. In a cycle of references, it returns a resource
// that is not complete yet.
func (d *deployment) evaluate(decl *syntax.Resource) *resource {
	if r := d.byDeclaration[decl]; r != nil {
		return r
	}

	r := &resource{decl: decl}
	d.byDeclaration[decl] = r

	condition, conditionErr := d.evaluators[decl].Condition(decl)
	body, bodyErr := d.evaluators[decl].Body(decl)
	r.condition, r.body, r.err = condition, body, cmp.Or(conditionErr, bodyErr)

	resourceType := decl.Type.Name

	if name, ok := body.Get("name").AsString(); ok && !isBuiltin(resourceType) {
		d.byName[name] = r
	}

	if r.err != nil || d.isForeign(resourceType) {
		return r
	}

	if t := d.ws.Types.Find(resourceType, decl.Type.Range.File); t != nil {
		r.schema = t.Version(decl.Type.Version)
	}

	name := segment(value.Lookup(body.Value, "name"), decl.Symbol()+".name")
	r.id = resourceID(scopeOf(d.environmentID), resourceType, name)

	r.reference = with(body.Value, value.Map{
		"id":         r.id,
		"type":       value.String(resourceType),
		"apiVersion": value.String(decl.Type.Version),
		"properties": r.storedProperties(),
	})

	if key, ok := keyOf(r.id); ok && !decl.Existing && condition != value.Bool(false) {
		d.byID[key] = r
	}

	return r
}

// errorf returns an error at the declaration of the resource.
func (r *resource) errorf(format string, args ...any) *diag.Diagnostic {
	return r.errorAt(source.Node{Range: r.decl.Range()}, format, args...)
}

// errorAt returns an error about a value in the body of the resource.
func (r *resource) errorAt(n source.Node, format string, args ...any) *diag.Diagnostic {
	d := n.Errorf(ErrInvalidResource, format, args...)
	d.ResourceType = r.decl.Type.Name

	return d
}

// writtenProperties returns the properties that the file sets.
func (r *resource) writtenProperties() value.Value { return value.Lookup(r.body.Value, "properties") }

// properties returns the properties as the recipe of the resource sees them.
func (r *resource) properties() value.Value {
	written := r.writtenProperties()

	// Without a schema, any property may have a default.
	if r.schema == nil && value.IsKnown(written) {
		return r.openObject("properties").With(value.MapOf(written))
	}

	return r.schema.ApplyDefaults(written, resourcetype.NullIsValue)
}

// storedProperties returns the properties as Bicep reads them once the resource is deployed.
// Whatever the recipe may set is deferred.
func (r *resource) storedProperties() value.Value {
	properties := r.properties()
	if r.schema == nil || !value.IsKnown(properties) {
		return properties
	}

	stored := value.MapOf(r.schema.Redact(properties))

	for name, property := range r.schema.Properties {
		if property.ReadOnly || value.IsNull(stored[name]) {
			stored[name] = r.deployTime("properties." + name)
		}
	}

	stored["provisioningState"] = r.deployTime("properties.provisioningState")
	stored["secrets"] = r.openObject("properties.secrets")

	if value.IsOpen(properties) {
		return r.openObject("properties").With(stored)
	}

	return stored
}

// connectedProperties returns the properties as the recipes of other resources see them.
func (r *resource) connectedProperties() value.Value {
	stored := value.Lookup(r.reference, "properties")
	if r.schema == nil {
		return stored
	}

	secrets := value.Map{"name": r.deployTime("properties.secrets.name")}

	return with(r.schema.Redact(stored), value.Map{"secrets": secrets})
}

// deployTime returns the deferred value at a dotted path of the resource.
func (r *resource) deployTime(path string) value.Value {
	return eval.DeployTime(r.decl.Symbol() + "." + path)
}

// openObject returns an object that has whatever a deployment puts at a path of the resource.
func (r *resource) openObject(path string) value.Object {
	return eval.OpenObject(r.decl.Symbol() + "." + path)
}

// with returns an object with the given elements, and any other value unchanged.
func with(v value.Value, elements value.Map) value.Value {
	if object, ok := v.(value.Object); ok {
		return object.With(elements)
	}

	return v
}
