// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package e2e_test

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/hashicorp/terraform-plugin-go/tfprotov6"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/paramresolver"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/provider"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/testing/fixture"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

func TestDocsDescribeTheSchema(t *testing.T) {
	schema, err := provider.NewServer("test")().GetProviderSchema(t.Context(), &tfprotov6.GetProviderSchemaRequest{})
	if err != nil {
		t.Fatal(err)
	}

	check := func(directory, name, description string) {
		path := filepath.Join("docs", directory, strings.TrimPrefix(name, "paramresolver_")+".md")
		if !strings.Contains(readFile(t, path), description) {
			t.Errorf("%s does not contain %q. Run `make generate`.", path, description)
		}
	}

	check(".", "index", schema.Provider.Block.Description)

	for name, s := range schema.DataSourceSchemas {
		check("data-sources", name, s.Block.Description)
	}

	for name, s := range schema.EphemeralResourceSchemas {
		check("ephemeral-resources", name, s.Block.Description)
	}

	for name, f := range schema.Functions {
		check("functions", name, f.Description)
	}
}

// exampleRow matches a table row with a parameter, properties and the result.
var exampleRow = regexp.MustCompile("(?m)^\\| `(.*)` \\| `(\\{.*\\})` \\| `?(.*?)`? \\|$")

func TestDocsExpressionExamples(t *testing.T) {
	rows := exampleRow.FindAllStringSubmatch(readFile(t, "docs/guides/expression-language.md"), -1)
	if len(rows) < 10 {
		t.Fatalf("only %d examples: has the format of the tables changed?", len(rows))
	}

	for _, row := range rows {
		parameter, properties, want := strings.ReplaceAll(row[1], `\|`, "|"), row[2], row[3]
		if want != "error" {
			want = fixture.JSON(t, fixture.Value(t, want))
		}

		resolver := paramresolver.Resolver{Context: value.Map{
			"resource":    value.Map{"name": value.String("orders"), "properties": fixture.Value(t, properties)},
			"environment": value.Map{"name": value.String("production")},
		}}
		resolved, diags := resolver.Resolve(value.String(parameter))

		got := "error"
		if !diags.HasErrors() {
			got = fixture.JSON(t, resolved)
		}

		if got != want {
			t.Errorf("%s with %s = %s, want %s\n%s", parameter, properties, got, want, fixture.Lines(diags...))
		}
	}
}

var markdownLink = regexp.MustCompile(`\]\(([^)#]+)`)

func TestDocsLinks(t *testing.T) {
	const (
		registry   = "https://registry.terraform.io/providers/paramresolver/paramresolver/latest/"
		repository = "https://github.com/paramresolver/terraform-provider-paramresolver/tree/main/"
	)

	for _, page := range pages(t) {
		for _, match := range markdownLink.FindAllStringSubmatch(readFile(t, page), -1) {
			link := match[1]
			target := filepath.Join(filepath.Dir(page), link)

			switch {
			case strings.HasPrefix(link, registry):
				target = strings.TrimPrefix(link, registry) + ".md"
			case strings.HasPrefix(link, repository):
				target = strings.TrimPrefix(link, repository)
			case strings.HasPrefix(link, "https://"):
				continue
			}

			if _, err := os.Stat(absolute(target)); err != nil {
				t.Errorf("%s: broken link to %s", page, link)
			}
		}
	}
}

// pages returns the paths of all documentation pages.
func pages(t *testing.T) []string {
	t.Helper()

	return glob(t, "*.md", "docs/*.md", "docs/*/*.md")
}
