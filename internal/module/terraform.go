// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package module

import (
	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/resourcetype"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// terraformKinds maps the outermost keyword of a type constraint to its kind.
var terraformKinds = map[string]value.Kind{
	"string": value.KindString,
	"number": value.KindNumber,
	"bool":   value.KindBool,
	"object": value.KindObject,
	"map":    value.KindObject,
	"list":   value.KindArray,
	"set":    value.KindArray,
	"tuple":  value.KindArray,
}

func (m *Module) parseTerraform(src *source.File) *diag.Diagnostic {
	file, diags := hclsyntax.ParseConfig([]byte(src.Text), src.Name, hcl.InitialPos)

	body, ok := file.Body.(*hclsyntax.Body)
	if !ok || diags.HasErrors() {
		subject := diags[0].Subject
		return diag.Errorf(source.ErrSyntax, src.Range(subject.Start.Byte, subject.End.Byte), "%s", diags[0].Detail)
	}

	m.Language = Terraform

	for _, block := range body.Blocks {
		if len(block.Labels) != 1 {
			continue
		}

		switch name, attributes := block.Labels[0], block.Body.Attributes; block.Type {
		case "variable":
			schema := resourcetype.Schema{Kind: constraintKind(attributes["type"])}
			m.addInput(name, schema, attributes["default"] != nil)
		case "output":
			m.Outputs = append(m.Outputs, name)
		}
	}

	return nil
}

// constraintKind returns the kind that the type argument of a variable requires. The argument may
// be nil.
func constraintKind(argument *hclsyntax.Attribute) value.Kind {
	if argument == nil {
		return value.KindAny
	}

	if call, diags := hcl.ExprCall(argument.Expr); !diags.HasErrors() {
		return terraformKinds[call.Name]
	}

	return terraformKinds[hcl.ExprAsKeyword(argument.Expr)]
}
