// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package module

import (
	"maps"
	"path"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/ext/typeexpr"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/source"
)

// A terraformFile is a parsed .tf file.
type terraformFile struct {
	source *source.File
	blocks hclsyntax.Blocks
}

func (p *parsedFiles) addTerraform(src *source.File) *diag.Diagnostic {
	file, diags := hclsyntax.ParseConfig([]byte(src.Text), src.Name, hcl.InitialPos)

	body, ok := file.Body.(*hclsyntax.Body)
	if !ok || diags.HasErrors() {
		subject := diags[0].Subject
		return diag.Errorf(source.ErrSyntax, src.Range(subject.Start.Byte, subject.End.Byte), "%s", diags[0].Detail)
	}

	p.terraform = append(p.terraform, terraformFile{source: src, blocks: body.Blocks})

	return nil
}

// readTerraform returns the interface of a Terraform module.
func readTerraform(files []terraformFile) *Module {
	m, locals := newModule(Terraform), hclsyntax.Attributes{}

	for _, file := range overridesLast(files) {
		for _, block := range file.blocks {
			switch {
			case block.Type == "locals":
				maps.Copy(locals, block.Body.Attributes)
			case len(block.Labels) != 1:
			case block.Type == "variable":
				m.mergeVariable(file.source, block, locals)
			case block.Type == "output":
				m.Outputs = append(m.Outputs, block.Labels[0])
			}
		}
	}

	return m
}

// overridesLast returns the files in the order in which Terraform merges them. See
// https://developer.hashicorp.com/terraform/language/files/override.
func overridesLast(files []terraformFile) []terraformFile {
	var primary, overrides []terraformFile

	for _, file := range files {
		if name := path.Base(file.source.Name); name == "override.tf" || strings.HasSuffix(name, "_override.tf") {
			overrides = append(overrides, file)
		} else {
			primary = append(primary, file)
		}
	}

	return append(primary, overrides...)
}

// mergeVariable declares a variable, or overrides the arguments of its earlier declaration.
func (m *Module) mergeVariable(file *source.File, block *hclsyntax.Block, locals hclsyntax.Attributes) {
	name := block.Labels[0]

	if m.Inputs[name] == nil {
		declared := &variable{
			name: name, constraint: cty.DynamicPseudoType, validations: validationsOf(file, block), locals: locals,
		}
		m.addInput(name, &Input{Required: true, variable: declared})
	}

	input := m.Inputs[name]

	if block.Body.Attributes["default"] != nil {
		input.Required = false
	}

	if argument := block.Body.Attributes["type"]; argument != nil {
		input.variable.constraint, input.variable.defaults = parseConstraint(argument.Expr)
	}
}

// parseConstraint returns a type constraint and the defaults of its optional attributes, if any. A
// constraint that is not understood accepts any value.
func parseConstraint(expr hcl.Expression) (cty.Type, *typeexpr.Defaults) {
	// Terraform still accepts these shorthands of version 0.11.
	switch hcl.ExprAsKeyword(expr) {
	case "list":
		return cty.List(cty.DynamicPseudoType), nil
	case "map":
		return cty.Map(cty.DynamicPseudoType), nil
	}

	constraint, defaults, diags := typeexpr.TypeConstraintWithDefaults(expr)
	if diags.HasErrors() {
		return cty.DynamicPseudoType, nil
	}

	return constraint, defaults
}
