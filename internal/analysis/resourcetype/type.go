// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package resourcetype

import (
	"errors"
	"maps"
	"slices"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/schema"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
)

// Causes of diagnostics about manifests, besides [source.ErrSyntax].
var (
	// ErrInvalid means that Radius rejects the type.
	ErrInvalid = errors.New("invalid resource type")

	// ErrUndeclaredRequired means that an object requires a property that it does not declare.
	// Radius accepts that, so the diagnostic is a warning.
	ErrUndeclaredRequired = errors.New("required property is not declared")

	// ErrIgnoredExtension means that a key looks like a misspelling of x-radius-sensitive. Radius
	// accepts any key that starts with "x-", so the diagnostic is a warning.
	ErrIgnoredExtension = errors.New("ignored extension")

	// ErrDuplicate means that a type has different definitions, and none is the nearest.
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
	Schema *schema.Schema

	// Versions maps each API version to its schema. It is empty if the definition could not be
	// read; Schema then accepts any properties.
	Versions map[string]*schema.Schema
}

// Version returns the schema of an API version, or nil if the type is known not to have that
// version.
func (t *Type) Version(name string) *schema.Schema {
	if len(t.Versions) == 0 {
		return t.Schema
	}

	return t.Versions[name]
}

// AnyVersion returns a schema for the properties in any API version. One recipe serves them all.
func (t *Type) AnyVersion() *schema.Schema {
	union := t.Schema

	for _, name := range t.VersionNames() {
		if version := t.Versions[name]; version != t.Schema {
			union = schema.Union(union, version)
		}
	}

	return union
}

// VersionNames returns the sorted names of the API versions.
func (t *Type) VersionNames() []string { return slices.Sorted(maps.Keys(t.Versions)) }

// HasWritableSecrets reports whether developers set the property "secrets". Otherwise, it only
// describes the secrets that a recipe returns.
func (t *Type) HasWritableSecrets() bool {
	secrets := t.AnyVersion().Properties["secrets"]
	return secrets != nil && secrets.IsWritable() && secrets.Properties["name"] == nil
}
