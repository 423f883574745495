// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package lint

import (
	"github.com/paramresolver/terraform-provider-paramresolver/internal/bicep/eval"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/render"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/resourcetype"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/workspace"
)

// Rules about files, resource types and applications. Loading and rendering detect these problems,
// because they cannot proceed past them.

func init() {
	register(
		&Rule{
			ID:       "syntax",
			Severity: diag.Error,
			Doc:      "A Bicep, YAML or JSON file is not valid. In Bicep, the other statements are still checked.",
			Causes:   []error{source.ErrSyntax, eval.ErrInvalid},
		},
		&Rule{
			ID:       "duplicate",
			Severity: diag.Error,
			Doc:      "An environment has two recipes for one resource type, or two manifests define the same type.",
			Causes:   []error{workspace.ErrDuplicateRecipe, resourcetype.ErrDuplicate},
		},
		&Rule{
			ID:       "invalid-type",
			Severity: diag.Error,
			Doc:      "Radius rejects the manifest of a resource type, so no resource of the type can be deployed.",
			Causes:   []error{resourcetype.ErrInvalid},
		},
		&Rule{
			ID:       "undeclared-required",
			Severity: diag.Warning,
			Doc:      "The `required` list of a schema names a property that the schema does not declare.",
			Causes:   []error{resourcetype.ErrUndeclaredRequired},
		},
		&Rule{
			ID:       "invalid-resource",
			Severity: diag.Error,
			Doc:      "A resource of an application does not match its type, or has no recipe.",
			Causes:   []error{render.ErrInvalidResource},
		},
		&Rule{
			ID:       "recipe-fails",
			Severity: diag.Error,
			Doc: "A recipe parameter cannot be resolved for one resource of an application, " +
				"usually because the resource lacks a property or a connection that the recipe reads.",
			Causes:  []error{render.ErrRecipeFails},
			Symptom: true,
		},
	)
}
