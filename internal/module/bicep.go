// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package module

import (
	"strings"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/bicep/eval"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/bicep/syntax"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/resourcetype"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

func (m *Module) parseBicep(src *source.File) *diag.Diagnostic {
	file := syntax.Parse(src)
	if len(file.Errors) > 0 {
		return file.Errors[0]
	}

	evaluator := eval.New(file, eval.Config{})

	for _, param := range syntax.DeclsOf[*syntax.Param](file) {
		t := evaluator.TypeOf(param)
		m.addInput(param.Symbol(), bicepSchema(t.Kind, t.Allowed), t.Nullable || param.Default != nil)
	}

	for _, output := range syntax.DeclsOf[*syntax.Output](file) {
		m.Outputs = append(m.Outputs, output.Symbol())
	}

	return nil
}

func bicepSchema(kind value.Kind, allowed value.List) resourcetype.Schema {
	return resourcetype.Schema{Kind: kind, Integer: kind == value.KindNumber, Enum: allowed}
}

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

// parseTemplate reads the ARM template that a Bicep module compiles to.
func (m *Module) parseTemplate(file *source.File) *diag.Diagnostic {
	template, err := file.JSON()
	if err != nil {
		return err
	}

	for name, parameter := range template.Get("parameters").Fields() {
		definition, nullable := resolveRef(parameter, template.Get("definitions"))
		kind := templateKinds[strings.ToLower(value.Format(definition.Get("type").Value))]

		// The allowed values of an array constrain its elements.
		var allowed value.List
		if kind != value.KindArray {
			for _, item := range definition.Get("allowedValues").Items() {
				allowed = append(allowed, item.Value)
			}
		}

		m.addInput(name, bicepSchema(kind, allowed), nullable || parameter.Get("defaultValue").Exists())
	}

	m.Outputs = append(m.Outputs, template.Get("outputs").Keys()...)

	return nil
}

// resolveRef follows a chain of $ref to its end, and reports whether any link is nullable.
func resolveRef(definition, definitions source.Node) (resolved source.Node, nullable bool) {
	visited := map[string]bool{}

	for {
		nullable = nullable || definition.Get("nullable").Value == value.Bool(true)

		ref, ok := definition.Get("$ref").AsString()
		if !ok || visited[ref] {
			return definition, nullable
		}

		visited[ref] = true
		definition = definitions.Get(strings.TrimPrefix(ref, "#/definitions/"))
	}
}
