// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package workspace

import (
	"errors"
	"slices"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/bicep/eval"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/bicep/syntax"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/paramresolver"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// This file teaches the Bicep evaluator about Radius expressions, which are plain strings to Bicep.

var bicepAdvice = map[string]string{
	"context": "Bicep itself has no context. " +
		"In a recipe parameter, write the whole expression as a string, such as '{{context.resource.name}}'. " +
		"Radius resolves expressions nowhere else.",
}

// EvalConfig returns the configuration for evaluating the file of an entrypoint.
func (w *Workspace) EvalConfig(entrypoint *Entrypoint) eval.Config {
	config := w.evalConfig()
	config.Parameters, config.Arguments, config.Secure = w.Parameters, entrypoint.Arguments, w.secure

	return config
}

func (w *Workspace) evalConfig() eval.Config {
	return eval.Config{
		Files:      w.files,
		OmitSecure: w.OmitSecure,
		Advice:     bicepAdvice,
		OnInspect:  rejectInspectedExpression,
		OnDefer:    reportHiddenExpressions,
	}
}

// rejectInspectedExpression fails an operation that examines a string with an expression. Bicep
// runs before Radius, so the operation sees the expression and not its result.
func rejectInspectedExpression(inspection eval.Inspection) error {
	expressions := expressionsIn(inspection.Value)
	if len(expressions) == 0 {
		return nil
	}

	// A parameter may or may not contain an expression, so examining it is legitimate.
	if inspection.Value.Origin.Parameter || inspection.Value.OriginAt(expressions[0].Offset).Parameter {
		return nil
	}

	var action string

	switch operation := inspection.Operation.(type) {
	case *syntax.Call:
		action = "calls " + operation.Name + " with"
	case *syntax.Access:
		action = "looks up"
	case *syntax.For:
		action = "loops over"
	default:
		action = "compares"
	}

	return diag.Errorf(ErrInspectedExpression, inspection.Operand.Range(),
		"Bicep %s this string before Radius resolves the expression in it. "+
			"Move the operation into the module, or use a condition inside the braces.", action)
}

// reportHiddenExpressions returns a diagnostic if deferring a value keeps expressions from being
// checked. Those in its own literals are still checked, unless an unknown function may rewrite
// them.
func reportHiddenExpressions(deferral eval.Deferral) error {
	inReferences := slices.ContainsFunc(deferral.References, HasExpression)

	if unknown, ok := errors.AsType[*eval.UnknownFunctionError](deferral.Reason); ok {
		call := unknown.Call.Range()
		inArguments := slices.ContainsFunc(deferral.Literals, func(literal source.Node) bool {
			return call.Contains(literal.Range) && HasExpression(literal)
		})

		if inArguments || slices.ContainsFunc(unknown.Args, HasExpression) {
			return diag.Errorf(eval.ErrSkipped, call,
				"The function %s is not evaluated, so the expressions in its arguments are not checked.",
				unknown.Call.Name)
		}
	}

	if inReferences {
		return diag.Errorf(eval.ErrSkipped, deferral.Expr.Range(),
			"This value is not known before deployment, so the expressions in it are not checked. "+
				"Pass values for the parameters that it depends on.")
	}

	return nil
}

// HasExpression reports whether any string that is or may end up in n has an expression.
func HasExpression(n source.Node) bool {
	for _, nested := range n.Walk() {
		if len(expressionsIn(nested)) > 0 || slices.ContainsFunc(nested.Literals, HasExpression) {
			return true
		}
	}

	return false
}

func expressionsIn(n source.Node) []paramresolver.Expression {
	text, ok := value.TextOf(n.Value)
	if !ok {
		return nil
	}

	return paramresolver.Scan(text.Masked()).Expressions
}

// notEvaluated returns the diagnostic for a deferred value that hides recipes or parameters.
// subject names what is hidden.
func notEvaluated(n source.Node, subject string) *diag.Diagnostic {
	if d := eval.Diagnostic(n.Value); d != nil {
		return d
	}

	if hidden, ok := errors.AsType[*eval.SecureError](value.FirstReason(n.Value)); ok {
		return n.Errorf(eval.ErrSkipped, "%s cannot be checked. %s", subject, hidden.Explain())
	}

	return n.Errorf(eval.ErrSkipped,
		"%s cannot be checked, because Bicep parameters have no value. Pass values for them.", subject)
}
