// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package schema_test

import (
	"encoding/json"
	"flag"
	"fmt"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/resourcetype"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/schema"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/testing/fixture"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// This file compares the package with a model: an independent implementation of the rules of
// Radius, on decoded JSON.

// TestMain raises the default number of checks, because each one is cheap.
func TestMain(m *testing.M) {
	if err := flag.Set("rapid.checks", "5000"); err != nil {
		panic(err)
	}

	m.Run()
}

func TestSchemaMatchesModel(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		property := drawModel(t, 3)
		root := &model{
			Type:       "object",
			Required:   []string{"environment"},
			Properties: map[string]*model{"p": property, "environment": {Type: "string"}},
		}

		encoded, err := json.Marshal(root)
		if err != nil {
			t.Fatal(err)
		}

		input := object{"environment": "e", "p": drawValue(t, property), "secrets": object{"name": "n", "key": "k"}}

		check := func(subject string, want, got any) {
			if diff := cmp.Diff(want, got); diff != "" {
				t.Fatalf("schema %s, input %v: %s (-want +got):\n%s", encoded, input, subject, diff)
			}
		}

		const manifest = `{"namespace":"A.B","types":{"c":{"apiVersions":{"2026-01-01":{"schema":%s}}}}}`

		parsed := resourcetype.Parse(source.NewFile("types.yaml", fmt.Sprintf(manifest, encoded)))
		registry, diags := resourcetype.NewRegistry([]*resourcetype.Manifest{parsed})
		check("rejection", root.isRejected(), diags.HasErrors())

		s := registry.Find("a.b/C", "").Schema
		want, got := root.applyDefaults(input), s.ApplyDefaults(value.From(input), schema.NullIsAbsent)
		check("defaults", fixture.Native(value.From(want)), fixture.Native(got))
		check("redaction", fixture.Native(value.From(root.redact(want))), fixture.Native(s.Redact(got)))

		var violations []verdict
		for _, violation := range s.Validate(got, schema.NullIsAbsent) {
			violations = append(violations, verdict{violation.Path.String(), violation.IsRejected()})
		}

		check("violations", count(root.validate(nil, want)), count(violations))
	})
}

type object = map[string]any

// A model is a schema. A nil model allows anything.
type model struct {
	Type       string            `json:"type"`
	Properties map[string]*model `json:"properties,omitzero"`
	Required   []string          `json:"required,omitzero"`
	Additional any               `json:"additionalProperties,omitzero"` // a *model, false or nil
	Items      *model            `json:"items,omitzero"`
	Enum       []any             `json:"enum,omitzero"`
	Default    any               `json:"default,omitzero"`
	ReadOnly   bool              `json:"readOnly,omitzero"`
	Nullable   bool              `json:"nullable,omitzero"`
	Sensitive  bool              `json:"x-radius-sensitive,omitzero"`
}

// A verdict is what the model knows about a violation.
type verdict struct {
	Path     string
	Rejected bool
}

func count(verdicts []verdict) map[verdict]int {
	counts := map[verdict]int{}
	for _, v := range verdicts {
		counts[v]++
	}

	return counts
}

func (m *model) requires(name string) bool { return slices.Contains(m.Required, name) }

func (m *model) element(key string) *model {
	if additional, isMap := m.Additional.(*model); isMap {
		return additional
	}

	return m.Properties[key]
}

func (m *model) mapElements(v any, f func(*model, any) any) any {
	switch v := v.(type) {
	case object:
		mapped := object{}
		for key, element := range v {
			mapped[key] = f(m.element(key), element)
		}

		return mapped

	case []any:
		mapped := make([]any, len(v))
		for i, element := range v {
			mapped[i] = f(m.Items, element)
		}

		return mapped

	default:
		return v
	}
}

func (m *model) applyDefaults(v any) any {
	if m == nil || m.ReadOnly {
		return v
	}

	v = m.mapElements(v, (*model).applyDefaults)

	if o, ok := v.(object); ok {
		for name, property := range m.Properties {
			hasDefault := property.Default != nil && !property.ReadOnly && !m.requires(name)
			if hasDefault && o[name] == nil {
				o[name] = property.applyDefaults(property.intendedDefault())
			}
		}
	}

	return v
}

// intendedDefault returns the default, as a string if it merely lacks quotes.
func (m *model) intendedDefault() any {
	isUnquoted := hasType("number", m.Default) || hasType("boolean", m.Default)
	if m.Type == "string" && isUnquoted {
		return fmt.Sprint(m.Default)
	}

	return m.Default
}

func (m *model) redact(v any) any {
	switch {
	case m == nil:
		return v
	case m.Sensitive:
		return nil
	default:
		return m.mapElements(v, (*model).redact)
	}
}

// isWritable reports whether a developer can set any part of the value.
func (m *model) isWritable() bool {
	writable := len(m.Properties) == 0
	for _, property := range m.Properties {
		writable = writable || property.isWritable()
	}

	return writable && !m.ReadOnly
}

// isRejected reports whether Radius rejects the schema, or every value of it.
func (m *model) isRejected() bool {
	if m == nil {
		return false
	}

	requiresReadOnly := false

	for name, property := range m.Properties {
		if property.isRejected() {
			return true
		}

		requiresReadOnly = requiresReadOnly || property.ReadOnly && m.requires(name)
	}

	rejects := func(v verdict) bool { return v.Rejected }
	invalidDefault := m.Default != nil && slices.ContainsFunc(m.validate(nil, m.Default), rejects)
	invalidSensitive := m.Sensitive && m.Type != "string" && m.Type != "object"
	invalidItems := m.Type == "array" && (m.Items == nil || m.Items.isRejected())
	unsatisfiable := m.isWritable() && requiresReadOnly
	additional, _ := m.Additional.(*model)

	return invalidDefault || invalidSensitive || invalidItems || unsatisfiable || additional.isRejected()
}

