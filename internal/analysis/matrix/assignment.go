// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package matrix

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/schema"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/paramresolver"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// A Space is the set of resources that some expressions can tell apart.
//
// Conditions are not analyzed but tried: each path that they read has only a few relevant values,
// so the expressions are evaluated for every combination of them.
type Space struct {
	Variables []*Variable

	// Assignments lists the combinations that a resource can have. It is empty if there would be
	// too many.
	Assignments []*Assignment

	schema *schema.Schema
}

// NewSpace enumerates the resources for the given expressions, unless there are more than limit
// combinations. declared describes the properties, and may be nil.
func NewSpace(declared *schema.Schema, limit int, roots ...paramresolver.Node) *Space {
	s := &Space{Variables: findVariables(declared, roots), schema: declared}

	domains, total := make([][]sample, len(s.Variables)), 1

	for i, v := range s.Variables {
		domains[i] = v.domain()

		total *= len(domains[i])
		if total > limit {
			return s
		}
	}

	relevant := s.relevantSchema()

	for combination := range total {
		samples := make([]sample, len(domains))
		for i, domain := range domains {
			samples[i] = domain[combination%len(domain)]
			combination /= len(domain)
		}

		if a := s.assign(relevant, samples); a != nil {
			s.Assignments = append(s.Assignments, a)
		}
	}

	return s
}

// relevantSchema returns the schema of only those top-level properties that the variables read, so
// that the cost of an assignment does not depend on the size of the type.
func (s *Space) relevantSchema() *schema.Schema {
	relevant := &schema.Schema{Properties: map[string]*schema.Schema{}}

	for _, v := range s.Variables {
		if v.Property == nil {
			continue
		}

		name := v.Property.Keys[0]
		if property, _ := s.schema.Element(name); property != nil {
			relevant.Properties[name] = property
		}

		if slices.Contains(s.schema.Required, name) {
			relevant.Required = append(relevant.Required, name)
		}
	}

	return relevant
}

// An Assignment gives each variable of a [Space] a value. All other paths are unknown.
type Assignment struct {
	// Properties holds the properties that are certainly set. Others may be set too.
	Properties value.Map

	space   *Space
	samples map[string]sample // by path, after defaults; the value is nil if reading fails
}

// assign builds a resource from one sample per variable, lets the schema add its defaults as Radius
// does, and reads the variables back. It returns nil if there can be no such resource.
func (s *Space) assign(declared *schema.Schema, samples []sample) *Assignment {
	written, connected := value.Map{}, map[string]bool{}

	for i, v := range s.Variables {
		if v.Property != nil {
			written = setPath(written, v.Property.Keys, samples[i].value)
		} else if samples[i].value != nil {
			connected[v.Path.Connection] = true
		}
	}

	properties := declared.ApplyDefaults(withRequired(declared, written), schema.NullIsValue)
	context := value.Map{"resource": value.Map{"properties": properties}}

	a := &Assignment{Properties: value.Map{}, space: s, samples: map[string]sample{}}

	for i, v := range s.Variables {
		actual := samples[i]
		omitted := actual.value == nil
		mandatory := v.identifiesConnection() && connected[v.Path.Connection]

		if v.Property != nil {
			actual.value, _ = paramresolver.Read(context, v.Path) // nil records the error
			mandatory = v.Property.IsRequired() && !value.IsNull(actual.value)
			a.markSet(v.Property, actual.value)
		} else if omitted {
			actual.value = value.Null{}
		}

		if omitted && mandatory {
			return nil
		}

		a.samples[v.Path.Text] = actual
	}

	return a
}

// markSet adds a property to a.Properties, unless its value is null.
func (a *Assignment) markSet(property *Property, v value.Value) {
	if value.IsNull(v) {
		return
	}

	// The elements of this object are just one possibility.
	if v.Kind() == value.KindObject {
		v = value.Map{}
	}

	a.Properties = setPath(a.Properties, property.Keys, v)
}

