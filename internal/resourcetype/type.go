// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

// Package resourcetype reads the manifests of Radius resource types, and applies their schemas to
// the properties of resources.
package resourcetype

import (
	"errors"
	"slices"
	"strings"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
)

// Causes of diagnostics about manifests, besides [source.ErrSyntax].
var (
	// ErrInvalid means that Radius rejects the type.
	ErrInvalid = errors.New("invalid resource type")

	// ErrUndeclaredRequired means that an object requires a property that it does not declare.
	// Radius accepts that, so the diagnostic is a warning.
	ErrUndeclaredRequired = errors.New("required property is not declared")

	// ErrDuplicate means that a type is defined twice.
	ErrDuplicate = errors.New("duplicate resource type")
)

// A Type is a resource type.
type Type struct {
	// Name is the fully qualified name, such as "Radius.Data/redisCaches".
	Name  string
	Range diag.Range

	// Manual reports whether the type has the capability ManualResourceProvisioning, so that no
	// recipe runs for it.
	Manual bool

	// Schema describes the properties in the default API version, or else in the latest.
	Schema *Schema

	// Versions maps each API version to its schema. It is empty if the definition could not be
	// read; Schema then accepts any properties.
	Versions map[string]*Schema

	// Errors lists the reasons for which Radius rejects the type or its manifest.
	Errors diag.Diagnostics
}

// Version returns the schema of an API version, or nil if the type is known not to have that
// version.
func (t *Type) Version(name string) *Schema {
	if len(t.Versions) == 0 {
		return t.Schema
	}

	return t.Versions[name]
}

// A Registry indexes resource types by name. The zero Registry is empty.
type Registry struct {
	byName map[string]*Type // keyed in lower case
	names  []string
}

// NewRegistry indexes the types of the given manifests. It returns the diagnostics of all
// manifests, and one for each type that is defined again; the first definition is used.
func NewRegistry(manifests []*Manifest) (Registry, diag.Diagnostics) {
	r := Registry{byName: map[string]*Type{}}

	var diags diag.Diagnostics

	for _, manifest := range manifests {
		diags = append(diags, manifest.Diagnostics...)

		for _, t := range manifest.Types {
			if first := r.Find(t.Name); first != nil {
				d := diag.Errorf(ErrDuplicate, t.Range,
					"The type is defined twice: also in %s. Remove one of them.", first.Range)
				d.ResourceType = t.Name
				diags = append(diags, d)

				continue
			}

			r.byName[strings.ToLower(t.Name)] = t
			r.names = append(r.names, t.Name)
		}
	}

	slices.Sort(r.names)

	return r, diags
}

// Find returns the type with the given name, ignoring case, or nil.
func (r Registry) Find(name string) *Type { return r.byName[strings.ToLower(name)] }

// Names returns the sorted names of all types. The caller must not modify the result.
func (r Registry) Names() []string { return r.names }
