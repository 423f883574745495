// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package provider

import (
	"context"

	"github.com/hashicorp/terraform-plugin-framework/attr"
	"github.com/hashicorp/terraform-plugin-framework/function"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/paramresolver"
)

var _ function.Function = (*referencesFunction)(nil)

type referencesFunction struct{}

func newReferencesFunction() function.Function { return &referencesFunction{} }

func (f *referencesFunction) Metadata(_ context.Context, _ function.MetadataRequest, resp *function.MetadataResponse) {
	resp.Name = "references"
}

func (f *referencesFunction) Definition(
	_ context.Context, _ function.DefinitionRequest, resp *function.DefinitionResponse,
) {
	resp.Definition = function.Definition{
		Summary: "Lists the context paths that expressions read",
		MarkdownDescription: "Lists the context paths that the `{{context.*}}` expressions in a value read, " +
			"in alphabetical order.",
		Parameters: []function.Parameter{
			function.DynamicParameter{
				Name:                "parameters",
				AllowNullValue:      true,
				AllowUnknownValues:  true,
				MarkdownDescription: anyParametersDescription,
			},
		},
		Return: function.ListReturn{ElementType: types.StringType},
	}
}

func (f *referencesFunction) Run(ctx context.Context, req function.RunRequest, resp *function.RunResponse) {
	var parameters attr.Value

	resp.Error = req.Arguments.Get(ctx, &parameters)
	if resp.Error != nil {
		return
	}

	references, complete, diags := paramresolver.References(fromTerraform(parameters))

	switch {
	case diags.HasErrors():
		resp.Error = functionError(forParameters(diags), "parameters")
	case complete:
		resp.Error = resp.Result.Set(ctx, references)
	default:
		resp.Error = resp.Result.Set(ctx, types.ListUnknown(types.StringType))
	}
}
