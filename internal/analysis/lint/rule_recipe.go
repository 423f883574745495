// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package lint

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"
	"unicode"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/matrix"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/resourcetype"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/schema"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/workspace"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/exprcheck"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/paramresolver"
)

// Rules about a recipe as a whole.

func init() {
	register(
		&Rule{
			ID:       "unknown-type",
			Severity: diag.Warning,
			Doc: "No manifest defines the type of a recipe or a resource, so its properties are not checked. " +
				"The rule also reports a type or an API version of `Radius.Core` that this provider does not know.",
			Run:    checkTypesKnown,
			Causes: []error{workspace.ErrUnknownCoreType},
		},
		&Rule{
			ID:       "wrapped-recipe",
			Severity: diag.Warning,
			Doc: "A recipe has expressions, but its module declares a `context` parameter, " +
				"so Radius does not resolve them. The rule does not apply to a Terraform module that requires this " +
				"provider, which can [resolve them itself](radius-recipe.md). " +
				"Unless you pass the module's files, the rule applies only to modules in `ghcr.io/radius-project/`.",
			Run: eachRecipe(checkWrapped),
		},
		&Rule{
			ID:       "unused-property",
			Severity: diag.Warning,
			Doc:      "No parameter reads a property that developers can set, so setting the property has no effect.",
			Run:      checkUnusedProperties,
		},
	)
}

// withExpressions returns the strings of the recipe that contain an expression.
func (r *recipe) withExpressions() []*template {
	return slices.DeleteFunc(slices.Clone(r.templates), func(t *template) bool { return len(t.Expressions) == 0 })
}

// checkTypesKnown reports each type without a manifest once: at its first recipe that needs the
// schema, or else at its first resource.
func checkTypesKnown(pass *Pass) {
	resources := map[string]int{}
	for _, resource := range pass.applications.Untyped {
		resources[strings.ToLower(resource.Type.Name)]++
	}

	known, reported := pass.ws.Types.Names(), map[string]bool{}

	report := func(at site) {
		key := strings.ToLower(at.resourceType)
		if reported[key] {
			return
		}

		reported[key] = true

		d := pass.reportf(at, "No manifest describes this type, so %s.", describeUnchecked(resources[key]))
		d.Advice, d.Suggestion = manifestAdvice(at.resourceType), similarType(at.resourceType, known)
	}

	for _, r := range pass.recipes {
		if pass.ws.Types.Has(r.Type) {
			continue
		}

		needsSchema := len(r.withExpressions()) > 0 || len(r.Outputs().Keys()) > 0
		if needsSchema || similarType(r.Type, known) != "" {
			report(site{rng: r.Definition.Key, resourceType: r.Type})
		}
	}

	for _, resource := range pass.applications.Untyped {
		report(site{rng: resource.Type.Range, resourceType: resource.Type.Name})
	}
}

// similarType returns the known type that an unknown one may be meant to be, or "". The author may
// also have added an API version, or used the wrong namespace.
func similarType(resourceType string, known []string) string {
	name, _, _ := strings.Cut(resourceType, "@")
	return cmp.Or(diag.Closest(name, known), diag.Closest(path.Base(name), known))
}

func describeUnchecked(resources int) string {
	switch resources {
	case 0:
		return "only the expressions themselves are checked"
	case 1:
		return "1 resource is not checked"
	default:
		return fmt.Sprintf("%d resources are not checked", resources)
	}
}

func manifestAdvice(resourceType string) string {
	// Radius's tooling puts the types that users create into this namespace.
	isCustom := strings.HasPrefix(strings.ToLower(resourceType), "radius.resources/")

	if isCustom || !workspace.IsOfficialType(resourceType) {
		return "Correct its name, or pass its manifest too."
	}

	return "Clone https://github.com/radius-project/resource-types-contrib at a revision that has the type, " +
		"and pass its manifests (on the command line, with -types)."
}

func checkWrapped(pass *Pass, r *recipe) {
	templates := r.withExpressions()
	if r.HasResolver() || len(templates) == 0 {
		return
	}

	var names []string
	for _, t := range templates {
		names = append(names, t.path.String())
	}

	first := templates[0]
	d := pass.reportf(r.atValue(first.node, first.path), "The module declares a context parameter, "+
		"so Radius does not resolve expressions for it. Remove this parameter, and read context in the module. "+
		"If it is not a secret, a literal value works too.")

	if others := slices.Compact(names)[1:]; len(others) > 0 {
		d.Advice = "The same goes for " + diag.QuotedList(others, "and") + "."
	}
}

func checkUnusedProperties(pass *Pass) {
	// A property counts as used if any environment reads it.
	usageOfOverrides := map[string]usage{}

	for _, r := range pass.recipes {
		if r.schema == nil || r.incomplete || r.TakesContext() {
			continue
		}

		if _, ok := usageOfOverrides[r.Type]; !ok {
			usageOfOverrides[r.Type] = usageOf(r, pass.ws.Overrides(r.ResourceType)...)
		}

		pack, overrides := usageOf(r, r.PackParameters), usageOfOverrides[r.Type]
		if !pack.hasExpressions && !overrides.hasExpressions {
			continue
		}

		for _, name := range r.current.Names() {
			if !pack.names[name] && !overrides.names[name] && isInput(r, name) {
				pass.reportf(r.atType(), "No parameter reads %s, "+
					"so setting that property has no effect.", diag.Quote(name))
			}
		}
	}
}

// isInput reports whether developers set a property in order to configure the recipe.
func isInput(r *recipe, name string) bool {
	isOutput := !r.schema.Properties[name].IsWritable() || name == "secrets" || r.Outputs().Get(name).Exists()
	return !isOutput && !resourcetype.IsCommon(name)
}

// A usage records which top-level properties some parameters read, or were meant to read.
type usage struct {
	names          map[string]bool
	hasExpressions bool
}

func usageOf(r *recipe, parameters ...source.Node) usage {
	u := usage{names: map[string]bool{}}

	for _, root := range parameters {
		for parameter, n := range root.Walk() {
			for _, t := range r.templatesOf(parameter, n) {
				u.hasExpressions = u.hasExpressions || len(t.Expressions) > 0
				u.addTemplate(r.schema, t.Template.Template)
			}

			if parameter != nil {
				u.addTemplate(r.schema, paramresolver.Scan(parameter.Key))
			}
		}
	}

	return u
}

func (u usage) addTemplate(s *schema.Schema, t paramresolver.Template) {
	for _, attempt := range append(exprcheck.Lookalikes(t), exprcheck.QuotedExpressions(t)...) {
		u.addWords(attempt.Excerpt.Text)
	}

	for _, e := range t.Expressions {
		if e.Root == nil {
			u.addWords(t.Text)
			return
		}

		for _, read := range paramresolver.All[*paramresolver.Path](e.Root) {
			property := matrix.LookupProperty(s, read)

			switch {
			case property != nil && property.Status == matrix.Undeclared:
				u.addWords(read.Property)
				u.names[diag.Closest(property.Keys[0], s.Names())] = true
			case property != nil:
				u.names[property.Keys[0]] = true
			case read.Validate() != nil:
				u.addWords(read.Text)
			}
		}
	}
}

// addWords counts every word of a faulty expression as a property that it may be meant to read.
func (u usage) addWords(text string) {
	isSeparator := func(r rune) bool {
		return !unicode.IsLetter(r) && !unicode.IsDigit(r) && !strings.ContainsRune("_-", r)
	}

	for word := range strings.FieldsFuncSeq(text, isSeparator) {
		u.names[word] = true
	}
}
