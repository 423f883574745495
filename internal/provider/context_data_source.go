// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package provider

import (
	"context"

	"github.com/hashicorp/terraform-plugin-framework/datasource"
	"github.com/hashicorp/terraform-plugin-framework/datasource/schema"
	"github.com/hashicorp/terraform-plugin-framework/path"
	"github.com/hashicorp/terraform-plugin-framework/types"
)

var _ datasource.DataSourceWithValidateConfig = (*contextDataSource)(nil)

type contextDataSource struct{}

func newContextDataSource() datasource.DataSource { return &contextDataSource{} }

func (d *contextDataSource) Metadata(
	_ context.Context, req datasource.MetadataRequest, resp *datasource.MetadataResponse,
) {
	resp.TypeName = req.ProviderTypeName + "_context"
}

func (d *contextDataSource) Schema(_ context.Context, _ datasource.SchemaRequest, resp *datasource.SchemaResponse) {
	attributes := map[string]schema.Attribute{
		"properties": schema.DynamicAttribute{
			Optional: true,
			MarkdownDescription: "The properties that the developer sets on the resource, " +
				"such as `{ size = \"S\" }`. If `resource_types` is set, the provider applies its defaults and " +
				"validates the properties as Radius does, except for `format` and `multipleOf`. " +
				"For defaults and validation, a declared property that is `null` counts as omitted. " +
				"Its key stays in the context, so an object with such a key is not empty.",
		},
		"connections": schema.DynamicAttribute{
			Optional: true,
			MarkdownDescription: "A map of connection names to connected resources. " +
				"Each resource is an object with `id`, and with `properties` if an expression reads them. " +
				"An optional connection can be `null`. " +
				"If you set this argument, even to `{}`, `properties.connections` no longer supplies connections.",
		},
		"resource_types": schema.DynamicAttribute{
			Optional: true,
			MarkdownDescription: "The manifests of the resource types, as a map of file names to contents. " +
				"Other YAML files are ignored.",
		},
		"api_version": schema.StringAttribute{
			Optional: true,
			MarkdownDescription: "The API version of the resource, which selects its schema in `resource_types`. " +
				"Defaults to the `defaultApiVersion` of the type, or else to its latest version. " +
				"Connected resources always use that default.",
		},
		"context": schema.DynamicAttribute{
			Computed:  true,
			Sensitive: true,
			MarkdownDescription: "The recipe context, for `paramresolver_parameters`. The whole object is sensitive, " +
				"because it may contain secrets. " +
				"For `resolve`, build the context with the function [`context`](" + docsURL + "functions/context).",
		},
		"sensitive_paths": schema.SetAttribute{
			Computed:    true,
			ElementType: types.StringType,
			MarkdownDescription: "The paths of the properties that the resource type marks as sensitive, " +
				"for `paramresolver_parameters`. A property that is `null` is listed, but an omitted one is not.",
		},
	}

	for _, argument := range sectionArguments {
		attributes[argument.name] = schema.StringAttribute{
			Required:            argument.required,
			Optional:            !argument.required,
			MarkdownDescription: argument.description,
		}
	}

	resp.Schema = schema.Schema{
		MarkdownDescription: "Builds the recipe context that Radius would build for a resource. " +
			"Nothing is looked up: the resource does not have to exist.",
		Attributes: attributes,
	}
}

func (d *contextDataSource) ValidateConfig(
	ctx context.Context, req datasource.ValidateConfigRequest, resp *datasource.ValidateConfigResponse,
) {
	var config types.Object

	resp.Diagnostics.Append(req.Config.Get(ctx, &config)...)
	if resp.Diagnostics.HasError() {
		return
	}

	// Warnings are left to Read, because validation runs twice in a plan.
	_, diags := buildContext(fromTerraform(config))
	resp.Diagnostics.Append(attributeDiagnostics(diags.Errors())...)
}

func (d *contextDataSource) Read(ctx context.Context, req datasource.ReadRequest, resp *datasource.ReadResponse) {
	var config types.Object

	resp.Diagnostics.Append(req.Config.Get(ctx, &config)...)
	if resp.Diagnostics.HasError() {
		return
	}

	built, diags := buildContext(fromTerraform(config))

	resp.Diagnostics.Append(attributeDiagnostics(diags)...)
	if resp.Diagnostics.HasError() {
		return
	}

	sensitive := append([]string{}, built.sensitivePaths...) // nil would become null

	resp.Diagnostics.Append(resp.State.SetAttribute(ctx, path.Root("context"), toDynamic(built.value))...)
	resp.Diagnostics.Append(resp.State.SetAttribute(ctx, path.Root("sensitive_paths"), sensitive)...)
}
