// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package module

import (
	"slices"
	"strings"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/schema"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// templateKinds maps the types of an ARM template, in lower case, to their kinds.
var templateKinds = map[string]value.Kind{
	"string":       value.KindString,
	"securestring": value.KindString,
	"int":          value.KindNumber,
	"bool":         value.KindBool,
	"object":       value.KindObject,
	"secureobject": value.KindObject,
	"array":        value.KindArray,
}

// readARM returns the interface of a Bicep module in its compiled form.
func readARM(templates []source.Node) *Module {
	m := newModule(Bicep)

	for _, template := range templates {
		types := templateTypes{template: template, schemas: map[diag.Range]*schema.Schema{}}

		for name, parameter := range template.Get("parameters").Fields() {
			s := types.schemaOf(parameter)
			optional := s.Nullable || parameter.Get("defaultValue").Exists()
			m.addInput(name, &Input{Required: !optional, Sensitive: types.isSecure(parameter), schema: s})
		}

		for name, definition := range template.Get("outputs").Fields() {
			output := Output{Sensitive: types.isSecure(definition)}
			if name == ResultOutput {
				output.Shape = templateShape(definition.Get("value"))
			}

			m.Outputs[name] = output
		}
	}

	return m
}

// templateShape returns the [Output.Shape] of a value in a template.
func templateShape(n source.Node) value.Value {
	isComputed := func(key string) bool { return key == "copy" || strings.HasPrefix(key, "[") }
	if !n.IsObject() || slices.ContainsFunc(n.Keys(), isComputed) {
		return &value.Deferred{}
	}

	shape := value.Map{}
	for key, element := range n.Fields() {
		shape[key] = templateShape(element)
	}

	return shape
}

// templateTypes translates the type definitions of an ARM template into schemas.
type templateTypes struct {
	template source.Node
	schemas  map[diag.Range]*schema.Schema // by definition; ends the recursion of a recursive type
}

func (t templateTypes) schemaOf(definition source.Node) *schema.Schema {
	if s := t.schemas[definition.Range]; s != nil {
		return s
	}

	s := schema.NewARM()
	t.schemas[definition.Range] = s

	for _, link := range slices.Backward(t.followRefs(definition)) {
		if name, ok := link.Get("type").AsString(); ok {
			s.SetKind(templateKinds[strings.ToLower(name)])
		}

		s.Nullable = s.Nullable || link.Get("nullable").Value == value.Bool(true)

		t.addProperties(s, link)
		t.addItems(s, link)
		s.AddLimits(link.Get)
		s.SetAllowed(link.Get("allowedValues"))
	}

	s.Nullable = s.Nullable || s.Kind == value.KindAny

	return s
}

// isSecure reports whether a definition has the type secureString or secureObject.
func (t templateTypes) isSecure(definition source.Node) bool {
	return slices.ContainsFunc(t.followRefs(definition), func(link source.Node) bool {
		name, _ := link.Get("type").AsString()
		return strings.HasPrefix(strings.ToLower(name), "secure")
	})
}

// followRefs returns a definition, followed by those that its chain of $ref leads to.
func (t templateTypes) followRefs(definition source.Node) []source.Node {
	chain, visited := []source.Node{definition}, map[string]bool{}

	for {
		ref, ok := definition.Get("$ref").AsString()
		if !ok || visited[ref] {
			return chain
		}

		visited[ref] = true
		definition = t.template.At(value.PathOf(strings.Split(ref, "/")[1:]...))
		chain = append(chain, definition)
	}
}

func (t templateTypes) addProperties(s *schema.Schema, definition source.Node) {
	discriminator := definition.Get("discriminator")

	if name, ok := discriminator.Get("propertyName").AsString(); ok {
		variants := map[string]*schema.Schema{}
		for tag, variant := range discriminator.Get("mapping").Fields() {
			variants[tag] = t.schemaOf(variant)
		}

		s.SetVariants(name, variants)

		return
	}

	for name, property := range definition.Get("properties").Fields() {
		s.AddProperty(name, t.schemaOf(property))
	}

	if additional := definition.Get("additionalProperties"); additional.IsObject() {
		s.Additional = t.schemaOf(additional)
	} else if additional.Value == value.Bool(false) {
		s.Closed = true
	}
}

func (t templateTypes) addItems(s *schema.Schema, definition source.Node) {
	for _, item := range definition.Get("prefixItems").Items() {
		s.PrefixItems = append(s.PrefixItems, t.schemaOf(item))
		s.Limits.Items.Min = value.Int(int64(len(s.PrefixItems)))
	}

	if items := definition.Get("items"); items.IsObject() {
		s.Items = t.schemaOf(items)
	} else if items.Value == value.Bool(false) {
		s.Limits.Items.Max = value.Int(int64(len(s.PrefixItems)))
	}
}
