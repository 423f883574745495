// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package lint

import (
	"slices"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/workspace"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/exprcheck"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/paramresolver"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// Rules about expressions that need no schema. The data source shows the same warnings.

func init() {
	register(
		&Rule{
			ID:       "malformed",
			Severity: diag.Error,
			Doc: "An expression has a syntax error, or exceeds 4,096 bytes or 64 levels of nesting, " +
				"so Radius cannot resolve the parameter.",
			Run: checkMalformed,
		},
		&Rule{
			ID:       "constant-condition",
			Severity: diag.Warning,
			Doc: "A condition is always true or always false, as in `size == \"S\" || \"M\"`, " +
				"so the condition does not test the resource.",
			Run:        fromCheck(exprcheck.ConstantConditions, nil),
			Supersedes: branchRules,
		},
		&Rule{
			ID:       "suspicious-literal",
			Severity: diag.Warning,
			Doc: "A value is compared with a string that begins or ends with a space, with a number such as " +
				"`8.0`, whose string form is `\"8\"`, or with the name of an environment in another case. " +
				"The comparison is unlikely to match the intended value.",
			Run: inSequence(
				fromCheck(exprcheck.SuspiciousLiterals, isComparedWithNumber), eachExpression(checkEnvironmentName),
			),
		},
		&Rule{
			ID:       "expression-in-literal",
			Severity: diag.Warning,
			Doc: "A string literal in an expression contains a path or an expression. " +
				"Radius does not evaluate the contents of a literal, so the path is not replaced by its value.",
			Run: fromCheck(exprcheck.QuotedExpressions, nil),
		},
		&Rule{
			ID:       "expression-in-key",
			Severity: diag.Warning,
			Doc: "An object key contains an expression. " +
				"Radius resolves only values, so the module receives the key unchanged.",
			Run: eachRecipe(checkKeys),
		},
		&Rule{
			ID:       "expression-lookalike",
			Severity: diag.Warning,
			Doc: "A string such as `{context.resource.name}` resembles an expression but is not one, " +
				"so the module receives the string unchanged.",
			Run: fromCheck(exprcheck.Lookalikes, isInFragment),
		},
		&Rule{
			ID:       "surrounding-whitespace",
			Severity: diag.Warning,
			Doc: "A single-line result starts or ends with a space or a line break. " +
				"Radius does not trim the result, so the module receives the whitespace too.",
			Run: fromCheck(exprcheck.SurroundingWhitespace, isInFragment),
		},
		&Rule{
			ID:       "needs-newer-radius",
			Severity: diag.Warning,
			Doc: "An expression reads `context.aws.resourceNameHash`, which requires Radius 0.63 or later. " +
				"On Radius 0.62, the deployment fails. Suppress this rule if you use a later version.",
			Run: fromCheck(exprcheck.NewerPaths, nil),
		},
	)
}

func checkMalformed(pass *Pass) {
	for _, t := range pass.templates {
		if e := t.malformed; e != nil {
			pass.report(t.atWithin(*e, e.Err.Excerpt.Span), e.Err)
		}
	}
}

// fromCheck returns a [Rule.Run] that applies a check to every string. It omits the sites for which
// exempt, if it is not nil, reports true.
func fromCheck(check exprcheck.Check, exempt func(site) bool) func(*Pass) {
	return func(pass *Pass) {
		for _, t := range pass.templates {
			if t.isBroken() {
				continue
			}

			for _, d := range check(t.Template.Template) {
				if at := t.atExcerpt(d); exempt == nil || !exempt(at) {
					pass.report(at, d)
				}
			}
		}
	}
}

func isInFragment(at site) bool { return at.template.fragment }

// isComparedWithNumber reports whether the operand at a site is compared with a numeric property,
// so that its string form is irrelevant.
func isComparedWithNumber(at site) bool {
	for _, side := range at.expression.comparisonSides() {
		if side.operand.Span() == at.span && at.expression.schemaOf(side.other).Kind == value.KindNumber {
			return true
		}
	}

	return false
}

func checkEnvironmentName(pass *Pass, e *expression) {
	for _, s := range e.comparisonSides() {
		if e.code(s.operand) != "context.environment.name" {
			continue
		}

		name, _ := paramresolver.LiteralValue(s.other).(value.String)
		similar := pass.ws.EnvironmentsNamed(string(name))
		isExact := func(environment *workspace.Environment) bool { return environment.Name == string(name) }
		differsInCase := len(similar) > 0 && !slices.ContainsFunc(similar, isExact)

		if differsInCase {
			pass.reportf(e.at(s.other.Span()), "The comparison is case-sensitive, and the environment is called %s.",
				diag.Quote(similar[0].Name))
		}
	}
}

func checkKeys(pass *Pass, r *recipe) {
	if !r.HasResolver() {
		return
	}

	for path, n := range r.Parameters.Walk() {
		if path == nil || n.Spread {
			continue
		}

		for _, d := range exprcheck.ExpressionsInKey(paramresolver.Scan(path.Key)) {
			pass.report(r.atKey(n, path), d)
		}
	}
}
