// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package lint

import (
	"iter"
	"slices"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/module"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/paramresolver"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/render"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// Rules that compare a recipe with the interface of its module. They apply only to the modules that
// the user passes.

func init() {
	register(
		&Rule{
			ID:       "no-such-input",
			Severity: diag.Error,
			Doc:      "A recipe sets a parameter that its module does not declare. Requires the module.",
			Run:      eachRecipeWithModule(checkInputNames),
		},
		&Rule{
			ID:       "invalid-input",
			Severity: diag.Error,
			Doc: "For some resource, a parameter has the wrong type for its module, or is not one of the " +
				"allowed values. Nested values are not validated. Requires the module.",
			Run: eachRecipeWithModule(checkInputValues),
		},
		&Rule{
			ID:       "missing-input",
			Severity: diag.Warning,
			Doc: "Neither the pack nor an environment sets a required input of the module, " +
				"so a deployment fails unless the developer sets it. Requires the module.",
			Run: eachRecipeWithModule(checkRequiredInputs),
		},
		&Rule{
			ID:       "no-such-output",
			Severity: diag.Error,
			Doc:      "A recipe maps an output that its module does not declare. Requires the module.",
			Run:      eachRecipeWithModule(checkModuleOutputs),
		},
	)
}

// eachRecipeWithModule is like [eachRecipe], but skips the recipes whose module is not known.
func eachRecipeWithModule(check func(*Pass, *recipe)) func(*Pass) {
	return eachRecipe(func(pass *Pass, r *recipe) {
		if r.Module != nil {
			check(pass, r)
		}
	})
}

// undeclaredInputs returns the names of the parameters that the module does not accept.
func undeclaredInputs(r *recipe) []string {
	return slices.DeleteFunc(r.Parameters.Keys(), r.Module.Accepts)
}

func checkInputNames(pass *Pass, r *recipe) {
	for _, name := range undeclaredInputs(r) {
		pass.reportf(r.atKey(r.Parameters.Get(name), value.PathOf(name)),
			"The module has no input %s.", diag.Quote(name)).
			Suggest(name, r.Module.InputNames())
	}
}

func checkInputValues(pass *Pass, r *recipe) {
	for name, parameter := range r.Parameters.Fields() {
		input := r.Module.Input(name)
		if input == nil {
			continue
		}

		for label, v := range possibleValues(r, parameter.Value) {
			violation := input.Validate(v)
			if violation == nil {
				continue
			}

			subject := "This"
			if label != "" {
				subject = "With " + label + ", this"
			}

			d := pass.reportf(r.atValue(parameter, value.PathOf(name)), "%s", violation.Describe(subject))
			d.Suggestion = violation.Suggestion

			break
		}
	}
}

// possibleValues yields what a parameter can become, each with the label of the assignment that
// leads to it, if any. A value of which only the kind is certain is unknown.
func possibleValues(r *recipe, parameter value.Value) iter.Seq2[string, value.Value] {
	return func(yield func(string, value.Value) bool) {
		switch t := render.Scan(parameter); {
		case len(t.Expressions) == 0:
			if value.IsKnown(parameter) {
				yield("", parameter)
			}
		case r.TakesContext() || !t.IsParsed(): // other rules report these
		case !t.IsSingleExpression():
			yield("", value.UnknownOf(value.KindString))
		default:
			yieldResults(r, t.Expressions[0].Root, yield)
		}
	}
}

func yieldResults(r *recipe, root paramresolver.Node, yield func(string, value.Value) bool) {
	for _, branch := range paramresolver.Branches(root) {
		schema := render.SchemaOf(r.schema, branch)

		// Negating an enum makes it a condition, so that each of its members is tried.
		roots := []paramresolver.Node{root}
		if len(schema.Enum) > 0 {
			roots = append(roots, &paramresolver.Not{Operand: branch})
		}

		for _, o := range outcomesOf(render.NewSpace(r.schema, maxCombinations, roots...), root) {
			if o.branch != branch {
				continue
			}

			if !value.IsKnown(o.value) {
				o.value = value.UnknownOf(schema.Kind)
			}

			if !yield(o.assignment.Label(), o.value) {
				return
			}
		}
	}
}

func checkRequiredInputs(pass *Pass, r *recipe) {
	if value.IsOpen(r.Parameters.Value) {
		return
	}

	isSet := map[*module.Input]bool{}

	for _, parameters := range append([]source.Node{r.Parameters}, pass.ws.Overrides(r.Type)...) {
		for _, name := range parameters.Keys() {
			isSet[r.Module.Input(name)] = true
		}
	}

	var missing []string

	undeclared := undeclaredInputs(r)
	for _, name := range r.Module.InputNames() {
		// A misspelled input is reported as no-such-input.
		if input := r.Module.Inputs[name]; input.Required && !isSet[input] && diag.Closest(name, undeclared) == "" {
			missing = append(missing, name)
		}
	}

	if len(missing) > 0 {
		pass.reportf(r.atType(), "The module requires %s, which neither pack nor environment sets. "+
			"Without it, the deployment fails.", diag.QuotedList(missing, "and"))
	}
}

// checkModuleOutputs anticipates the validation in pkg/recipes/util/outputs.go of Radius.
func checkModuleOutputs(pass *Pass, r *recipe) {
	if !r.Outputs().IsObject() {
		return
	}

	for path, output := range r.Outputs().Walk() {
		if name, ok := output.AsString(); ok && !slices.Contains(r.Module.Outputs, name) {
			pass.reportf(r.atValue(output, outputsPath.Join(path)), "The module has no output %s.", diag.Quote(name)).
				Suggest(name, r.Module.Outputs)
		}
	}
}