// setPath returns a copy of object with v at the given keys, creating objects on the way. If v is
// nil, it returns object unchanged.
func setPath(object value.Map, keys []string, v value.Value) value.Map {
	if v == nil {
		return object
	}

	if len(keys) > 1 {
		v = setPath(value.MapOf(object[keys[0]]), keys[1:], v)
	}

	object = maps.Clone(object)
	object[keys[0]] = v

	return object
}

// withRequired returns v with an object for each required property that it lacks, so that the
// defaults inside required objects apply.
func withRequired(s *schema.Schema, v value.Value) value.Value {
	object, ok := v.(value.Map)
	if !ok || s == nil {
		return v
	}

	object = maps.Clone(object)

	for _, name := range s.Required {
		if object[name] == nil && s.IsRequired(name) {
			object[name] = someObject
		}
	}

	for key, element := range object {
		elementSchema, _ := s.Element(key)
		object[key] = withRequired(elementSchema, element)
	}

	return object
}

// Value returns the value of a variable.
func (a *Assignment) Value(v *Variable) value.Value { return a.samples[v.Path.Text].value }

// With returns a copy of a in which a variable has another value.
func (a *Assignment) With(v *Variable, replacement value.Value) *Assignment {
	changed := *a
	changed.samples = maps.Clone(a.samples)
	changed.samples[v.Path.Text] = sample{value: replacement}

	return &changed
}

// WithValue returns a copy of a in which a path has the given value, and the variables below it
// have the parts of that value.
func (a *Assignment) WithValue(path *paramresolver.Path, v value.Value) *Assignment {
	changed := a.With(&Variable{Path: path}, v)

	for text := range a.samples {
		if below, ok := strings.CutPrefix(text, path.Text+"."); ok {
			changed.samples[text] = sample{value: value.Lookup(v, strings.Split(below, ".")...)}
		}
	}

	return changed
}

// read is a [paramresolver.Reader].
func (a *Assignment) read(path *paramresolver.Path) (value.Value, *diag.Diagnostic) {
	assigned, isVariable := a.samples[path.Text]
	if assigned.value != nil {
		return assigned.value, nil
	}

	property := LookupProperty(a.space.schema, path)
	alwaysFails := property != nil && property.Status == NotAnObject

	if isVariable || alwaysFails {
		return nil, diag.Newf("%s leads through a value that is not an object.", path.Text)
	}

	return value.UnknownOf(value.KindAny), nil
}

// Select returns the branches of an expression that the assignment can select. See
// [paramresolver.Select].
func (a *Assignment) Select(root paramresolver.Node) []paramresolver.Node {
	return paramresolver.Select(root, a.read)
}

// Evaluate returns the value of a branch, or nil if evaluating it fails. The value is unknown
// unless all resources that the assignment stands for agree on it.
func (a *Assignment) Evaluate(branch paramresolver.Node) value.Value {
	v, err := paramresolver.Evaluate(branch, a.read)
	if err != nil {
		return nil
	}

	path, isPath := branch.(*paramresolver.Path)
	if isPath && (a.samples[path.Text].representative || v.Kind().IsCollection()) {
		return value.UnknownOf(value.KindAny)
	}

	return v
}

// Label describes the assignment, as in "size = S, tls = null".
func (a *Assignment) Label() string {
	var parts []string

	for _, v := range a.space.Variables {
		if !v.implicit {
			name := strings.TrimPrefix(v.Path.Text, "context.")
			name = strings.TrimPrefix(name, "resource.properties.")
			parts = append(parts, name+" = "+a.samples[v.Path.Text].label())
		}
	}

	return strings.Join(parts, ", ")
}

func (s sample) label() string {
	const other = "(other)"

	if value.IsNull(s.value) {
		return "null"
	}

	hasElements := s.value.Kind().IsCollection() && paramresolver.Truthy(s.value)
	if s.representative || hasElements {
		return other
	}

	text := value.Display(s.value)
	isAmbiguous := text == "" || text == "null" || text == other
	if isAmbiguous {
		return strconv.Quote(text)
	}

	return text
}
