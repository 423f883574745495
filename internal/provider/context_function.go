// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package provider

import (
	"context"

	"github.com/hashicorp/terraform-plugin-framework/attr"
	"github.com/hashicorp/terraform-plugin-framework/function"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

var _ function.Function = (*contextFunction)(nil)

type contextFunction struct{}

func newContextFunction() function.Function { return &contextFunction{} }

func (f *contextFunction) Metadata(_ context.Context, _ function.MetadataRequest, resp *function.MetadataResponse) {
	resp.Name = "context"
}

func (f *contextFunction) Definition(
	_ context.Context, _ function.DefinitionRequest, resp *function.DefinitionResponse,
) {
	resp.Definition = function.Definition{
		Summary: "Builds a recipe context from resource IDs",
		MarkdownDescription: "Builds the recipe context that Radius would build for a resource. " +
			"If an argument is unknown until apply, only what depends on it is unknown.",
		Parameters: []function.Parameter{
			function.DynamicParameter{
				Name:               "arguments",
				AllowUnknownValues: true,
				MarkdownDescription: "An object with the arguments of the data source " +
					"[`paramresolver_context`](" + docsURL + "data-sources/context).",
			},
		},
		Return: function.DynamicReturn{},
	}
}

func (f *contextFunction) Run(ctx context.Context, req function.RunRequest, resp *function.RunResponse) {
	var argument attr.Value

	resp.Error = req.Arguments.Get(ctx, &argument)
	if resp.Error != nil {
		return
	}

	arguments := fromTerraform(argument)
	if err := checkKeys(value.PathOf("arguments"), arguments, contextArgumentNames()); err != nil {
		resp.Error = functionError(diag.Diagnostics{err})
		return
	}

	built, diags := buildContext(arguments)
	rejectTypos(diags)

	if diags.HasErrors() {
		resp.Error = functionError(diags)
		return
	}

	resp.Error = resp.Result.Set(ctx, toDynamic(built.value))
}

// rejectTypos turns each warning about a misspelled property into an error. A function cannot warn,
// and the intended property would silently get its default. Other undeclared properties pass,
// because one variable may serve several types.
func rejectTypos(diags diag.Diagnostics) {
	for _, d := range diags {
		if d.Severity == diag.Warning && d.Suggestion != "" && isTypo(d.Path.Key, d.Suggestion) {
			d.Severity = diag.Error

			// The suggestion is the likelier fix, so it must not follow the advice as it usually does.
			d.Advice = suggest(d.Suggestion) + ". " +
				"If the key is meant for another resource type, set it to null for this one."
			d.Suggestion = ""
		}
	}
}

// isTypo reports whether key is almost the name of a property. An abbreviation, such as "env" for
// "environment", resembles the name in one direction only.
func isTypo(key, name string) bool { return diag.Resembles(key, name) && diag.Resembles(name, key) }
