// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package e2e_test

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/cli"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/testing/acctest"
)

// The recipes of the examples can be deployed: their modules accept what they pass.
func TestExamplesFitTheirModules(t *testing.T) {
	modules := map[string]string{
		"mcr.microsoft.com/bicep/avm/res/db-for-postgre-sql/flexible-server:0.15.2": "flexible-server.bicep",
		"mcr.microsoft.com/bicep/avm/res/cache/redis-enterprise:0.5.1":              "redis-enterprise.bicep",
	}
	mismatch := regexp.MustCompile(`.*\[(no-such-input|missing-input|invalid-input|no-such-output)\]`)

	for _, pack := range glob(t, "examples/*/pack.bicep", "examples/*/*/pack.bicep", "examples/*/*/environment.bicep") {
		if filepath.Dir(pack) == filepath.FromSlash(recipeExample) {
			continue // it has a module of its own
		}

		var flags []string

		for source, file := range modules {
			if strings.Contains(readFile(t, pack), "source: '"+source) {
				flags = append(flags, "-module", source+"="+testdata+"modules/"+file)
			}
		}

		if len(flags) == 0 {
			t.Errorf("%s uses none of testdata/modules", pack)
		}

		var stdout, stderr strings.Builder

		status := cli.Run("", append([]string{"check", pack}, flags...), &stdout, &stderr)
		if status > 1 {
			t.Errorf("%s: %s", pack, &stderr)
		}

		for _, finding := range mismatch.FindAllString(stdout.String(), -1) {
			t.Error(finding)
		}
	}
}

func TestRepositoryPassesCheck(t *testing.T) {
	var output strings.Builder

	status := cli.Run("", []string{"check", "-format", "text"}, &output, &output)
	if status != 0 {
		t.Errorf("check exits with status %d, want 0:\n%s", status, &output)
	}
}

// Every example applies, and passes its tests.
func TestExamplesApply(t *testing.T) {
	t.Parallel()

	r := newRunner(t)

	for _, file := range glob(t, "examples/*/*.tf", "examples/*/*/*.tf") {
		example := filepath.Dir(file)

		t.Run(example, func(t *testing.T) {
			t.Parallel()

			if strings.Contains(example, "ephemeral-resources") {
				r.Require(t, acctest.EphemeralResources)
			}

			dir := r.prepare(t, example)
			if _, err := os.Stat(filepath.Join(dir, "tests")); err == nil {
				r.mustRun(t, dir, "test")
			}

			r.mustRun(t, dir, "apply")
		})
	}
}
