// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package lint_test

import (
	"strings"
	"testing"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/lint"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/render"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/testing/fixture"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// TestAgreesWithRadius replays recorded deployments. testdata/recorded/radius/_common.txtar says
// where the answers come from.
func TestAgreesWithRadius(t *testing.T) {
	fixture.Run(t, "testdata/recorded/radius/*.txtar", func(t *testing.T, c *fixture.Case) {
		preview := lint.Render(load(t, c.Options, c.Inputs), render.Options{ResourceGroup: "shop"})

		stage, fails := value.Lookup(c.Options, "radius", "fails").(value.String)
		if fails != (len(preview.Errors) > 0) || len(preview.Obstacles) > 0 {
			t.Fatalf("Radius fails at the stage %q, and Render with %v", stage, preview.Failures())
		}

		c.Check(t, "errors", fixture.Lines(preview.Errors...))

		var unresolved []string

		recorded := value.MapOf(value.Lookup(c.Options, "radius", "parameters"))
		for _, address := range recorded.Keys() {
			got, want := value.MapOf(value.Lookup(preview.Calls, address, "parameters")), value.MapOf(recorded[address])

			for _, name := range value.MapOf(value.Lookup(preview.Calls, address, "reasons")).Keys() {
				unresolved = append(unresolved, address+"."+name)
				got[name] = want[name]
			}

			if !value.Equal(got, want) {
				t.Errorf("%s gets %s, but in Radius %s", address, fixture.JSON(t, got), fixture.JSON(t, want))
			}
		}

		c.Check(t, "unresolved", strings.Join(unresolved, "\n"))
	})
}