func (m *model) validate(path *value.Path, v any) []verdict {
	if m == nil || v == nil && m.Nullable {
		return nil
	}

	inEnum := m.Enum == nil || slices.Contains(m.Enum, v)
	if !hasType(m.Type, v) || !inEnum {
		return []verdict{{path.String(), true}}
	}

	var verdicts []verdict

	switch v := v.(type) {
	case object:
		for _, name := range m.Required {
			nullable := m.element(name) != nil && m.element(name).Nullable
			if element, isPresent := v[name]; !isPresent || element == nil && !nullable {
				verdicts = append(verdicts, verdict{path.Child(name).String(), true})
			}
		}

		for key, element := range v {
			verdicts = append(verdicts, m.validateElement(path.Child(key), element)...)
		}

	case []any:
		for i, element := range v {
			verdicts = append(verdicts, m.Items.validate(path.Item(i), element)...)
		}
	}

	return verdicts
}

// validateElement validates the element of an object whose key is the last step of path.
func (m *model) validateElement(path *value.Path, v any) []verdict {
	element := m.element(path.Key)
	_, isMap := m.Additional.(*model)
	_, isClosed := m.Additional.(bool)
	isUndeclared := element == nil && m.Properties != nil && !m.requires(path.Key)

	switch {
	case v == nil && !isMap:
		return nil
	case element == nil && isClosed:
		return []verdict{{path.String(), true}}
	case isUndeclared:
		return []verdict{{path.String(), false}}
	case element != nil && element.ReadOnly:
		return append(element.validate(path, v), verdict{path.String(), false})
	default:
		return element.validate(path, v)
	}
}

func hasType(name string, v any) bool {
	switch v := v.(type) {
	case string:
		return name == "string"
	case float64:
		return name == "number" || name == "integer" && v == float64(int(v))
	case bool:
		return name == "boolean"
	case object:
		return name == "object"
	case []any:
		return name == "array"
	default:
		return false
	}
}

var (
	propertyNames = rapid.SliceOfNDistinct(rapid.SampledFrom([]string{"a", "b", "c.d"}), 1, 3, rapid.ID)

	scalars = map[string][]any{
		"string":  {"", "S", "s", "M"},
		"integer": {0.0, 1.0, 1e6},
		"number":  {0.0, 0.1},
		"boolean": {true, false},
	}
)

func oneIn(t *rapid.T, n int, label string) bool { return rapid.IntRange(1, n).Draw(t, label) == 1 }

// drawModel draws a schema, which may be invalid.
func drawModel(t *rapid.T, depth int) *model {
	types := []string{"string", "integer", "number", "boolean"}
	if depth > 0 {
		types = append(types, "array", "object", "object", "object", "object")
	}

	m := &model{Type: rapid.SampledFrom(types).Draw(t, "type")}

	switch {
	case m.Type == "array":
		if !oneIn(t, 10, "no items") {
			m.Items = drawModel(t, depth-1)
		}

	case m.Type != "object":
		if oneIn(t, 3, "enum") {
			m.Enum = scalars[m.Type][:2]
		}

	case oneIn(t, 4, "map"):
		m.Additional = drawModel(t, depth-1)
		if oneIn(t, 3, "required") {
			m.Required = []string{"a"}
		}

	case !oneIn(t, 5, "no properties"):
		drawProperties(t, m, depth-1)
	}

	return m
}

func drawProperties(t *rapid.T, m *model, depth int) {
	m.Properties, m.Required = map[string]*model{}, []string{}

	for _, name := range propertyNames.Draw(t, "properties") {
		property := drawModel(t, depth)
		m.Properties[name] = property

		if oneIn(t, 2, "default") {
			property.Default = drawValue(t, property)
		}

		if oneIn(t, 3, "required") {
			m.Required = append(m.Required, name)
		}

		switch rapid.IntRange(0, 6).Draw(t, "flag") {
		case 3:
			property.ReadOnly = true
		case 4:
			property.Nullable = true
		case 5:
			property.Sensitive = true
		}
	}

	if oneIn(t, 10, "undeclared") {
		m.Required = append(m.Required, "b")
	}

	if oneIn(t, 4, "closed") {
		m.Additional = false
	}

	slices.Sort(m.Required)
	m.Required = slices.Compact(m.Required)
}

// drawValue draws a value that mostly conforms to a schema.
func drawValue(t *rapid.T, m *model) any {
	if m == nil || oneIn(t, 10, "arbitrary") {
		return rapid.SampledFrom([]any{nil, "S", 1.0, 0.1, true, object{"a": "S"}, []any{"S"}}).Draw(t, "value")
	}

	switch m.Type {
	case "object":
		o := object{}
		for _, key := range propertyNames.Draw(t, "keys") {
			o[key] = drawValue(t, m.element(key))
		}

		return o

	case "array":
		return []any{drawValue(t, m.Items), drawValue(t, m.Items)}
	default:
		return rapid.SampledFrom(scalars[m.Type]).Draw(t, "scalar")
	}
}
