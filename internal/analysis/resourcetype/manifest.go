// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package resourcetype

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/schema"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/yaml"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// A Manifest is a parsed manifest file. It is immutable.
type Manifest struct {
	// Types lists its types, including invalid ones. The parts of a type that could not be read
	// accept any value.
	Types []*Type

	// Diagnostics lists its problems in source order.
	Diagnostics diag.Diagnostics
}

// The formats of names. Radius validates them in pkg/cli/manifest/validation.go.
var (
	namespaceFormat  = regexp.MustCompile(`^[A-Z][A-Za-z0-9]*\.[A-Z][A-Za-z0-9]*$`)
	typeNameFormat   = regexp.MustCompile(`^[A-Za-z0-9]+$`)
	apiVersionFormat = regexp.MustCompile(`^\d{4}-\d\d-\d\d(-preview)?$`)
)

// Parse parses a manifest in YAML or JSON. Its structure is defined by pkg/cli/manifest/manifest.go
// in Radius.
func Parse(file *source.File) *Manifest {
	documents, syntaxErrors := yaml.Parse(file)

	p := &manifestParser{file: file, diags: syntaxErrors, schemas: map[*source.Object]*schema.Schema{}}

	if file.HasBOM {
		p.errorf(file.Point(1, 1), "Radius rejects a manifest that starts with a byte order mark. "+
			"Save the file as UTF-8 without one.")
	}

	var types []*Type

	if len(documents) == 0 && len(syntaxErrors) > 0 {
		for _, name := range salvageTypeNames(file) {
			s := p.withCommon(&schema.Schema{})
			types = append(types, &Type{Name: name, Range: syntaxErrors[0].Range, Schema: s})
		}
	} else {
		types = p.parseManifest(documents)
	}

	return &Manifest{Types: types, Diagnostics: p.diags.SortedUnique()}
}

type manifestParser struct {
	file     *source.File
	typeName string // the type being parsed, if any
	diags    diag.Diagnostics

	// schemas caches parsed schemas, so that an anchored one is reported on only once.
	schemas map[*source.Object]*schema.Schema
}

// errorf reports a reason for which Radius rejects the manifest.
func (p *manifestParser) errorf(rng diag.Range, format string, args ...any) *diag.Diagnostic {
	d := diag.Errorf(ErrInvalid, rng, format, args...)
	d.ResourceType = p.typeName
	p.diags = append(p.diags, d)

	return d
}

func (p *manifestParser) parseManifest(documents []source.Node) []*Type {
	root := source.Node{Range: p.file.Point(1, 1)}
	if len(documents) > 0 {
		root = documents[0]
	}

	known := []string{"namespace", "types", "location"}

	fields, unknown := p.fields(root, known, nil)
	if !fields["namespace"].Exists() || !fields["types"].Exists() {
		p.errorf(root.Range, `This is not the manifest of a resource type: it needs a "namespace" and "types".`)
		return nil
	}

	p.rejectKeys(root, unknown, known)

	if len(documents) > 1 {
		p.errorf(documents[1].Range, "A manifest must contain only one document. "+
			"Move the second document to a separate file.")
	}

	namespace := p.stringField(fields, "namespace")
	if namespace != "" && !namespaceFormat.MatchString(namespace) {
		p.errorf(fields["namespace"].Range,
			"A namespace must be two capitalized words with a dot between them, such as Acme.Data, not %s.",
			diag.Quote(namespace))
	}

	var types []*Type
	for name, definition := range p.field(fields, "types", value.KindObject).Fields() {
		types = append(types, p.parseType(namespace, name, definition))
	}

	return types
}

func (p *manifestParser) parseType(namespace, name string, definition source.Node) *Type {
	p.typeName = namespace + "/" + name[strings.LastIndexByte(name, '/')+1:]

	if !typeNameFormat.MatchString(name) {
		p.errorf(definition.Key,
			"A type name must have only letters and digits, and no namespace: Radius rejects %s.", diag.Quote(name))
	} else if !unicode.IsLower(rune(name[0])) {
		p.errorf(definition.Key,
			"A type name must start with a lowercase letter: Radius rejects %s.", diag.Quote(name))
	}

	fields, valid := p.strictFields(name, definition, "apiVersions", "defaultApiVersion", "capabilities", "description")
	if valid && !fields["apiVersions"].Exists() {
		p.errorf(definition.Key, `The type needs an entry in "apiVersions", such as 2026-01-01-preview.`)
	}

	t := &Type{
		Name:     p.typeName,
		Range:    definition.Key,
		Manual:   p.parseCapabilities(p.field(fields, "capabilities", value.KindArray)),
		Versions: p.parseVersions(p.field(fields, "apiVersions", value.KindObject)),
	}

	// The tilde sorts a stable version after the preview of the same date.
	versions := slices.SortedFunc(maps.Keys(t.Versions), func(a, b string) int { return cmp.Compare(a+"~", b+"~") })

	for _, version := range versions {
		if secrets := t.Versions[version].Properties["secrets"]; secrets != nil && !t.Manual {
			p.checkSecrets(secrets)
		}
	}

	preferred := p.stringField(fields, "defaultApiVersion")
	if preferred != "" && t.Versions[preferred] == nil {
		p.errorf(fields["defaultApiVersion"].Range, "The type has no API version %s.", diag.Quote(preferred)).
			Suggest(preferred, versions)
	}

	if len(versions) == 0 {
		t.Schema = p.withCommon(&schema.Schema{})
	} else {
		t.Schema = cmp.Or(t.Versions[preferred], t.Versions[versions[len(versions)-1]])
	}

	return t
}

