// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package module

import (
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/bicep/eval"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/bicep/syntax"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/schema"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
)

func (p *parsedFiles) addBicep(src *source.File) *diag.Diagnostic {
	file := syntax.Parse(src)
	if len(file.Errors) > 0 {
		return file.Errors[0]
	}

	p.bicep = append(p.bicep, file)

	return nil
}

// readBicep returns the interface of a Bicep module. It takes imported and derived types from
// compiled, which may be empty.
func readBicep(files []*syntax.File, compiled *Module) *Module {
	m := newModule(Bicep)

	for _, file := range files {
		evaluator := eval.New(file, eval.Config{IgnoreDefaults: true})

		for _, param := range syntax.DeclsOf[*syntax.Param](file) {
			var fallback *schema.Schema
			if input := compiled.Inputs[param.Symbol()]; input != nil {
				fallback = input.schema
			}

			s := evaluator.ParamSchema(param, fallback)
			required := !s.Nullable && param.Default == nil
			m.addInput(param.Symbol(), &Input{Required: required, Sensitive: s.Sensitive, schema: s})
		}

		for _, decl := range syntax.DeclsOf[*syntax.Output](file) {
			output := Output{Sensitive: evaluator.IsSecure(decl)}
			if decl.Symbol() == ResultOutput {
				output.Shape = evaluator.Eval(decl.Value).Value
			}

			m.Outputs[decl.Symbol()] = output
		}
	}

	return m
}
