// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package provider

import (
	"slices"
	"strings"

	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/paramresolver"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/recipecontext"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// sensitivePaths is the argument "sensitive_paths": context paths that lead to secrets.
type sensitivePaths []string

func sensitivePathsOf(argument types.Set) sensitivePaths {
	var paths sensitivePaths
	for _, element := range argument.Elements() {
		if text, ok := element.(types.String); ok {
			paths = append(paths, text.ValueString())
		}
	}

	return paths
}

// cover reports whether reading a path reveals any part of a secret.
func (s sensitivePaths) cover(read string) bool {
	return slices.ContainsFunc(s, func(secret string) bool { return overlap(secret, read) })
}

// overlap reports whether two context paths are equal, or one lies below the other.
func overlap(a, b string) bool { return recipecontext.IsWithin(a, b) || recipecontext.IsWithin(b, a) }

// validate returns an error for each path that is malformed or misspelled, and so protects nothing.
// A valid path that no parameter reads is fine.
func (s sensitivePaths) validate(parameters value.Value) diag.Diagnostics {
	if len(s) == 0 {
		return nil // without parsing every expression again
	}

	var diags diag.Diagnostics

	references, _, _ := paramresolver.References(parameters)
	for _, secret := range s {
		if err := validateSensitivePath(secret, references); err != nil {
			err.Path = value.PathOf("sensitive_paths")
			diags = append(diags, err)
		}
	}

	return diags
}

func validateSensitivePath(secret string, references []string) *diag.Diagnostic {
	// The message must not quote the string, which may be the secret.
	parsed := paramresolver.ParsePath(secret)
	if parsed == nil {
		return diag.Newf("A path such as context.resource.properties.password is needed here, not the secret itself.")
	}

	// Unlike an expression, the argument may name one of the context's own objects.
	if keys, fixed := recipecontext.Keys(secret); fixed && len(keys) == 0 {
		if err := parsed.Validate(); err != nil {
			return err
		}
	}

	parent := secret[:strings.LastIndexByte(secret, '.')+1]

	var siblings []string

	for _, reference := range references {
		if overlap(secret, reference) {
			return nil
		}

		if sibling, ok := strings.CutPrefix(reference, parent); ok {
			siblings = append(siblings, sibling)
		}
	}

	similar := diag.Misspelled(secret[len(parent):], siblings)
	if similar == "" {
		return nil
	}

	err := diag.Newf("No parameter reads %s, so listing it protects nothing.", secret)
	err.Suggestion = parent + similar

	return err
}

// splitSensitive separates the resolved parameters with the given names from the others. If the
// parameters are a map, both parts keep that type.
func splitSensitive(resolved value.Value, names map[string]bool) (plain, sensitive value.Value) {
	all, ok := resolved.(*object)
	if !ok || len(names) == 0 {
		return resolved, value.Map{}
	}

	plainElements, sensitiveElements := value.Map{}, value.Map{}

	for name, element := range all.Map {
		if names[name] {
			sensitiveElements[name] = element
		} else {
			plainElements[name] = element
		}
	}

	return all.replace(plainElements), all.replace(sensitiveElements)
}
