// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package lint

import (
	"iter"
	"slices"
	"strings"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/module"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/schema"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/workspace"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// Rules that compare a recipe with the interface of its module. Most apply only to the modules that
// the user passes.

func init() {
	register(
		&Rule{
			ID:       "no-such-input",
			Severity: diag.Error,
			Doc: "A recipe sets a parameter that its module does not declare, so the deployment fails. " +
				"This rule requires the module's files.",
			Run: eachRecipeWithModule(checkInputNames),
		},
		&Rule{
			ID:       "invalid-input",
			Severity: diag.Error,
			Doc: "For some resource, a parameter violates a type, a limit, the allowed values or a `validation` " +
				"block of its module, so the deployment fails. This check requires the module's files. " +
				"In any Terraform recipe, the rule also reports an unescaped `${` or `%{` that Terraform rejects.",
			Run: inSequence(eachRecipeWithModule(checkInputValues), eachRecipe(checkTerraformTemplates)),
		},
		&Rule{
			ID:       "input-case",
			Severity: diag.Warning,
			Doc: "For some resource, a parameter differs only in case from a value that its Bicep module allows. " +
				"The deployment engine may reject the value. This rule requires the module's files.",
			Run: eachRecipeWithModule(checkInputCase),
		},
		&Rule{
			ID:       "missing-input",
			Severity: diag.Warning,
			Doc: "Neither the pack nor the environment sets a required input of the module, " +
				"so the deployment fails unless the developer sets that input. This rule requires the module's files.",
			Run: eachRecipeWithModule(checkRequiredInputs),
		},
		&Rule{
			ID:       "no-such-output",
			Severity: diag.Error,
			Doc: "A recipe maps an output that its module does not declare, so the property cannot be set. " +
				"This rule requires the module's files.",
			Run: eachRecipeWithModule(checkModuleOutputs),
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
	reportViolations(pass, r, func(violation schema.Violation) bool { return !violation.OnlyCase })
}

func checkInputCase(pass *Pass, r *recipe) {
	if r.Module.Language == module.Bicep {
		reportViolations(pass, r, func(violation schema.Violation) bool { return violation.OnlyCase })
	}
}

// reportViolations reports each invalid part of a parameter and each failing validation block once,
// with the first assignment that leads to it.
func reportViolations(pass *Pass, r *recipe, isRelevant func(schema.Violation) bool) {
	type mistake struct{ path, reason string }

	for _, name := range r.Parameters.Keys() {
		input := r.Module.Input(name)
		if input == nil {
			continue
		}

		reported := map[mistake]bool{}

		for label, v := range possibleValues(r, name) {
			for _, violation := range input.Validate(v) {
				key := mistake{violation.Path.String(), violation.Reason}
				if reported[key] || !isRelevant(violation) {
					continue
				}

				reported[key] = true

				at := r.atParameter(name, violation.Path)
				pass.reportf(at, "%s", violation.Describe(subjectWith(label))).Suggestion = violation.Suggestion
			}
		}
	}
}

// atParameter returns the site of a value inside a parameter. A directive above the parameter
// applies to it.
func (r *recipe) atParameter(name string, inner *value.Path) site {
	parameter := r.Parameters.Get(name)

	at := r.atValue(parameter.At(inner), value.PathOf(name).Join(inner))
	at.key = parameter.Key

	return at
}

// subjectWith returns the start of a message about a value under the labeled assignment.
func subjectWith(label string) string {
	if label == "" {
		return "This"
	}

	return "With " + label + ", this"
}

func checkTerraformTemplates(pass *Pass, r *recipe) {
	if r.Kind != module.Terraform {
		return
	}

	for _, name := range r.Parameters.Keys() {
		if !mayHaveTemplate(r, name) {
			continue
		}

		for label, v := range possibleValues(r, name) {
			if inner, opening := findFailingTemplate(v); opening != "" {
				pass.reportf(r.atParameter(name, inner),
					"%s contains %q, which Terraform rejects as an invalid template. Write %q to escape it.",
					subjectWith(label), opening, opening[:1]+opening)

				break
			}
		}
	}
}

// mayHaveTemplate reports whether the values of a parameter are worth searching for templates. They
// are not if a ${name} was meant for Bicep, which another rule reports.
func mayHaveTemplate(r *recipe, name string) bool {
	found := false

	for _, text := range stringsIn(r.Parameters.Get(name).Value) {
		found = found || strings.ContainsAny(text.Masked(), "$%")
	}

	isBroken := func(t *template) bool { return t.isBroken() && t.path.Root() == name }

	return found && !slices.ContainsFunc(r.templates, isBroken)
}

// findFailingTemplate returns the first [module.FailingTemplate] in v, and its path.
func findFailingTemplate(v value.Value) (*value.Path, string) {
	for path, text := range stringsIn(v) {
		if opening := module.FailingTemplate(text); opening != "" {
			return path, opening
		}
	}

	return nil, ""
}

// stringsIn yields the keys and the known or partial strings in v.
func stringsIn(v value.Value) iter.Seq2[*value.Path, value.Text] {
	return func(yield func(*value.Path, value.Text) bool) {
		for path, element := range value.Walk(v) {
			hasKey := path != nil && !path.IsIndex
			if hasKey && !yield(path, value.Text{Source: path.Key}) {
				return
			}

			if text, ok := value.TextOf(element); ok && !yield(path, text) {
				return
			}
		}
	}
}

func checkRequiredInputs(pass *Pass, r *recipe) {
	sources := []source.Node{r.Parameters}

	// A pack may leave inputs to its environments. Each one that is known to use the pack is
	// checked on its own. If there is none, the overrides of all environments count.
	if !r.Environment.IsDeclared() {
		if slices.ContainsFunc(pass.ws.Environments, r.sharesPackWith) {
			return
		}

		sources = append(sources, pass.ws.Overrides(r.Type)...)
	}

	isSet := map[*module.Input]bool{}

	for _, parameters := range sources {
		if !value.IsKnown(parameters.Value) || value.IsOpen(parameters.Value) {
			return
		}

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
		pass.reportf(r.atType(), "The module requires %s, which neither the pack nor the environment sets, "+
			"so the deployment fails. "+
			"Set every required input in the recipe's parameters.", diag.QuotedList(missing, "and"))
	}
}

// sharesPackWith reports whether another environment has a pack of the recipe's environment.
func (r *recipe) sharesPackWith(other *workspace.Environment) bool {
	return slices.ContainsFunc(r.Environment.Packs, func(pack *workspace.Pack) bool {
		return slices.Contains(other.Packs, pack)
	})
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
