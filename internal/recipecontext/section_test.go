// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package recipecontext_test

import (
	"fmt"
	"testing"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/recipecontext"
)

func TestKeys(t *testing.T) {
	for path, want := range map[string]string{
		"azure":                              "[resourceGroup subscription resourceNameHash] true",
		"resource":                           "[name id type properties connections] true",
		"resource.properties.a":              "[] false",
		"resource.propertiesOf":              "[] true",
		"resource.connections":               "[] false",
		"resource.connections.db":            "[id name type properties] true",
		"resource.connections.db.id":         "[] true",
		"resource.connections.db.properties": "[] false",
	} {
		if got := fmt.Sprint(recipecontext.Keys("context." + path)); got != want {
			t.Errorf("Keys(%s) = %s, want %s", path, got, want)
		}
	}
}
