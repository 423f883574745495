// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package resourcetype

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/schema"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// This file parses the schemas in a manifest. The restrictions that it enforces are those of
// pkg/schema/validator.go in Radius.

var (
	// keywords are the schema keywords that this package interprets.
	keywords = []string{
		"type", "properties", "required", "readOnly", "enum", "items", "default", "additionalProperties", "nullable",
		"x-radius-sensitive", "minimum", "maximum", "exclusiveMinimum", "exclusiveMaximum", "minLength", "maxLength",
		"pattern", "minItems", "maxItems", "uniqueItems", "minProperties", "maxProperties",
	}

	// rejectedKeywords are the ones for which Radius rejects a type.
	rejectedKeywords = []string{"$ref", "allOf", "anyOf", "oneOf", "not", "const", "discriminator"}

	// typeNames are the values of the keyword "type".
	typeNames = []string{"string", "integer", "number", "boolean", "object", "array"}

	kindByTypeName = map[string]value.Kind{
		"string":  value.KindString,
		"integer": value.KindNumber,
		"number":  value.KindNumber,
		"boolean": value.KindBool,
		"object":  value.KindObject,
		"array":   value.KindArray,
	}

	// foreignTypeNames translates the names that types have in other languages.
	foreignTypeNames = map[string]string{"map": "object", "list": "array", "enum": "string"}

	// ignoredKeywords are valid, and must not be taken for misspellings of [keywords].
	ignoredKeywords = []string{
		"description", "title", "example", "format", "multipleOf", "writeOnly", "deprecated", "externalDocs", "xml",
		"allowEmptyValue",
	}
)

// parseSchema parses the schema with the given key. path leads from the properties of a resource to
// the value that the schema describes.
func (p *manifestParser) parseSchema(key string, definition source.Node, path *value.Path) *schema.Schema {
	s := &schema.Schema{Range: definition.Key}

	mapping := p.expect(key, definition, value.KindObject, "an object, such as { type: string }")
	if object, ok := mapping.Value.(*source.Object); ok {
		if aliased := p.schemas[object]; aliased != nil {
			*s = *aliased
			s.Range = definition.Key

			return s
		}

		p.schemas[object] = s
	}

	for _, keyword := range rejectedKeywords {
		if n := mapping.Get(keyword); !value.IsNull(n.Value) {
			p.errorf(n.Key, "Radius rejects %s in the schema of a resource type.", diag.Quote(keyword))
			return s
		}
	}

	fields, unknown := p.fields(p.withoutExtensions(mapping), keywords, ignoredKeywords)
	for _, keyword := range unknown {
		p.errorf(mapping.Get(keyword).Key, "A schema has no keyword %s. Radius rejects the type.", diag.Quote(keyword)).
			Suggest(keyword, ignoredKeywords).
			OrAdvise(`If it marks a secret, write x-radius-sensitive. ` +
				`If it is a property, move it into "properties". Otherwise, remove it.`)
	}

	s.ReadOnly = p.boolField(fields, "readOnly")
	s.Nullable = p.boolField(fields, "nullable")

	p.parseTypeKeyword(s, fields["type"], path)
	p.parseSensitive(s, fields)
	p.parseItems(s, fields["items"], path)
	p.parseProperties(s, fields, path)
	p.parseAdditional(s, fields["additionalProperties"], path)
	p.parseRequired(s, fields["required"], path)
	p.parseEnum(s, p.field(fields, "enum", value.KindArray))
	p.parseLimits(s, fields)
	s.Default = p.parseSample(s, "default", fields["default"])
	p.parseSample(s, "example", mapping.Get("example"))

	for _, keyword := range []string{"description", "title", "format"} {
		p.expect(keyword, mapping.Get(keyword), value.KindString, "a string")
	}

	return s
}

