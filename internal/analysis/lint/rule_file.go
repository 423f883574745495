// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package lint

import (
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/bicep/eval"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/resourcetype"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/workspace"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
)

// Rules about files and resource types. Loading and rendering detect these problems, because they
// cannot proceed past them.

func init() {
	register(
		&Rule{
			ID:       "syntax",
			Severity: diag.Error,
			Doc: "A Bicep, YAML or JSON file has a syntax error, so it cannot be deployed. " +
				"In Bicep, the other statements are still checked.",
			Causes: []error{source.ErrSyntax, eval.ErrInvalid},
		},
		&Rule{
			ID:       "duplicate",
			Severity: diag.Error,
			Doc: "An environment has two recipes for one resource type, or a name refers to two different types " +
				"or packs, and [neither is nearer](commands.md#declarations-with-the-same-name). " +
				"The definition to use is ambiguous.",
			Causes: []error{workspace.ErrDuplicate, resourcetype.ErrDuplicate},
		},
		&Rule{
			ID:       "invalid-type",
			Severity: diag.Error,
			Doc:      "Radius rejects the manifest of a resource type, so no resource of the type can be deployed.",
			Causes:   []error{resourcetype.ErrInvalid},
		},
		&Rule{
			ID:       "misspelled-sensitive",
			Severity: diag.Warning,
			Doc: "A key in a manifest looks like a misspelling of `x-radius-sensitive`. " +
				"Radius ignores the key, so it does not protect the property, and `render` shows its value.",
			Causes: []error{resourcetype.ErrIgnoredExtension},
		},
		&Rule{
			ID:       "undeclared-required",
			Severity: diag.Warning,
			Doc: "The `required` list of a schema names a property that the schema does not declare. " +
				"If the name is misspelled, resources must set the misspelled property instead of the intended one.",
			Causes: []error{resourcetype.ErrUndeclaredRequired},
		},
	)
}
