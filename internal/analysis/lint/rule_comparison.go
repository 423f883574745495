// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package lint

import (
	"fmt"
	"strings"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/matrix"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/schema"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/paramresolver"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/recipecontext"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// Rules about the operands of == and !=.

func init() {
	register(
		&Rule{
			ID:       "collection-compared",
			Severity: diag.Error,
			Doc:      "A list or an object is compared with something other than `null`, which Radius rejects.",
			Run:      eachExpression(checkComparedCollections),
		},
		&Rule{
			ID:       "never-equal",
			Severity: diag.Error,
			Doc: "A path is compared with a value that it cannot have, such as one that is not in its `enum`. " +
				"The comparison has the same result for every resource.",
			Run:     checkNeverEqual,
			PerType: true,
		},
		&Rule{
			ID:       "never-null",
			Severity: diag.Warning,
			Doc: "A path is compared with `null` but always has a value: a property that is required or has a " +
				"default, or `context.application.name`, which is an empty string without an application. " +
				"The branch for `null` is never used. If the module [resolves expressions itself](radius-recipe.md), " +
				"any property can be null on delete, because an older resource may lack it.",
			Run:        eachExpression(checkNeverNull),
			Supersedes: branchRules,
			PerType:    true,
		},
	)
}

// A side is a comparison seen from one of its operands.
type side struct {
	comparison     *paramresolver.Comparison
	operand, other paramresolver.Node
}

// comparisonSides returns both sides of every comparison.
func (e *expression) comparisonSides() []side {
	var sides []side
	for _, c := range e.comparisons() {
		sides = append(sides, side{c, c.Left, c.Right}, side{c, c.Right, c.Left})
	}

	return sides
}

func checkComparedCollections(pass *Pass, e *expression) {
	for _, c := range e.comparisons() {
		if isNullLiteral(c.Left) || isNullLiteral(c.Right) {
			continue
		}

		for _, operand := range append(paramresolver.Branches(c.Left), paramresolver.Branches(c.Right)...) {
			if p := e.property(operand); p != nil && p.Schema.Kind.IsCollection() {
				pass.reportf(e.at(operand.Span()), "%s is %s, which can be compared only with null.",
					diag.Quote(p.Name()), diag.KindName(p.Schema.Kind))

				break
			}
		}
	}
}

// expressionUses records which types have a recipe with which expression.
type expressionUses map[expressionUse]bool

type expressionUse struct{ source, lowerCaseType string }

func checkNeverEqual(pass *Pass) {
	uses := expressionUses{}
	for _, e := range pass.expressions {
		uses[expressionUse{e.Source, strings.ToLower(e.recipe.Type)}] = true
	}

	for _, e := range pass.expressions {
		for _, s := range e.comparisonSides() {
			uses.check(pass, e, s)
		}
	}
}

func (uses expressionUses) check(pass *Pass, e *expression, s side) {
	path, isPath := s.operand.(*paramresolver.Path)
	literal, declared := paramresolver.LiteralValue(s.other), e.schemaOf(s.operand)

	if !isPath || value.IsNull(literal) || declared.Kind.IsCollection() {
		return
	}

	reason, suggestion := uses.whyNotField(e, path, value.Format(literal)), ""
	if reason == "" {
		reason, suggestion = whyNotInSchema(declared, literal)
	}

	if reason != "" {
		d := pass.reportf(e.at(s.other.Span()), "%s is never %s: %s", shortName(path), e.code(s.other), reason)
		d.Suggestion, d.SuggestionRange = suggestion, declared.EnumRange
	}
}

// whyNotField says why the files rule out that a path equals text, or returns "".
func (uses expressionUses) whyNotField(e *expression, path *paramresolver.Path, text string) string {
	// Radius accepts an empty application.
	holdsID := path.Property == "environment" || path.Property == "application" && text != ""

	switch {
	case path.Text == "context.resource.type" && !uses[expressionUse{e.Source, strings.ToLower(text)}]:
		return fmt.Sprintf("this recipe is for %s.", diag.Quote(e.recipe.Type))
	case holdsID && !strings.HasPrefix(text, "/"):
		return fmt.Sprintf("it is an ID. For the name, read context.%s.name.", path.Property)
	default:
		return ""
	}
}

// whyNotInSchema says why no value of a schema equals a literal, or returns "".
func whyNotInSchema(s *schema.Schema, literal value.Value) (reason, suggestion string) {
	if matrix.ValueEqualTo(s, literal) != nil {
		return "", ""
	}

	text := value.Format(literal)

	if number, ok := value.ParseNumber(text); ok && matrix.ValueEqualTo(s, number) != nil {
		return fmt.Sprintf("as a string, that number is %s. Compare with %s, without quotes.",
			value.Format(number), value.Display(number)), ""
	}

	for _, member := range s.Enum {
		if strings.EqualFold(value.Format(member), text) {
			return fmt.Sprintf("the comparison is case-sensitive. Write %s.", diag.Quote(value.Format(member))), ""
		}
	}

	values, suggestion := s.DescribeValues(literal)

	return "it is " + values + ".", suggestion
}

func checkNeverNull(pass *Pass, e *expression) {
	for _, s := range e.comparisonSides() {
		path, isPath := s.operand.(*paramresolver.Path)
		if !isPath || !isNullLiteral(s.other) {
			continue
		}

		if reason := e.whyNeverNull(path); reason != "" {
			pass.reportf(e.at(s.comparison.Span()), "%s is never null: %s", shortName(path), reason)
		}
	}
}

// whyNeverNull says why a path always has a value, or returns "".
func (e *expression) whyNeverNull(path *paramresolver.Path) string {
	switch property := e.property(path); {
	case recipecontext.SectionOf(path.Text) == recipecontext.Application:
		return `without an application, it is an empty string. Compare it with "" instead of null.`
	case e.recipe.ResolvesInModule(): // on delete, an older resource may lack any property
		return ""
	case property == nil || property.Status != matrix.Readable || property.FirstOptional(nil) != "":
		return ""
	case property.IsRequired():
		return "it is required. Remove the test, unless the module resolves expressions itself."
	case property.Schema.Default != nil:
		return "it has a default. Remove the test, unless the module resolves expressions itself."
	default:
		return ""
	}
}

// shortName returns the quoted name of a property, or of any other path in full.
func shortName(path *paramresolver.Path) string {
	return diag.Quote(strings.TrimPrefix(path.Text, recipecontext.PropertiesPath+"."))
}