// withoutExtensions returns a schema without the "x-" keys that Radius ignores. It warns about one
// that resembles an extension of Radius.
func (p *manifestParser) withoutExtensions(mapping source.Node) source.Node {
	const prefix = "x-"

	kept := source.NewObject()

	for key, element := range mapping.Fields() {
		if !strings.HasPrefix(key, prefix) || slices.Contains(keywords, key) {
			kept.Fields[key] = element
		} else if similar := diag.Closest(key, keywords); strings.HasPrefix(similar, prefix) {
			d := p.errorf(element.Key, "Radius ignores %s.", diag.Quote(key))
			d.Severity, d.Cause, d.Suggestion = diag.Warning, ErrIgnoredExtension, similar
		}
	}

	return mapping.WithValue(kept)
}

func (p *manifestParser) parseLimits(s *schema.Schema, fields fieldSet) {
	s.Limits = schema.Limits{
		Number: schema.Interval{
			Min:          p.field(fields, "minimum", value.KindNumber).Value,
			Max:          p.field(fields, "maximum", value.KindNumber).Value,
			ExclusiveMin: p.boolField(fields, "exclusiveMinimum"),
			ExclusiveMax: p.boolField(fields, "exclusiveMaximum"),
		},
		Characters:  p.parseLength(fields, "minLength", "maxLength"),
		Items:       p.parseLength(fields, "minItems", "maxItems"),
		Properties:  p.parseLength(fields, "minProperties", "maxProperties"),
		Pattern:     p.parsePattern(s, p.field(fields, "pattern", value.KindString)),
		UniqueItems: p.boolField(fields, "uniqueItems"),
	}
}

func (p *manifestParser) parseLength(fields fieldSet, minKeyword, maxKeyword string) schema.Interval {
	bound := func(keyword string) value.Value {
		n := p.field(fields, keyword, value.KindNumber)

		if number, ok := n.Value.(value.Number); ok && (!number.IsInt() || number.Float().Sign() < 0) {
			p.errorf(n.Range, "%q must be a non-negative integer.", keyword)
			return nil
		}

		return n.Value
	}

	return schema.Interval{Min: bound(minKeyword), Max: bound(maxKeyword)}
}

// codePointEscape matches the one piece of ECMAScript syntax that Radius translates for Go.
var codePointEscape = regexp.MustCompile(`\\u([[:xdigit:]]{4})`)

// parsePattern returns the compiled pattern of s, or nil if it is absent or invalid.
func (p *manifestParser) parsePattern(s *schema.Schema, n source.Node) *regexp.Regexp {
	expression, ok := n.AsString()
	if !ok {
		return nil
	}

	pattern, err := regexp.Compile(codePointEscape.ReplaceAllString(expression, `\x{$1}`))
	if err != nil && s.Kind == value.KindString {
		p.errorf(n.Range, "Radius rejects the type: the pattern must be valid in RE2 syntax, "+
			"which has neither lookarounds nor backreferences.")
	}

	return pattern
}

func (p *manifestParser) parseTypeKeyword(s *schema.Schema, n source.Node, path *value.Path) {
	n = p.expect("type", n, value.KindString, `one name, such as string. For null, add "nullable: true"`)

	name, ok := n.AsString()
	if !ok {
		return
	}

	// Radius allows the type "any" in this one place.
	if name == "any" && slices.Contains(path.Steps(), value.Step{Key: "platformOptions"}) {
		return
	}

	if !slices.Contains(typeNames, name) {
		d := p.errorf(n.Range, "The type must be %s, not %s.", diag.List(typeNames, "or"), diag.Quote(name))
		d.Suggestion = cmp.Or(foreignTypeNames[name], diag.Closest(name, typeNames))
		name = d.Suggestion
	}

	s.Kind, s.Integer = kindByTypeName[name], name == "integer"
}

func (p *manifestParser) parseSensitive(s *schema.Schema, fields fieldSet) {
	const keyword = "x-radius-sensitive"

	s.Sensitive = p.boolField(fields, keyword)

	canBeSensitive := s.Kind == value.KindAny || s.Kind == value.KindString || s.Kind == value.KindObject
	if s.Sensitive && !canBeSensitive {
		p.errorf(fields[keyword].Key, "Only a string or an object can be %q. Radius rejects the type.", keyword)
	}
}

