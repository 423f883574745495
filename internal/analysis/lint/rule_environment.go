// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package lint

import (
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/workspace"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/paramresolver"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/recipecontext"
)

// Rules about environments.

func init() {
	register(
		&Rule{
			ID:       "unknown-pack",
			Severity: diag.Warning,
			Doc: "An environment lists a recipe pack that is not in the files, but a pack with a similar name is. " +
				"If the name is misspelled, the environment does not get the pack's recipes.",
			Causes: []error{workspace.ErrUnknownPack},
		},
		&Rule{
			ID:       "shared-namespace",
			Severity: diag.Error,
			Doc: "Two environments that are deployed together have the same Kubernetes namespace. Radius " +
				"rejects the second.",
			Run: checkSharedNamespaces,
		},
		&Rule{
			ID:       "computed-packs",
			Severity: diag.Warning,
			Doc: "The `properties` or the `recipePacks` of an environment are not a literal, " +
				"so `rad deploy` silently replaces them, and the environment gets Radius's default pack. " +
				"Replaced `properties` lose their `providers` too. " +
				"A function call, a condition, a loop, a spread and a parameter have that effect. " +
				"So does a variable, such as `var packs = [pack.id]`, unless it needs the result " +
				"of a deployment, such as the output of a module. " +
				"An environment in a module is not affected.",
			Causes: []error{workspace.ErrComputedPacks},
		},
		&Rule{
			ID:       "missing-provider",
			Severity: diag.Warning,
			Doc: "A recipe reads `context.azure` or `context.aws`, but the environment has no `providers`. " +
				"The deployment fails unless the provider is added to the environment later.",
			Run: eachExpression(checkMissingProviders),
		},
		&Rule{
			ID:       "empty-namespace",
			Severity: diag.Warning,
			Doc: "A recipe reads the Kubernetes namespace, but the environment has no Kubernetes provider, so " +
				"the module receives an empty string.",
			Run: eachExpression(checkEmptyNamespace),
		},
	)
}

// checkSharedNamespaces compares only the environments of one deployment, because others may be in
// different clusters.
func checkSharedNamespaces(pass *Pass) {
	type claim struct {
		entrypoint *workspace.Entrypoint
		namespace  string
	}

	owners := map[claim]*workspace.Environment{}

	for _, e := range pass.ws.Environments {
		n := e.Providers().Get("kubernetes").Get("namespace")

		namespace, _ := n.AsString()
		if namespace == "" || !e.Certain {
			continue
		}

		key := claim{e.Entrypoint, namespace}
		if owner := owners[key]; owner != nil && owner.Name != e.Name {
			pass.reportf(atKey(e.Owner, n),
				"The environment %s has this namespace already, and Radius allows only one "+
					"environment per namespace. Choose a different namespace.", diag.Quote(owner.Name))

			continue
		}

		owners[key] = e
	}
}

func checkMissingProviders(pass *Pass, e *expression) {
	if e.recipe.hasProviders() {
		return // see checkProviderPaths
	}

	for _, path := range e.pathsWithoutProvider() {
		section := recipecontext.SectionOf(path.Text)
		pass.reportf(e.at(path.Span()), "The environment has no providers, so there is no %s. "+
			"Set providers.%s in the environment, unless your deployment adds it.", path.Text, section.Name)
	}
}

// checkEmptyNamespace relies on pkg/recipes/configloader/environment.go in Radius.
func checkEmptyNamespace(pass *Pass, e *expression) {
	if e.template.fragment || !e.recipe.lacksProvider("kubernetes") {
		return
	}

	// Any other expression may be a test for that very case.
	if path, ok := e.Root.(*paramresolver.Path); ok && recipecontext.SectionOf(path.Text) == recipecontext.Runtime {
		pass.reportf(e.at(path.Span()), "The environment has no Kubernetes provider, so %s is empty. "+
			"Set providers.kubernetes.namespace in the environment.", path.Text)
	}
}
