// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package lint

import (
	"slices"
	"strings"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/module"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/render"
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
			Doc: "A recipe or a resource sets a parameter that its module does not declare, " +
				"so the deployment fails. This rule requires the module's files.",
			Run:    eachRecipeWithModule(checkInputNames),
			Causes: []error{render.ErrNoSuchInput},
		},
		&Rule{
			ID:       "invalid-input",
			Severity: diag.Error,
			Doc: "For some resource, a parameter violates a type, a limit, the allowed values or a `validation` " +
				"block of its module, or a required input is not set, so the deployment fails. " +
				"This check requires the module's files. " +
				"In any Terraform recipe, the rule also reports an unescaped `${` or `%{` that Terraform rejects, " +
				"and an expression in the parameter `version` or `source`.",
			Run: inSequence(
				eachRecipeWithModule(checkInputValues),
				eachRecipe(checkTerraformTemplates),
				eachExpression(checkMetaArgument),
			),
			Causes: []error{render.ErrInvalidInput},
		},
		&Rule{
			ID:       "input-case",
			Severity: diag.Warning,
			Doc: "For some resource, a parameter differs only in case from a value that its Bicep module allows. " +
				"The deployment engine may reject the value. This rule requires the module's files.",
			Run:    eachRecipeWithModule(checkInputCase),
			Causes: []error{render.ErrInputCase},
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
				"The rule also reports an output named `result` that Radius cannot read. " +
				"This rule requires the module's files.",
			Run: inSequence(eachRecipeWithModule(checkModuleOutputs), eachRecipeWithModule(checkResult)),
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

func checkInputNames(pass *Pass, r *recipe) {
	for _, name := range slices.DeleteFunc(r.Parameters.Keys(), r.Module.Accepts) {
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
		if input == nil || pass.mayBeOverridden(r, name) {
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

				d := pass.reportf(r.atParameter(name, violation.Path), "%s", violation.Describe(subjectWith(label)))
				d.Suggestion, d.Sensitive = violation.Suggestion, input.Sensitive

				switch rejected := (source.Node{Value: v}).At(violation.Path); {
				case r.TakesContext() && workspace.HasExpression(r.Parameters.Get(name).At(violation.Path)):
					d.Advice = "A module that declares context receives the expression as a string, not its result."
				case label != "" && pass.mayQuote(r, name, rejected):
					d.Advice = "The value is " + quoteScalar(rejected.Value) + "."
				}
			}
		}
	}
}

// mayBeOverridden reports whether a recipe is checked without an environment, although one that may
// use it replaces the parameter. The value in the pack may then be a placeholder.
func (m *model) mayBeOverridden(r *recipe, name string) bool {
	if r.Environment.IsDeclared() {
		return false
	}

	return slices.ContainsFunc(m.ws.Environments, func(e *workspace.Environment) bool {
		if !e.RecipeParameters().Get(r.ResourceType).Get(name).Exists() {
			return false
		}

		// The environment may list the same pack, as another parameter file deploys it.
		listed := e.Recipe(r.Type, e.Packs...)

		return listed == nil || listed.Definition.Key == r.Definition.Key
	})
}

// mayQuote reports whether a part of a resolved parameter is a scalar that nothing marks as sensitive.
// Unless the workspace hides secure parameters, any value may come from one.
func (m *model) mayQuote(r *recipe, name string, n source.Node) bool {
	isScalar := n.Exists() && value.IsKnown(n.Value) && !n.Value.Kind().IsCollection()
	if !isScalar || !m.ws.OmitSecure || r.Module.Input(name).Sensitive {
		return false
	}

	readsSecret := func(e *expression) bool {
		return slices.ContainsFunc(e.properties, r.isSensitive)
	}

	for _, t := range r.templates {
		if t.path.Root() == name && slices.ContainsFunc(t.expressions, readsSecret) {
			return false
		}
	}

	return true
}

func quoteScalar(v value.Value) string {
	if v.Kind() == value.KindString {
		return quoteResult(v)
	}

	return value.Display(v)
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
			if inner, opening := module.FindFailingTemplate(v); opening != "" {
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

	for path, v := range value.Walk(r.Parameters.Get(name).Value) {
		text, _ := value.TextOf(v)
		found = found || strings.ContainsAny(text.Masked(), "$%") || path != nil && strings.ContainsAny(path.Key, "$%")
	}

	isBroken := func(t *template) bool { return t.isBroken() && t.path.Root() == name }

	return found && !slices.ContainsFunc(r.templates, isBroken)
}

func checkRequiredInputs(pass *Pass, r *recipe) {
	sources := []source.Node{r.Parameters}

	// If no environment is known to use the recipe, the overrides of all environments count.
	if !r.Environment.IsDeclared() {
		sources = append(sources, pass.ws.Overrides(r.ResourceType)...)
	}

	var names []string

	for _, parameters := range sources {
		if !value.IsKnown(parameters.Value) || value.IsOpen(parameters.Value) {
			return
		}

		names = append(names, parameters.Keys()...)
	}

	if missing := r.Module.MissingInputs(names); len(missing) > 0 {
		pass.reportf(r.atType(), "The module requires %s, which neither the pack nor the environment sets, "+
			"so the deployment fails unless the developer does. "+
			"Set every required input in the recipe's parameters.", diag.QuotedList(missing, "and"))
	}
}

// checkModuleOutputs anticipates the validation in pkg/recipes/util/outputs.go of Radius.
func checkModuleOutputs(pass *Pass, r *recipe) {
	if !r.Outputs().IsObject() {
		return
	}

	for path, output := range r.Outputs().Walk() {
		if name, ok := output.AsString(); ok && !slices.Contains(r.Module.OutputNames(), name) {
			pass.reportf(r.atValue(output, outputsPath.Join(path)), "The module has no output %s.", diag.Quote(name)).
				Suggest(name, r.Module.OutputNames())
		}
	}
}

// checkResult anticipates PrepareRecipeResponse in pkg/recipes/types.go of Radius.
func checkResult(pass *Pass, r *recipe) {
	keys := slices.DeleteFunc(value.MapOf(r.Module.Outputs[module.ResultOutput].Shape).Keys(), func(key string) bool {
		return slices.Contains([]string{"values", "secrets", "resources", "status"}, strings.ToLower(key))
	})

	if len(keys) > 0 && !r.MapsOutputs() {
		pass.reportf(r.atType(), `Radius rejects %s in the module's output "result", which can have only "values", `+
			`"secrets" and "resources". Change the output, or add "outputs" to the recipe. `+
			`With "outputs", Radius ignores "result".`, diag.QuotedList(keys, "and"))
	}
}

// checkMetaArgument relies on pkg/recipes/terraform/execute.go, where Radius downloads the module
// before it resolves the parameters.
func checkMetaArgument(pass *Pass, e *expression) {
	if name := e.template.path.Root(); e.recipe.Kind == module.Terraform && (name == "version" || name == "source") {
		pass.reportf(e.at(e.Root.Span()), "In Terraform, %q selects the module, which Radius downloads before it "+
			"resolves expressions. Use a literal, or the name of one of the module's inputs.", name)
	}
}