func (p *manifestParser) parseItems(s *schema.Schema, items source.Node, path *value.Path) {
	if items.Exists() {
		s.Items = p.parseSchema("items", items, path.Item(0))
	} else if s.Kind == value.KindArray {
		p.errorf(s.Range, `An array needs "items", such as { type: string }. Radius rejects the type.`)
	}
}

// parseProperties sets s.Properties. It also moves a "required" list that is indented too far into
// fields.
func (p *manifestParser) parseProperties(s *schema.Schema, fields fieldSet, path *value.Path) {
	if !fields["properties"].Exists() {
		return
	}

	s.Properties = map[string]*schema.Schema{}

	for name, property := range p.field(fields, "properties", value.KindObject).Fields() {
		if name == "required" && property.IsArray() {
			p.errorf(property.Key, `"required" is inside the properties. Indent it less, next to "properties".`)
			fields[name] = property

			continue
		}

		if isOutdentedKeyword(name, property) {
			p.errorf(property.Key, "%s is indented like a property, and so must be an object, such as { type: "+
				"string }. If this key describes the preceding property, indent the key further.", diag.Quote(name))

			continue
		}

		if value.IsNull(property.Value) {
			p.errorf(property.Key, "%s needs a schema, such as { type: string }. Radius rejects the type.",
				diag.Quote(name))
		}

		s.Properties[name] = p.parseSchema(name, property, path.Child(name))
	}
}

// isOutdentedKeyword reports whether an element of "properties" looks like a keyword of a schema.
func isOutdentedKeyword(name string, element source.Node) bool {
	mayBeSchema := element.IsObject() || value.IsNull(element.Value) || value.IsDeferred(element.Value)
	return !mayBeSchema && (slices.Contains(keywords, name) || slices.Contains(ignoredKeywords, name))
}

func (p *manifestParser) parseAdditional(s *schema.Schema, additional source.Node, path *value.Path) {
	const keyword = "additionalProperties"

	s.Closed = additional.Value == value.Bool(false)
	if s.Closed || !additional.Exists() {
		return
	}

	s.Additional = p.parseSchema(keyword, additional, path.Child(keyword))

	constrains := func(key string) bool { return additional.Get(key).Exists() }
	isUntyped := additional.IsObject() &&
		!slices.ContainsFunc([]string{"type", "items", "properties", keyword, "$ref"}, constrains)

	switch {
	case len(s.Properties) > 0:
		p.errorf(additional.Key, `An object can have either "properties" or %q. `+
			"Radius rejects a type with both.", keyword)
	case path == nil:
		p.errorf(additional.Key, "Radius adds properties to every type, and so rejects %q at the top level. "+
			"Move the map into a property.", keyword)
	case isUntyped && path.Key != "platformOptions":
		p.errorf(additional.Key, "%q needs a type, such as { type: string }. Radius rejects the type.", keyword)
	}
}

func (p *manifestParser) parseRequired(s *schema.Schema, required source.Node, path *value.Path) {
	isRoot := path == nil

	for _, item := range p.expect("required", required, value.KindArray, "a list of names").Items() {
		name := value.Format(item.Value)
		if slices.Contains(s.Required, name) {
			p.errorf(item.Range, "%s is required twice. Radius rejects the type.", diag.Quote(name))
			continue
		}

		s.Required = append(s.Required, name)

		if property := s.Properties[name]; property != nil {
			// A nested object that only the recipe sets may well require its properties.
			if property.ReadOnly && (isRoot || s.IsWritable()) {
				p.errorf(item.Range, "%s is read-only, so developers cannot set it. "+
					"Remove the property from the required list.",
					diag.Quote(name))
			}

			continue
		}

		isMap := len(s.Properties) == 0 || s.Additional != nil
		isImplicit := isRoot && IsCommon(name)
		if !isMap && !isImplicit {
			d := p.errorf(item.Range, "%s is required, but is not declared.", diag.Quote(name)).Suggest(name, s.Names())
			d.Severity, d.Cause = diag.Warning, ErrUndeclaredRequired
		}
	}
}