// parseCapabilities reports whether the list includes ManualResourceProvisioning.
func (p *manifestParser) parseCapabilities(list source.Node) (manual bool) {
	for _, capability := range list.Items() {
		if capability.Value == value.String("ManualResourceProvisioning") {
			manual = true
			continue
		}

		p.errorf(capability.Range, "Radius rejects the capability %s. Remove it. "+
			"The only supported capability is ManualResourceProvisioning.",
			diag.Quote(value.Format(capability.Value)))
	}

	return manual
}

func (p *manifestParser) parseVersions(versions source.Node) map[string]*schema.Schema {
	outdented := versions.Get("schema")
	if outdented.Exists() {
		p.errorf(outdented.Key, `"schema" must be nested in the preceding key. Indent "schema" further.`)
	}

	schemas := map[string]*schema.Schema{}

	for name, version := range versions.Fields() {
		if name == "schema" {
			continue
		}

		if !apiVersionFormat.MatchString(name) {
			p.errorf(version.Key, "An API version must be a date, "+
				"such as 2026-01-01-preview, not %s.", diag.Quote(name))
		}

		fields, valid := p.strictFields(name, version, "schema")
		definition := fields["schema"]

		switch {
		case definition.Exists():
		case outdented.Exists():
			definition = outdented
		case valid:
			p.errorf(version.Key, `The API version needs a "schema".`)
		case version.IsObject():
			definition = version // the "schema" line itself may be what is missing
		}

		schemas[name] = p.withCommon(p.parseSchema("schema", definition, nil))
	}

	return schemas
}

// A fieldSet holds the elements of a mapping that have known keys and are not null.
type fieldSet map[string]source.Node

// fields returns the elements of a mapping that have known keys, and the keys that are neither
// known nor ignored. It reports a misspelled key, and then treats it as the intended one.
func (p *manifestParser) fields(mapping source.Node, known, ignored []string) (fields fieldSet, unknown []string) {
	fields = fieldSet{}

	for key, element := range mapping.Fields() {
		if slices.Contains(ignored, key) {
			continue
		}

		intended := diag.Closest(key, known)
		if intended == "" {
			unknown = append(unknown, key)
			continue
		}

		if intended != key {
			p.errorf(element.Key, "Unknown key %s.", diag.Quote(key)).Suggest(key, known)
		}

		isShadowed := intended != key && mapping.Get(intended).Exists()
		if !value.IsNull(element.Value) && !isShadowed {
			fields[intended] = element
		}
	}

	return fields, unknown
}

// strictFields is like [manifestParser.fields] for the mapping with the given name, but reports
// unknown keys too. valid is false if anything has been reported about it.
func (p *manifestParser) strictFields(name string, mapping source.Node, known ...string) (fields fieldSet, valid bool) {
	before := len(p.diags)

	p.expect(name, mapping, value.KindObject, "an object")
	fields, unknown := p.fields(mapping, known, nil)
	p.rejectKeys(mapping, unknown, known)

	return fields, len(p.diags) == before && !value.IsDeferred(mapping.Value)
}

func (p *manifestParser) rejectKeys(mapping source.Node, unknown, known []string) {
	if len(unknown) > 0 {
		p.errorf(mapping.Get(unknown[0]).Key, "Only %s is allowed here, not %s: check the indentation.",
			diag.QuotedList(known, "or"), diag.QuotedList(unknown, "and"))
	}
}

// expect returns n if it has the given kind. Otherwise it returns the zero node, and reports n
// unless it is null or has been reported already.
func (p *manifestParser) expect(name string, n source.Node, kind value.Kind, description string) source.Node {
	if value.IsNull(n.Value) || value.IsDeferred(n.Value) {
		return source.Node{}
	}

	if n.Value.Kind() != kind {
		p.errorf(n.Key, "%s must be %s.", diag.Quote(name), description)
		return source.Node{}
	}

	return n
}

// field returns a field that must have the given kind, or the zero node.
func (p *manifestParser) field(fields fieldSet, name string, kind value.Kind) source.Node {
	return p.expect(name, fields[name], kind, diag.KindName(kind))
}

// stringField returns a field that must be a string, or "".
func (p *manifestParser) stringField(fields fieldSet, name string) string {
	s, _ := p.field(fields, name, value.KindString).AsString()
	return s
}

// boolField returns a field that must be a boolean, or false.
func (p *manifestParser) boolField(fields fieldSet, name string) bool {
	return p.expect(name, fields[name], value.KindBool, "true or false").Value == value.Bool(true)
}
