// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package render

import (
	"slices"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/bicep/eval"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/recipecontext"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// context returns the recipe context of a resource.
func (d *deployment) context(r *resource) value.Value {
	written := r.writtenProperties()

	sections := providerScopes(r.target.environment.Providers().Value)

	// Another environment may have the providers that this one lacks.
	for section, input := range sections {
		if r.assumesEnvironment() && value.IsNull(input) {
			sections[section] = &value.Deferred{Reason: errNoProviders}
		}
	}

	sections[recipecontext.Resource] = r.id
	sections[recipecontext.Environment] = r.target.id
	sections[recipecontext.Application] = r.application()

	context, _ := recipecontext.Build(recipecontext.Inputs{ // validation reports malformed inputs
		Sections:     sections,
		ResourceType: r.typeName(),
		Properties:   r.properties(),
		Connections:  d.connections(value.Lookup(written, "connections")),
		Stored:       true,
		Malformed:    &value.Deferred{Reason: errIncompleteID},
	})

	return context
}

// providerScopes returns the inputs of the context that the providers of an environment determine,
// as in pkg/recipes/configloader/environment.go of Radius. If providers is null, they may be
// configured elsewhere, and the inputs are deferred.
func providerScopes(providers value.Value) map[*recipecontext.Section]value.Value {
	if value.IsNull(providers) {
		providers = &value.Deferred{Reason: errNoProviders}
	}

	// scope concatenates pairs of a prefix and the name of a setting.
	scope := func(name string, pairs ...string) value.Value {
		provider := value.Lookup(providers, name)
		if value.IsNull(provider) {
			return provider
		}

		var parts []value.Value
		for pair := range slices.Chunk(pairs, 2) {
			prefix, setting := pair[0], pair[1]
			parts = append(parts, value.String(prefix),
				segment(value.Lookup(provider, setting), setting, errNoProviders))
		}

		return value.Concat(parts...)
	}

	return map[*recipecontext.Section]value.Value{
		recipecontext.Azure: scope("azure",
			"/subscriptions/", "subscriptionId", "/resourceGroups/", "resourceGroupName"),
		recipecontext.AWS:     scope("aws", "/planes/aws/aws/accounts/", "accountId", "/regions/", "region"),
		recipecontext.Runtime: scope("kubernetes", "", "namespace"),
	}
}

// connections returns [recipecontext.Inputs.Connections] for the property "connections".
func (d *deployment) connections(property value.Value) value.Value {
	targets := value.Map{}
	for name, connection := range value.MapOf(property) {
		targets[name] = d.connectionTarget(value.Lookup(connection, "source"))
	}

	return with(property, targets)
}

func (d *deployment) connectionTarget(id value.Value) value.Value {
	if _, isString := value.TextOf(id); !isString {
		return value.Derive(value.KindObject, id)
	}

	var properties value.Value = &value.Deferred{Reason: eval.ErrExisting}
	if target := d.resourceWithID(id); target != nil && target.IsCertain() {
		properties = target.connectedProperties()
	}

	return value.Map{"id": id, "properties": properties}
}
