// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package resourcetype

import (
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/schema"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// commonProperties are the properties of every resource, whether or not its type declares them
// (pkg/schema/baseresource/base.yaml in Radius).
var commonProperties = map[string]*schema.Schema{
	"environment":   {Kind: value.KindString},
	"application":   {Kind: value.KindString},
	"codeReference": {Kind: value.KindString},
	"connections": {
		Kind: value.KindObject,
		Additional: &schema.Schema{
			Kind:     value.KindObject,
			Required: []string{"source"},
			Properties: map[string]*schema.Schema{
				"source":                {Kind: value.KindString},
				"disableDefaultEnvVars": {Kind: value.KindBool},
			},
		},
	},
	"recipe": {},
	"status": {},
}

// IsCommon reports whether every resource has the given property.
func IsCommon(property string) bool { return commonProperties[property] != nil }

// IsReserved reports whether Radius defines the contents of a property, so that no type may declare
// it (pkg/schema/validator.go).
func IsReserved(property string) bool { return property == "recipe" || property == "status" }
