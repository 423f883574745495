// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package module

import (
	"fmt"
	"strings"
	"unicode"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"
	"github.com/zclconf/go-cty/cty/convert"
	"github.com/zclconf/go-cty/cty/function"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/schema"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
)

// A validation is a validation block of a variable.
type validation struct {
	file               *source.File
	condition, message hclsyntax.Expression
}

// validationsOf returns the complete validation blocks in the block of a variable.
func validationsOf(file *source.File, declaration *hcl.BodyContent) []validation {
	var validations []validation

	for _, block := range declaration.Blocks {
		arguments, _ := block.Body.JustAttributes()

		condition, message := nativeExpression(arguments["condition"]), nativeExpression(arguments["error_message"])
		if condition != nil && message != nil {
			validations = append(validations, validation{file: file, condition: condition, message: message})
		}
	}

	return validations
}

// nativeExpression returns the expression of an argument. It returns nil if the argument is nil or
// in JSON syntax, which does not reveal the functions that it calls.
func nativeExpression(argument *hcl.Attribute) hclsyntax.Expression {
	if argument == nil {
		return nil
	}

	expr, _ := argument.Expr.(hclsyntax.Expression)

	return expr
}

// checkConditions returns a violation for each validation block whose condition is certainly false.
func (v *variable) checkConditions(argument cty.Value) []schema.Violation {
	var violations []schema.Violation

	for _, block := range v.validations {
		result, err := convert.Convert(v.scope(argument).evaluate(block.condition), cty.Bool)
		if err == nil && result.RawEquals(cty.False) {
			violations = append(violations,
				schema.Violation{Problem: schema.Unsatisfied, Reason: v.errorMessage(block)})
		}
	}

	return violations
}

// errorMessage returns the message of a block, quoted and on one line. The value of the variable
// may be a secret, so the parts that depend on it appear as source code.
func (v *variable) errorMessage(block validation) string {
	parts := []hclsyntax.Expression{block.message}
	if template, ok := block.message.(*hclsyntax.TemplateExpr); ok {
		parts = template.Parts
	}

	var message strings.Builder

	for _, part := range parts {
		result, err := convert.Convert(v.scope(cty.DynamicVal).evaluate(part), cty.String)
		if err == nil && result.IsKnown() && !result.IsNull() {
			message.WriteString(result.AsString())
		} else {
			fmt.Fprintf(&message, "${%s}", part.Range().SliceBytes([]byte(block.file.Text)))
		}
	}

	printable := strings.FieldsFunc(message.String(), func(r rune) bool { return r == ' ' || !unicode.IsPrint(r) })

	return `"` + strings.Join(printable, " ") + `"`
}

// A scope evaluates the expressions of a module. Anything that it has no value for is unknown.
type scope struct {
	values map[reference]cty.Value
	locals hcl.Attributes
}

// A reference is the start of a traversal, such as var.name.
type reference struct{ root, name string }

// scope returns a scope in which v has the given value. Other variables are unknown, because an
// environment or a developer may set them.
func (v *variable) scope(argument cty.Value) scope {
	return scope{values: map[reference]cty.Value{{"var", v.name}: argument}, locals: v.locals}
}

// evaluate returns the value of an expression, which is unknown if it cannot be evaluated.
//
// Nothing may be left undefined, because "can" and "try" would turn that error into a result.
func (s scope) evaluate(expr hclsyntax.Expression) cty.Value {
	if callsUnknownFunction(expr) {
		return cty.DynamicVal
	}

	objects := map[string]map[string]cty.Value{"var": {}, "local": {}}

	for _, traversal := range expr.Variables() {
		root := traversal.RootName()
		if objects[root] == nil || len(traversal) == 1 {
			return cty.DynamicVal
		}

		attribute, ok := traversal[1].(hcl.TraverseAttr)
		if !ok {
			return cty.DynamicVal
		}

		objects[root][attribute.Name] = s.lookup(reference{root, attribute.Name})
	}

	context := &hcl.EvalContext{Variables: map[string]cty.Value{}, Functions: functions}
	for root, attributes := range objects {
		context.Variables[root] = cty.ObjectVal(attributes)
	}

	result, diags := expr.Value(context)
	if diags.HasErrors() {
		return cty.DynamicVal
	}

	return result
}

func (s scope) lookup(ref reference) cty.Value {
	if v, ok := s.values[ref]; ok {
		return v
	}

	s.values[ref] = cty.DynamicVal // also ends a cycle of local values

	if local := nativeExpression(s.locals[ref.name]); ref.root == "local" && local != nil {
		s.values[ref] = s.evaluate(local)
	}

	return s.values[ref]
}

func callsUnknownFunction(expr hclsyntax.Expression) bool {
	return hclsyntax.VisitAll(expr, func(node hclsyntax.Node) hcl.Diagnostics {
		if call, ok := node.(*hclsyntax.FunctionCallExpr); ok && functions[call.Name] == (function.Function{}) {
			return hcl.Diagnostics{{Severity: hcl.DiagError}}
		}

		return nil
	}).HasErrors()
}
