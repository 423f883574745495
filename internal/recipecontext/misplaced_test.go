// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package recipecontext_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/recipecontext"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/testing/fixture"
)

func TestMisplaced(t *testing.T) {
	context := fixture.Value(t, `{
		"properties": {"size": "S"}, "kubernetes": {}, "connections": null, "future": {},
		"runtime": {"aci": {"resourceGroup": {}}},
		"aws": null, "region": "eu", "subscription": {"$unknown": "object"},
		"resource": {
			"application": "shop",
			"properties": {"connections": {}, "environment": {}},
			"connections": {"azure": {"properties": {}, "secrets": {}}}
		}
	}`)

	want := []recipecontext.MisplacedKey{
		{Key: "kubernetes", Parent: "context", Home: "context.runtime"},
		{Key: "properties", Parent: "context", Home: "context.resource"},
		{Key: "application", Parent: "context.resource", Home: "context"},
	}

	if diff := cmp.Diff(want, recipecontext.Misplaced(context)); diff != "" {
		t.Errorf("keys differ (-want +got):\n%s", diff)
	}
}

func TestOnlyConnectionsHaveSecrets(t *testing.T) {
	const db = recipecontext.ConnectionsPath + ".db"

	for input, want := range map[[2]string]bool{
		{db, "secrets"}: false, {db, "host"}: true, {"context.resource", "secrets"}: true,
	} {
		if got := recipecontext.IsUndefined(input[0], input[1]); got != want {
			t.Errorf("IsUndefined(%q) = %t, want %t", input, got, want)
		}
	}
}