func (p *manifestParser) parseEnum(s *schema.Schema, enum source.Node) {
	s.EnumRange = enum.Key
	s.Enum = p.parseValues(s, "enum", enum.Items())
}

// parseSample returns the default or the example of s, or nil. It must conform to s.
func (p *manifestParser) parseSample(s *schema.Schema, keyword string, n source.Node) value.Value {
	if value.IsNull(n.Value) || value.IsDeferred(n.Value) {
		return nil
	}

	sample := p.parseValues(s, keyword, []source.Node{n})[0]

	for _, violation := range s.Validate(sample, schema.NullIsAbsent) {
		if violation.IsRejected() {
			subject := value.PathOf(keyword).Join(violation.Path).String()

			d := p.errorf(n.At(violation.Path).Range, "Radius rejects the type: %s", violation.Describe(subject))
			d.Suggestion = violation.Suggestion
		}
	}

	return sample
}

// checkSecrets checks the property "secrets". Radius does so only after a recipe has run, in
// pkg/dynamicrp/backend/processor/dynamicresource.go.
func (p *manifestParser) checkSecrets(secrets *schema.Schema) {
	const consequence = " Otherwise, every deployment of the type fails."

	if secrets.Kind != value.KindObject && secrets.Kind != value.KindAny {
		p.errorf(secrets.Range, `The property "secrets" must be an object, or have another name.`+consequence)
	}

	for name, secret := range secrets.Properties {
		switch {
		case secret.Kind != value.KindString && secret.Kind != value.KindAny:
			p.errorf(secret.Range, `%s must be a string, like every property of "secrets".`+consequence,
				diag.Quote(name))
		case name == "name" && !secret.ReadOnly:
			p.errorf(secret.Range, `Radius sets "secrets.name", so it must be readOnly itself.`+consequence)
		}
	}
}

// parseValues returns the values of a keyword of s. YAML reads an unquoted 24.10 as the number
// 24.1. If s requires strings, parseValues reports the first such value, and returns each as the
// string that was meant.
func (p *manifestParser) parseValues(s *schema.Schema, keyword string, nodes []source.Node) value.List {
	var values value.List

	reported := false

	for _, n := range nodes {
		kind := n.Value.Kind()

		isUnquoted := s.Kind == value.KindString && (kind == value.KindNumber || kind == value.KindBool)
		if !isUnquoted {
			values = append(values, n.Value)
			continue
		}

		if !reported {
			p.errorf(n.Range, "This string needs quotes: in %q, YAML reads %s, and the type is string.",
				keyword, diag.KindName(kind))
		}

		reported = true
		values = append(values, value.String(p.file.Code(n.Range)))
	}

	return values
}

// withCommon returns the root schema of a type with the [commonProperties] added. A type may
// declare most of them, but not as something else.
func (p *manifestParser) withCommon(declared *schema.Schema) *schema.Schema {
	s := *declared
	s.Properties = maps.Clone(commonProperties)

	// An object without declared properties accepts any, and adding ours must not change that.
	if len(declared.Properties) == 0 && !s.Closed && s.Additional == nil {
		s.Additional = &schema.Schema{}
	}

	for name, property := range declared.Properties {
		if redefinesCommon(name, property) {
			p.errorf(property.Range, "Every resource has %s already, and Radius rejects a type that changes it. "+
				"Remove or rename the property.", diag.Quote(name))

			continue
		}

		s.Properties[name] = property
	}

	if !slices.Contains(s.Required, "environment") {
		s.Required = append(slices.Clip(s.Required), "environment")
	}

	return &s
}

func redefinesCommon(name string, property *schema.Schema) bool {
	switch common := commonProperties[name]; {
	case IsReserved(name):
		return true
	case common == nil || property.Kind == value.KindAny:
		return false
	case common.Additional != nil:
		return property.Additional == nil
	default:
		return property.Kind != common.Kind
	}
}
