// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package lint

import (
	"regexp"
	"slices"
	"strings"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/matrix"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/paramresolver"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/recipecontext"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// Rules about which resources select which branch of a conditional expression.

// branchRules are the IDs of these rules. A faulty condition makes their findings meaningless.
var branchRules = []string{"unreachable-branch", "enum-fallthrough", "hidden-default"}

func init() {
	register(
		&Rule{
			ID:       "unreachable-branch",
			Severity: diag.Warning,
			Doc: "A branch of a conditional expression is never selected. " +
				"This usually means that a condition is incorrect, so some resources get an unintended result.",
			Run:     eachExpression(checkReachable),
			PerType: true,
		},
		&Rule{
			ID:       "enum-fallthrough",
			Severity: diag.Warning,
			Doc: "Two members of an `enum` fall through to the last branch, and one probably needs its own result. " +
				"The rule applies if the last result mentions only one of the two, " +
				"or if the conditions test every other member of a long `enum`.",
			Run: eachExpression(checkFallthrough),
		},
		&Rule{
			ID:       "hidden-default",
			Severity: diag.Warning,
			Doc: "A condition relies on the default of a nested property, such as `network.exposure`. " +
				"Radius applies that default only if the resource sets `network`, " +
				"so a resource that sets nothing gets a different result.",
			Run: eachExpression(checkHiddenDefaults),
		},
	)
}

// checkReachable reports the outermost branches that no outcome selects.
func checkReachable(pass *Pass, e *expression) {
	if len(e.outcomes) == 0 {
		return
	}

	outcomes := e.outcomes
	if e.recipe.older != nil {
		outcomes = outcomesOf(matrix.NewSpace(e.recipe.older, maxCombinations, e.Root), e.Root)
	}

	selected := map[paramresolver.Node]bool{}
	for _, o := range outcomes {
		selected[o.branch] = true
	}

	var visit func(n paramresolver.Node)

	check := func(ternary *paramresolver.Ternary, branch paramresolver.Node, howOften string) {
		if slices.ContainsFunc(paramresolver.Branches(branch), func(n paramresolver.Node) bool { return selected[n] }) {
			visit(branch)
			return
		}

		pass.reportf(e.at(branch.Span()),
			"The result %s is never used: at this point, %s is %s true. Remove the branch, or correct the condition.",
			abbreviate(e.code(branch)), abbreviate(e.code(ternary.Condition)), howOften)
	}

	visit = func(n paramresolver.Node) {
		if ternary, ok := n.(*paramresolver.Ternary); ok {
			check(ternary, ternary.Then, "never")
			check(ternary, ternary.Else, "always")
		}
	}

	visit(e.Root)
}

// longEnum is the minimum size of an enum at which naming all but two members looks like an
// oversight.
const longEnum = 5

func checkFallthrough(pass *Pass, e *expression) {
	branches := paramresolver.Branches(e.Root)
	last := branches[len(branches)-1]

	for _, v := range e.space.Variables {
		members := fallingThrough(e, v, last)
		if len(members) != 2 {
			continue
		}

		namesOnlyOne := mentions(last, members[0]) != mentions(last, members[1])
		namesAllOthers := len(v.Schema.Enum) >= longEnum && len(branches) > 2

		if namesOnlyOne || namesAllOthers {
			pass.reportf(e.at(last.Span()),
				"The %s values %s and %s both get %s. If unintended, add a branch for each.",
				shortName(v.Path), describeMember(v, members[0]), describeMember(v, members[1]), e.code(last))
		}
	}
}

// fallingThrough returns the enum members of a variable that no condition names, and that get the
// same result from the last branch.
func fallingThrough(e *expression, v *matrix.Variable, last paramresolver.Node) []value.Value {
	paths := paramresolver.All[*paramresolver.Path](last)
	passesItOn := slices.ContainsFunc(paths, func(path *paramresolver.Path) bool {
		return path.Text == v.Path.Text
	})

	if passesItOn || v.ComparedWithOther || len(v.Literals) == 0 {
		return nil
	}

	var members []value.Value

	for _, member := range v.Schema.Enum {
		selectsLast := slices.ContainsFunc(e.outcomes, func(o outcome) bool {
			return o.branch == last && paramresolver.LooseEqual(member, o.assignment.Value(v))
		})

		if selectsLast && !v.IsComparedWith(member) {
			members = append(members, member)
		}
	}

	return members
}

// mentions reports whether a branch is a string that has member as a word, or as the start of a
// version: "8.0.21" mentions 8.0, but "18.0.1" does not.
func mentions(branch paramresolver.Node, member value.Value) bool {
	text, _ := paramresolver.LiteralValue(branch).(value.String)
	parts := strings.Split(string(text), value.Display(member))

	for i := 1; i < len(parts); i++ {
		if !endsInWord.MatchString(parts[i-1]) && !startsWithWord.MatchString(parts[i]) {
			return true
		}
	}

	return false
}

var (
	endsInWord     = regexp.MustCompile(`[\w.]$`)
	startsWithWord = regexp.MustCompile(`^\w`)
)

func describeMember(v *matrix.Variable, member value.Value) string {
	if paramresolver.LooseEqual(member, v.Schema.Default) {
		return value.Display(member) + " (the default)"
	}

	return value.Display(member)
}

// checkHiddenDefaults reports the first variable whose default would change the result of a
// resource that omits the enclosing object.
func checkHiddenDefaults(pass *Pass, e *expression) {
	for _, v := range e.space.Variables {
		if !hasNestedDefault(v) || handlesOmittedObject(e, v) {
			continue
		}

		for _, a := range e.space.Assignments {
			if !value.IsNull(a.Value(v)) {
				continue
			}

			actual, intended := a.Reduce(e.Expression), a.With(v, v.Schema.Default).Reduce(e.Expression)
			if value.IsNull(actual) || paramresolver.LooseEqual(actual, intended) {
				continue
			}

			object := v.Property.FirstOptional(a.Properties)

			pass.reportf(e.at(v.Path.Span()), "A resource without %s gets %s instead of %s, "+
				"because the default of %s applies only if that object is set. "+
				"Also test for the missing object: %s.%s == null.",
				diag.Quote(object), quoteResult(actual), quoteResult(intended), shortName(v.Path),
				recipecontext.PropertiesPath, object)

			return
		}
	}
}

func hasNestedDefault(v *matrix.Variable) bool {
	return v.Schema.Default != nil && len(v.Property.Keys) > 1 && !v.Property.IsRequired()
}

// handlesOmittedObject reports whether the author has evidently thought of a resource without the
// object that encloses v.
func handlesOmittedObject(e *expression, v *matrix.Variable) bool {
	for _, other := range e.space.Variables {
		testsPresence := other.ComparedWithNull || other.UsedAsCondition && other.Schema.Kind != value.KindBool

		if testsPresence && other.Property != nil && other.Property.Keys[0] == v.Property.Keys[0] {
			return true
		}
	}

	// If conditions name every member of the enum, the last branch is for that resource.
	unnamed := slices.DeleteFunc(slices.Clone(v.Schema.Enum), v.IsComparedWith)

	return len(v.Schema.Enum) > 0 && len(unnamed) == 0
}

func quoteResult(v value.Value) string { return diag.Quote(abbreviate(value.Format(v))) }
