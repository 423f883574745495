// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package cli_test

import (
	"fmt"
	"io"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/bicep/syntax"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/matrix"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/workspace"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/yaml"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/cli"
)

// The parts of a generated repository. Each is repeated with a number in place of NUMBER.
const (
	generatedType = `  tNUMBER:
    apiVersions:
      '2026-01-01':
        schema:
          type: object
          properties:
            size: { type: string, enum: [S, M, L], default: S }
`
	generatedRecipe = `'Acme.Data/tNUMBER': {
  kind: 'bicep'
  source: 'example.com/mNUMBER:1'
  parameters: { name: '{{context.resource.name}}', sku: '{{context.resource.properties.size == "S" ? 1 : 2}}' }
}
`
	generatedResource = `resource rNUMBER 'Acme.Data/tNUMBER@2026-01-01' = {
  name: 'rNUMBER'
  properties: { environment: environment, size: 'M' }
}
`
)

// BenchmarkGrowth measures repositories with n types, recipes and resources. The metric times-parse
// is the time as a multiple of only reading and parsing the same files.
func BenchmarkGrowth(b *testing.B) {
	operations := []struct {
		name string
		run  func(*testing.B)
	}{{"check", command("check")}, {"render", command("render")}, {"matrix", tabulate}}

	for _, operation := range operations {
		for _, n := range []int{100, 1000} {
			b.Run(fmt.Sprintf("%s/%d", operation.name, n), func(b *testing.B) {
				generateRepository(b, n)

				for b.Loop() {
					operation.run(b)
				}

				start := time.Now()

				for range b.N {
					yaml.Parse(read(b, "types.yaml"))
					syntax.Parse(read(b, "main.bicep"))
				}

				b.ReportMetric(float64(b.Elapsed())/float64(time.Since(start)), "times-parse")
			})
		}
	}
}

func command(name string) func(*testing.B) {
	return func(b *testing.B) {
		b.Helper()

		if status := cli.Run("", []string{name}, io.Discard, io.Discard); status != 0 {
			b.Fatalf("exit status %d, want 0", status)
		}
	}
}

func tabulate(b *testing.B) {
	b.Helper()

	ws, err := workspace.Load([]*source.File{read(b, "types.yaml"), read(b, "main.bicep")}, workspace.Options{})
	if err != nil {
		b.Fatal(err)
	}

	matrix.Table(ws.Packs[0].Recipes, ws.Types)
}

// generateRepository changes to a new directory with n types, recipes and resources.
func generateRepository(b *testing.B, n int) {
	b.Helper()
	b.Chdir(b.TempDir())

	repeat := func(part string) string {
		var parts strings.Builder
		for i := range n {
			parts.WriteString(strings.ReplaceAll(part, "NUMBER", fmt.Sprintf("%05d", i)))
		}

		return parts.String()
	}

	for name, contents := range map[string]string{
		"types.yaml": "namespace: Acme.Data\ntypes:\n" + repeat(generatedType),
		"main.bicep": "param environment string\n" + repeat(generatedResource) +
			"resource pack 'Radius.Core/recipePacks@2025-08-01-preview' = {\n" +
			"name: 'pack'\nproperties: { recipes: {\n" + repeat(generatedRecipe) + "} }\n}\n",
	} {
		if err := os.WriteFile(name, []byte(contents), 0o600); err != nil {
			b.Fatal(err)
		}
	}
}

func read(b *testing.B, name string) *source.File {
	b.Helper()

	contents, err := os.ReadFile(name)
	if err != nil {
		b.Fatal(err)
	}

	return source.NewFile(name, string(contents))
}
