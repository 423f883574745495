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
	hcljson "github.com/hashicorp/hcl/v2/json"
	"github.com/zclconf/go-cty/cty"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// The parts of a file and of its blocks that make up the interface of a module.
var (
	fileSchema = &hcl.BodySchema{
		Blocks: []hcl.BlockHeaderSchema{
			{Type: "terraform"},
			{Type: "locals"},
			{Type: "variable", LabelNames: []string{"name"}},
			{Type: "output", LabelNames: []string{"name"}},
		},
	}

	settingsSchema = &hcl.BodySchema{Blocks: []hcl.BlockHeaderSchema{{Type: "required_providers"}}}

	variableSchema = &hcl.BodySchema{
		Attributes: []hcl.AttributeSchema{{Name: "type"}, {Name: "default"}, {Name: "sensitive"}},
		Blocks:     []hcl.BlockHeaderSchema{{Type: "validation"}},
	}

	outputSchema = &hcl.BodySchema{Attributes: []hcl.AttributeSchema{{Name: "value"}, {Name: "sensitive"}}}
)

// A terraformFile is a parsed .tf or .tf.json file.
type terraformFile struct {
	source *source.File
	body   hcl.Body
}

func (p *parsedFiles) addTerraform(src *source.File) *diag.Diagnostic {
	file, diags := hclsyntax.ParseConfig([]byte(src.Text), src.Name, hcl.InitialPos)
	return p.addHCL(src, file, diags)
}

func (p *parsedFiles) addTerraformJSON(src *source.File) *diag.Diagnostic {
	file, diags := hcljson.Parse([]byte(src.Text), src.Name)
	return p.addHCL(src, file, diags)
}

// addHCL adds the result of parsing src, or returns its first error.
func (p *parsedFiles) addHCL(src *source.File, file *hcl.File, diags hcl.Diagnostics) *diag.Diagnostic {
	if diags.HasErrors() {
		subject := diags[0].Subject
		return diag.Errorf(source.ErrSyntax, src.Range(subject.Start.Byte, subject.End.Byte), "%s", diags[0].Detail)
	}

	p.terraform = append(p.terraform, terraformFile{source: src, body: file.Body})

	return nil
}

// readTerraform returns the interface of a Terraform module. It skips malformed blocks.
func readTerraform(files []terraformFile) *Module {
	m, locals := newModule(Terraform), hcl.Attributes{}

	for _, file := range overridesLast(files) {
		content, _, _ := file.body.PartialContent(fileSchema)

		for _, block := range content.Blocks {
			switch block.Type {
			case "terraform":
				m.RequiresProvider = m.RequiresProvider || requiresProvider(block)
			case "locals":
				attributes, _ := block.Body.JustAttributes()
				maps.Copy(locals, attributes)
			case "variable":
				m.mergeVariable(file.source, block, locals)
			case "output":
				m.mergeOutput(block)
			}
		}
	}

	return m
}

// requiresProvider reports whether a terraform block requires this provider. The local name, the
// host and the namespace do not matter, because a private registry may publish it too.
func requiresProvider(settings *hcl.Block) bool {
	content, _, _ := settings.Body.PartialContent(settingsSchema)

	for _, block := range content.Blocks {
		requirements, _ := block.Body.JustAttributes()

		for _, requirement := range requirements {
			if strings.EqualFold(path.Base(providerSource(requirement.Expr)), "paramresolver") {
				return true
			}
		}
	}

	return false
}

// providerSource returns the source in a provider requirement, or "". The requirement cannot be
// evaluated as a whole, because its configuration_aliases are references.
func providerSource(requirement hcl.Expression) string {
	pairs, _ := hcl.ExprMap(requirement)

	for _, pair := range pairs {
		key, _ := pair.Key.Value(nil)
		address, _ := pair.Value.Value(nil)
		isString := address.Type() == cty.String && address.IsKnown() && !address.IsNull()

		if isString && key.RawEquals(cty.StringVal("source")) {
			return address.AsString()
		}
	}

	return ""
}

// overridesLast returns the files in the order in which Terraform merges them. See
// https://developer.hashicorp.com/terraform/language/files/override.
func overridesLast(files []terraformFile) []terraformFile {
	var primary, overrides []terraformFile

	for _, file := range files {
		name := strings.TrimSuffix(path.Base(file.source.Name), ".json")
		if name == "override.tf" || strings.HasSuffix(name, "_override.tf") {
			overrides = append(overrides, file)
		} else {
			primary = append(primary, file)
		}
	}

	return append(primary, overrides...)
}

// mergeVariable declares a variable, or overrides the arguments of its earlier declaration.
func (m *Module) mergeVariable(file *source.File, block *hcl.Block, locals hcl.Attributes) {
	name := block.Labels[0]
	content, _, _ := block.Body.PartialContent(variableSchema)

	if m.Inputs[name] == nil {
		declared := &variable{
			name: name, constraint: cty.DynamicPseudoType, validations: validationsOf(file, content), locals: locals,
		}
		m.addInput(name, &Input{Required: true, variable: declared})
	}

	input := m.Inputs[name]

	if content.Attributes["default"] != nil {
		input.Required = false
	}

	if argument := content.Attributes["sensitive"]; argument != nil {
		input.Sensitive = isTrue(argument.Expr)
	}

	if argument := content.Attributes["type"]; argument != nil {
		input.variable.constraint, input.variable.defaults = parseConstraint(argument.Expr)
	}
}

// mergeOutput declares an output, or overrides the arguments of its earlier declaration.
func (m *Module) mergeOutput(block *hcl.Block) {
	name := block.Labels[0]
	content, _, _ := block.Body.PartialContent(outputSchema)
	output := m.Outputs[name]

	if argument := content.Attributes["sensitive"]; argument != nil {
		output.Sensitive = isTrue(argument.Expr)
	}

	if argument := content.Attributes["value"]; argument != nil && name == ResultOutput {
		output.Shape = expressionShape(argument.Expr)
	}

	m.Outputs[name] = output
}

func isTrue(expr hcl.Expression) bool {
	v, _ := expr.Value(nil) // unknown after an error
	return v.RawEquals(cty.True) || v.RawEquals(cty.StringVal("true"))
}

// expressionShape returns the [Output.Shape] of an expression.
func expressionShape(expr hcl.Expression) value.Value {
	pairs, diags := hcl.ExprMap(expr)
	if diags.HasErrors() {
		return &value.Deferred{}
	}

	shape := value.Map{}

	for _, pair := range pairs {
		key, diags := pair.Key.Value(&hcl.EvalContext{})
		if diags.HasErrors() || key.Type() != cty.String || key.IsNull() {
			return &value.Deferred{}
		}

		shape[key.AsString()] = expressionShape(pair.Value)
	}

	return shape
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
