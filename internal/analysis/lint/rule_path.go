// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package lint

import (
	"fmt"
	"slices"
	"strings"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/matrix"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/resourcetype"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/paramresolver"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/recipecontext"
)

// Rules about the paths that expressions read.

func init() {
	register(
		&Rule{
			ID:       "no-such-path",
			Severity: diag.Error,
			Doc: "An expression reads a path that no context has, such as `context.resource.size`, " +
				"or one that needs a cloud provider that the environment lacks. Radius cannot resolve the parameter.",
			Run: inSequence(eachExpression(checkPaths), eachExpression(checkProviderPaths)),
		},
		&Rule{
			ID:       "no-such-property",
			Severity: diag.Error,
			Doc:      "An expression reads a property that the resource type does not declare, so the value is null.",
			Run:      eachExpression(checkDeclared),
			PerType:  true,
		},
		&Rule{
			ID:       "attribute-of-non-object",
			Severity: diag.Error,
			Doc: "A path reads an attribute of a string, a number, a bool or a list. " +
				"Only objects have attributes, so the path never has a value.",
			Run: eachExpression(checkAttributes),
		},
		&Rule{
			ID:       "never-set",
			Severity: diag.Error,
			Doc: "An expression reads a property that only the outputs of the same recipe set, " +
				"or a secret of a connected resource. Both are always null.",
			Run: eachExpression(checkNeverSet),
		},
	)
}

func checkPaths(pass *Pass, e *expression) {
	for _, path := range e.paths() {
		if err := path.Validate(); err != nil {
			pass.report(e.at(err.Excerpt.Span), err)
		}
	}
}

func checkProviderPaths(pass *Pass, e *expression) {
	if !e.recipe.hasProviders() {
		return // see checkMissingProviders
	}

	for _, path := range e.pathsWithoutProvider() {
		pass.reportf(e.at(path.Span()), "The environment has no %s provider, so there is no %s.",
			recipecontext.SectionOf(path.Text).Provider, path.Text)
	}
}

// pathsWithoutProvider returns the paths that are read for every resource, and that need a cloud
// provider that the environment lacks.
func (e *expression) pathsWithoutProvider() []*paramresolver.Path {
	if e.template.fragment {
		return nil
	}

	return slices.DeleteFunc(unconditionalPaths(e.Root), func(path *paramresolver.Path) bool {
		section := recipecontext.SectionOf(path.Text)
		return section == nil || section.Provider == "" || !e.recipe.lacksProvider(section.Name)
	})
}

// unconditionalPaths returns the paths that are read for every resource.
func unconditionalPaths(n paramresolver.Node) []*paramresolver.Path {
	switch n := n.(type) {
	case *paramresolver.Path:
		return []*paramresolver.Path{n}
	case *paramresolver.Not:
		return unconditionalPaths(n.Operand)
	case *paramresolver.Logical:
		return unconditionalPaths(n.Left)
	case *paramresolver.Comparison:
		return append(unconditionalPaths(n.Left), unconditionalPaths(n.Right)...)
	case *paramresolver.Ternary:
		return unconditionalPaths(n.Condition)
	default:
		return nil
	}
}

func checkDeclared(pass *Pass, e *expression) {
	for _, p := range e.properties {
		if p.Status != matrix.Undeclared {
			continue
		}

		owner, key := "The type", p.Keys[p.Depth]
		if p.Depth > 0 {
			owner = diag.Quote(strings.Join(p.Keys[:p.Depth], "."))
		}

		d := pass.reportf(e.at(p.KeySpan()), "%s has no property %s.", owner, diag.Quote(key))

		isFieldOfConnection := p.Keys[0] == "connections" && p.Depth == 2
		if isFieldOfConnection {
			connection, rest := recipecontext.ConnectionsPath+"."+p.Keys[1], strings.Join(p.Keys[2:], ".")
			if fields, _ := recipecontext.Keys(connection); !slices.Contains(fields, key) {
				rest = "properties." + rest
			}

			d.Advice = fmt.Sprintf("To read the connected resource, write %s.%s.", connection, rest)

			continue
		}

		// The typo may just as well be in the manifest.
		if similar := diag.Closest(key, p.Parent.Names()); similar != "" {
			d.Suggestion, d.SuggestionRange = similar, p.Parent.Properties[similar].Range
		}
	}
}

func checkAttributes(pass *Pass, e *expression) {
	for _, p := range e.properties {
		if p.Status != matrix.NotAnObject {
			continue
		}

		parent := "properties"
		if p.Depth > 0 {
			parent = p.Keys[p.Depth-1]
		}

		span := p.KeySpan()
		pass.report(e.at(span), paramresolver.NotAnObjectError(span, parent, p.Keys[p.Depth], p.Parent.Kind))
	}
}

// checkNeverSet reports reads of the recipe's own outputs and of connected secrets. It relies on
// pkg/dynamicrp/backend/processor/dynamicresource.go, where Radius stores outputs after the recipe
// has run, and keeps only the name of the secrets.
func checkNeverSet(pass *Pass, e *expression) {
	for _, p := range e.properties {
		if p.Status == matrix.Output {
			pass.reportf(e.at(p.Path.Span()), "%s is an output of this recipe, so it is still empty here. "+
				"Read a property that the developer sets.", diag.Quote(p.Name()))
		}
	}

	for _, path := range e.paths() {
		secret, isSecret := strings.CutPrefix(path.Property, "secrets.")

		if path.Connection != "" && isSecret && secret != "name" && !anyHasWritableSecrets(pass.ws.Types) {
			pass.reportf(e.at(path.Span()), "Radius hides the secrets of a connected resource, "+
				"so this is always null. Only secrets.name can be read.")
		}
	}
}

// anyHasWritableSecrets reports whether a connection may be to a resource whose "secrets" is an
// ordinary property.
func anyHasWritableSecrets(types resourcetype.Registry) bool {
	return slices.ContainsFunc(types.Names(), func(name string) bool {
		return types.Find(name, "").HasWritableSecrets()
	})
}
