// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package lint

import (
	"regexp"
	"strings"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/bicep/eval"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/workspace"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// Rules about the interplay of Bicep and expressions.

func init() {
	register(
		&Rule{
			ID:       "evaluated-by-bicep",
			Severity: diag.Error,
			Doc: "A Bicep function, comparison, index or loop examines a string with an expression. " +
				"Bicep runs before Radius, so it sees the expression and not its result. " +
				"The rule also reports `${name}` inside an expression in a `'''` string, which Bicep does not replace.",
			Causes: []error{workspace.ErrInspectedExpression},
			Run:    checkLostInterpolations,
		},
		&Rule{
			ID:       "undeclared-name",
			Severity: diag.Error,
			Doc: "A Bicep file uses a name that is not declared, such as a variable or the key of an object, " +
				"so the file does not compile or its deployment fails.",
			Causes: []error{eval.ErrUndeclared},
		},
		&Rule{
			ID:       "failing-call",
			Severity: diag.Error,
			Doc: "A Bicep function or operator fails for its operands, such as `substring` past the end of a string " +
				"or a division by zero. The file compiles, but its deployment fails.",
			Causes: []error{eval.ErrFailingCall},
		},
		&Rule{
			ID:       "not-evaluated",
			Severity: diag.Warning,
			Doc: "A recipe or an expression is not checked, because it depends on a Bicep parameter without a value, " +
				"a file that was not passed, or a function that is not evaluated. " +
				"Mistakes in that code go unnoticed until deployment.",
			Causes: []error{eval.ErrSkipped},
			Run:    checkBlockedExpressions,
		},
		&Rule{
			ID:       "too-complex",
			Severity: diag.Error,
			Doc: "A file is not checked, because it exceeds the limit on evaluation steps, " +
				"nesting or memory for a file of its size. " +
				"The limit keeps an untrusted file from exhausting the machine.",
			Causes: []error{source.ErrTooComplex},
		},
	)
}

// interpolationInBraces captures the first ${name} after a "{{".
var interpolationInBraces = regexp.MustCompile(`\{\{[^{}]*(\$\{\w+\})`)

// findLostInterpolation computes [template.lostInterpolation].
func findLostInterpolation(t *template) *value.Span {
	match := interpolationInBraces.FindStringSubmatchIndex(t.Text)
	if match == nil || !strings.Contains(t.Text[match[0]:], "context.") {
		return nil
	}

	// In any other string, the author must have escaped the dollar sign on purpose.
	if !t.node.OriginAt(match[2]).Raw {
		return nil
	}

	return &value.Span{Start: match[2], End: match[3]}
}

func checkLostInterpolations(pass *Pass) {
	for _, t := range pass.templates {
		if span := t.lostInterpolation; span != nil {
			pass.reportf(t.at(*span), "Bicep does not interpolate %s in a multi-line string. "+
				"Begin the string with $'''.",
				span.Of(t.Text))
		}
	}
}

func checkBlockedExpressions(pass *Pass) {
	for _, t := range pass.templates {
		if t.isBroken() {
			continue
		}

		for _, e := range t.Expressions {
			if gap, blocked := t.BlockingGap(e); blocked {
				pass.reportf(t.atWithin(e, gap), "This expression is not checked, because %s has no value. "+
					`Pass a value or, for a string, add double quotes: "%[1]s".`, gap.Of(e.Source))
			}
		}
	}
}
