// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package lint

import (
	"cmp"
	"iter"
	"slices"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/matrix"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/schema"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/paramresolver"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/recipecontext"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// An argument is a parameter of a recipe, prepared for computing what the module receives.
type argument struct {
	schema  *schema.Schema // of the properties; may be nil
	written value.Value

	// templates holds the strings that have expressions, and roots those expressions.
	templates map[value.Value]matrix.Template
	roots     []paramresolver.Node
}

// results maps the roots of some expressions to their values.
type results map[paramresolver.Node]value.Value

// possibleValues yields what a parameter can become, each with the label of the assignment that
// leads to it, if any. The parts that the assignment does not determine are deferred. Values that
// depend on fewer expressions come first, so that a finding names only what matters.
func possibleValues(r *recipe, name string) iter.Seq2[string, value.Value] {
	arg := newArgument(r, name)

	return func(yield func(string, value.Value) bool) {
		if !yield("", arg.with(nil)) || len(arg.roots) > maxExpressions {
			return
		}

		for _, root := range arg.roots {
			for label, result := range arg.resultsOf(root) {
				if !yield(label, arg.with(results{root: result})) {
					return
				}
			}
		}

		if len(arg.roots) > 1 {
			arg.yieldCombinations(yield)
		}
	}
}

// maxExpressions is the maximum number of expressions in one parameter whose results are tried. The
// cost grows with its square.
const maxExpressions = 200

func newArgument(r *recipe, name string) *argument {
	arg := &argument{schema: r.current, templates: map[value.Value]matrix.Template{}}

	// Lookup and Transform see a deferred value wherever a deployment may replace what is written.
	parameter := value.Lookup(r.Parameters.Value, name)

	arg.written = value.Transform(parameter, func(_ *value.Path, leaf value.Value) value.Value {
		switch t := matrix.Scan(leaf); {
		case len(t.Expressions) == 0, r.TakesContext(): // the module receives the string as it is
		case !t.IsParsed(): // other rules report this
			return &value.Deferred{}
		case arg.templates[leaf].Expressions == nil:
			arg.templates[leaf] = t
			for _, e := range t.Expressions {
				arg.roots = append(arg.roots, e.Root)
			}
		}

		return nil
	})

	return arg
}

// with returns the value of the argument, given the results of some of its expressions.
func (arg *argument) with(known results) value.Value {
	return value.Transform(arg.written, func(_ *value.Path, leaf value.Value) value.Value {
		if _, isString := value.TextOf(leaf); !isString {
			return withoutStringKind(leaf)
		}

		t, ok := arg.templates[leaf]
		if !ok {
			return nil
		}

		return t.Expand(func(e paramresolver.Expression) value.Value {
			return cmp.Or(known[e.Root], arg.anyResult(e.Root))
		})
	})
}

// withoutStringKind returns the replacement for a wholly deferred string, and nil for any other
// leaf. Such a string may be an expression, whose result can have any kind.
func withoutStringKind(leaf value.Value) value.Value {
	if value.IsNull(leaf) || leaf.Kind() != value.KindString {
		return nil
	}

	return &value.Deferred{}
}

// resultsOf yields the results of one expression, with their labels.
func (arg *argument) resultsOf(root paramresolver.Node) iter.Seq2[string, value.Value] {
	return func(yield func(string, value.Value) bool) {
		for _, branch := range paramresolver.Branches(root) {
			space := matrix.NewSpace(arg.schema, maxCombinations, append(arg.enumConditions(branch), root)...)

			for _, o := range outcomesOf(space, root) {
				if o.branch == branch && !yield(o.assignment.Label(), arg.result(o.assignment, branch)) {
					return
				}
			}

			if label, result := arg.defaultResult(root, branch, space); result != nil && !yield(label, result) {
				return
			}
		}
	}
}

// defaultResult returns the default of the property that a branch reads, and its label. It returns
// nil unless a resource that omits the property can select the branch.
func (arg *argument) defaultResult(root, branch paramresolver.Node, space *matrix.Space) (string, value.Value) {
	p := matrix.LookupProperty(arg.schema, branch)
	if p == nil || p.Status != matrix.Readable || p.Parent.DefaultOf(p.Keys[p.Depth]) == nil {
		return "", nil
	}

	result := p.Schema.ApplyDefaults(p.Schema.Default, schema.NullIsValue)

	for _, a := range space.Assignments {
		if slices.Equal(a.WithValue(p.Path, result).Select(root), []paramresolver.Node{branch}) {
			return "the default of " + p.Name(), result
		}
	}

	return "", nil
}

// yieldCombinations yields the values that result from all expressions together.
func (arg *argument) yieldCombinations(yield func(string, value.Value) bool) {
	conditions := slices.Clone(arg.roots)
	for _, root := range arg.roots {
		conditions = append(conditions, arg.enumConditions(root)...)
	}

	for _, a := range matrix.NewSpace(arg.schema, maxCombinations, conditions...).Assignments {
		known := results{}

		for _, root := range arg.roots {
			if branches := a.Select(root); len(branches) == 1 {
				known[root] = arg.result(a, branches[0])
			}
		}

		if !yield(a.Label(), arg.with(known)) {
			return
		}
	}
}

// enumConditions negates the branches of n that read an enum. That makes them conditions, so that
// each member is tried.
func (arg *argument) enumConditions(n paramresolver.Node) []paramresolver.Node {
	var conditions []paramresolver.Node

	for _, branch := range paramresolver.Branches(n) {
		if len(matrix.SchemaOf(arg.schema, branch).Enum) > 0 {
			conditions = append(conditions, &paramresolver.Not{Operand: branch})
		}
	}

	return conditions
}

// result returns the value of a branch under an assignment. It is never null.
func (arg *argument) result(a *matrix.Assignment, branch paramresolver.Node) value.Value {
	s := matrix.SchemaOf(arg.schema, branch)

	// The samples of such a path only tell conditions apart. A resource may never have them.
	_, isPath := branch.(*paramresolver.Path)
	isSample := isPath && len(s.Enum) == 0 && s.Kind != value.KindBool

	switch v := a.Evaluate(branch); {
	case value.IsNull(v): // other rules report this
		return deferredResult(value.KindAny)
	case isSample || value.IsUnknown(v):
		return arg.anyResult(branch)
	default:
		return v
	}
}

// anyResult returns what is known about the value of n without an assignment.
func (arg *argument) anyResult(n paramresolver.Node) value.Value {
	switch read, isPath := n.(*paramresolver.Path); {
	case !isPath || read.Validate() != nil:
		return deferredResult(value.KindAny)
	case read.Property != "":
		return deferredResult(matrix.SchemaOf(arg.schema, n).Kind)
	case read.IsNameHash():
		return recipecontext.ExampleHash
	default:
		return deferredResult(value.KindString)
	}
}

// deferredResult returns a deferred value with a source, so that it leaves a gap in a string.
func deferredResult(kind value.Kind) value.Value {
	return &value.Deferred{Source: "{{...}}", Type: kind}
}
