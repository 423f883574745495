// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package resourcetype

import (
	"cmp"
	"maps"
	"path"
	"reflect"
	"slices"
	"strings"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/schema"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// A Registry indexes resource types by name. The zero Registry is empty.
type Registry struct {
	byName map[string][]*Type // keyed in lower case
	names  []string
}

// NewRegistry indexes the types of the given manifests. It returns their diagnostics, and one for
// each type that has different definitions in one directory.
//
// The fallbacks supply the types that no earlier manifest defines. Their problems are not reported,
// so a type that could not be read is left out.
func NewRegistry(manifests []*Manifest, fallbacks ...*Manifest) (Registry, diag.Diagnostics) {
	type location struct{ name, directory string }

	r := Registry{byName: map[string][]*Type{}}
	first := map[location]*Type{}

	var diags diag.Diagnostics

	for _, manifest := range manifests {
		diags = append(diags, manifest.Diagnostics...)

		for _, t := range manifest.Types {
			register(&r, t)

			here := location{strings.ToLower(t.Name), path.Dir(t.Range.File)}
			if first[here] == nil {
				first[here] = t
			} else if Conflict(first[here], t) {
				diags = append(diags, duplicateError(first[here], t))
			}
		}
	}

	for _, manifest := range fallbacks {
		for _, t := range manifest.Types {
			if !r.Has(t.Name) && len(t.Versions) > 0 {
				register(&r, t)
			}
		}
	}

	slices.Sort(r.names)

	return r, diags
}

// register adds a definition to r.
func register(r *Registry, t *Type) {
	if !r.Has(t.Name) {
		r.names = append(r.names, t.Name)
	}

	key := strings.ToLower(t.Name)
	r.byName[key] = append(r.byName[key], t)
}

// Has reports whether any manifest defines the type with the given name, ignoring case.
func (r Registry) Has(name string) bool { return len(r.byName[strings.ToLower(name)]) > 0 }

// Find returns the type with the given name, ignoring case, or nil. Of several definitions, it
// returns the one that is nearest to the file named fromFile. If there is a [Registry.Tie], the
// result accepts any properties.
func (r Registry) Find(name, fromFile string) *Type {
	first, rival := r.nearest(name, fromFile)
	if rival == nil {
		return first
	}

	return &Type{
		Name:   first.Name,
		Range:  first.Range,
		Manual: first.Manual || rival.Manual,
		Schema: new(manifestParser).withCommon(&schema.Schema{}),
	}
}

// Tie returns an error with the cause [ErrDuplicate] if different definitions of a type are equally
// near to a file, and otherwise nil.
func (r Registry) Tie(name, fromFile string) *diag.Diagnostic {
	if first, rival := r.nearest(name, fromFile); rival != nil {
		return duplicateError(first, rival)
	}

	return nil
}

// Other returns a definition of a type that differs from t, or nil if there is none.
func (r Registry) Other(t *Type) *Type {
	for _, other := range r.byName[strings.ToLower(t.Name)] {
		if Conflict(t, other) {
			return other
		}
	}

	return nil
}

// nearest returns the nearest definition of a type, and a different one that is equally near.
// Either may be nil.
func (r Registry) nearest(name, fromFile string) (first, rival *Type) {
	definitions := r.byName[strings.ToLower(name)]
	if len(definitions) < 2 {
		return cmp.Or(definitions...), nil
	}

	nearest := source.Nearest(fromFile, definitions, func(t *Type) string { return t.Range.File })
	if i := slices.IndexFunc(nearest, func(t *Type) bool { return Conflict(nearest[0], t) }); i >= 0 {
		return nearest[0], nearest[i]
	}

	return nearest[0], nil
}

// Names returns the sorted names of all types. The caller must not modify the result.
func (r Registry) Names() []string { return r.names }

func duplicateError(first, second *Type) *diag.Diagnostic {
	d := diag.Errorf(ErrDuplicate, second.Range,
		"The type is defined twice, with a different schema in %s. "+
			"Remove one of the definitions, or exclude one of the two files.", first.Range)
	d.ResourceType = second.Name

	return d
}

// Conflict reports whether two definitions of a type are known to differ. Either may be nil.
func Conflict(a, b *Type) bool {
	if a == b || a == nil || b == nil {
		return false
	}

	if len(a.Versions) == 0 || len(b.Versions) == 0 {
		return false // a definition could not be read, which is reported already
	}

	sameSchemas := sameSchema(a.Schema, b.Schema) && maps.EqualFunc(a.Versions, b.Versions, sameSchema)

	return !sameSchemas || a.Manual != b.Manual
}

// sameSchema reports whether two schemas are equal, except for positions and the order of lists.
func sameSchema(a, b *schema.Schema) bool {
	if a == nil || b == nil {
		return a == b
	}

	return reflect.DeepEqual(ownConstraints(*a), ownConstraints(*b)) &&
		maps.EqualFunc(a.Properties, b.Properties, sameSchema) &&
		sameSchema(a.Additional, b.Additional) &&
		sameSchema(a.Items, b.Items)
}

// ownConstraints returns s in a canonical form, without positions and nested schemas.
func ownConstraints(s schema.Schema) schema.Schema {
	s.Properties, s.Additional, s.Items = nil, nil, nil
	s.Range, s.EnumRange = diag.Range{}, diag.Range{}
	s.Required = slices.Sorted(slices.Values(s.Required))

	// Collections carry the positions of their elements, so values are compared as displayed.
	allowed := value.Map{}
	for _, v := range s.Enum {
		allowed[value.Display(v)] = value.Null{}
	}

	s.Enum = value.List{allowed}

	if s.Default != nil {
		s.Default = value.String(value.Display(s.Default))
	}

	return s
}
