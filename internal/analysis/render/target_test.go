// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package render_test

import (
	"strings"
	"testing"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/workspace"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/testing/fixture"
)

// Among several environments, only one that Bicep code computes is in doubt.
func TestComputedEnvironment(t *testing.T) {
	const at = " at 'Acme.Data/caches@2026-01-01'"

	unnamed := strings.Replace(environmentWith("dev", "recipePacks: [caches.id]"), "'dev'", "name", 1)
	platform := "param name string\n" + platformWith("") + unnamed

	for code, want := range map[string]string{
		"extra.environment": "needs input" + at,
		"environment":       "", // although the name in its ID is not known
		"text":              "",
		"'prod'":            "invalid resource at environment",
	} {
		t.Run(code, func(t *testing.T) {
			checkProblems(t, loadApplication(t, cacheIn(code, ""), platform, ""), want, "dev")
		})
	}
}

// The recipe of a project that defines the type differently is skipped, unless its environment is the
// only one.
func TestEnvironmentOfAnotherProject(t *testing.T) {
	other := strings.ReplaceAll(platformWith("parameters: { a: '{{$.zone}}' }"), "prod", "other")

	for _, parameter := range []string{"environment", "unset"} {
		for own, want := range map[string]string{platformWith(""): "", "": "recipe fails"} {
			ws, err := workspace.Load(fixture.Files(map[string]string{
				"a/app.bicep":      "param " + parameter + " string\n" + cacheIn(parameter, ""),
				"a/platform.bicep": own,
				"a/types.yaml":     cacheTypes,
				"b/platform.bicep": other,
				"b/types.yaml":     strings.Replace(cacheTypes, "size:", "zone:", 1),
			}), workspace.Options{})
			if err != nil {
				t.Fatal(err)
			}

			checkProblems(t, ws, want)
		}
	}
}
