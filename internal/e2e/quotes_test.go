// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package e2e_test

import (
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// A page quotes an example in each block of output, and the README in each block of Terraform too.
// These blocks are copied by hand.

// An origin returns the text that a block is taken from.
type origin func(*testing.T, runner) string

var (
	firstExample = "examples/data-sources/paramresolver_parameters"

	misspelledPath     = edited(firstExample+"/data-source.tf", "properties.size", "propertis.size", "validate")
	misspelledProperty = edited("examples/test-a-recipe-pack/pack.bicep",
		`properties.size == "S" ? "`, `properties.sise == "S" ? "`, "check")
)

// origins has the origin of each quoted block of each page, in order.
var origins = map[string][]origin{
	"README.md": {
		contentsOf(firstExample + "/data-source.tf"),
		applied(firstExample),
		misspelledPath,
		readmeCommand("check"),
		readmeCommand("render"),
		contentsOf(firstExample + "/data-source.tf"),
	},
	"docs/index.md":                   {applied("examples/provider")},
	"docs/data-sources/context.md":    {applied("examples/data-sources/paramresolver_context")},
	"docs/data-sources/parameters.md": {applied(firstExample), misspelledPath},
	"docs/functions/check.md":         {applied("examples/functions/check")},
	"docs/functions/context.md":       {applied("examples/functions/context")},
	"docs/functions/matrix.md":        {applied("examples/functions/matrix")},
	"docs/functions/recipes.md":       {applied("examples/functions/recipes")},
	"docs/functions/references.md":    {applied("examples/functions/references")},
	"docs/functions/render.md": {
		edited("examples/functions/render/app.bicep", "size: 'S'", "size: 'M'", "plan"),
		edited("examples/functions/render/app.bicep", "size: 'S'", "size: 'XL'", "plan"),
		applied("examples/functions/render"),
	},
	"docs/functions/resolve.md": {applied("examples/functions/resolve")},
	"docs/guides/drive-a-module.md": {
		applied("examples/simple-module"),
		applied("examples/drive-a-module"),
		applied("examples/unknown-values"),
	},
	"docs/guides/expression-language.md": {console},
	"docs/guides/secrets.md":             {applied("examples/secrets")},
	"docs/guides/test-a-recipe-pack.md": {
		misspelledProperty,
		// A diff has two sides.
		applied("examples/test-a-recipe-pack"),
		edited("examples/test-a-recipe-pack/pack.bicep",
			"32 : 256", `32 : context.resource.properties.size == "M" ? 512 : 256`, "apply"),
	},
}

func TestDocsQuoteTheirExamples(t *testing.T) {
	t.Parallel()

	r := newRunner(t)

	for page := range origins {
		if !slices.Contains(pages(t), page) {
			t.Errorf("there is no page %s", page)
		}
	}

	for _, page := range pages(t) {
		// The rule reference is generated from fixtures, which the tests of package lint run.
		if page == "docs/guides/rules.md" {
			continue
		}

		t.Run(page, func(t *testing.T) {
			t.Parallel()

			blocks := quotedBlocks(page, readFile(t, page))
			if len(blocks) != len(origins[page]) {
				t.Fatalf("the page quotes %d blocks, but has %d origins", len(blocks), len(origins[page]))
			}

			for i, block := range blocks {
				checkQuotes(t, origins[page][i](t, r), block)
			}
		})
	}
}

func TestScreenshotQuotesItsExample(t *testing.T) {
	t.Parallel()

	checkQuotes(t, misspelledProperty(t, newRunner(t)), screenshotLines(readFile(t, "assets/terminal.svg"))...)
}

// checkQuotes reports each of the quotes that is not an exact part of the original.
func checkQuotes(t *testing.T, original string, quotes ...string) {
	t.Helper()

	if strings.Join(quotes, "") == "" {
		t.Error("nothing is quoted: has the format changed?")
	}

	for _, quote := range quotes {
		if !strings.Contains(original, quote) {
			t.Errorf("the documentation has\n%s\nbut its example has\n%s", quote, original)
		}
	}
}

func contentsOf(file string) origin {
	return func(t *testing.T, _ runner) string { return readFile(t, file) }
}

// applied returns the output of applying an example.
func applied(example string) origin {
	return func(t *testing.T, r runner) string { return r.mustRun(t, r.prepare(t, example), "apply") }
}

// edited returns a file of an example after an edit, followed by the output of a subcommand, which
// may fail.
func edited(file, before, after, subcommand string) origin {
	return func(t *testing.T, r runner) string {
		dir := r.prepare(t, filepath.Dir(file))
		if subcommand == "plan" {
			r.mustRun(t, dir, "apply") // so that the plan shows only the edit
		}

		copied := filepath.Join(dir, filepath.Base(file))
		replaceInFile(t, copied, before, after)

		output, _ := r.run(t, dir, subcommand)

		return readFile(t, copied) + output
	}
}

// readmeCommand returns the output of the README's call of a command of the provider.
func readmeCommand(name string) origin {
	return func(t *testing.T, _ runner) string {
		line := regexp.MustCompile("(?m)^" + binary + " " + name + " .*").FindString(readFile(t, "README.md"))
		if line == "" {
			t.Fatalf("the README does not run %s", name)
		}

		output, err := command(t, ".", filepath.Join(bin, binary), strings.Fields(line)[1:]...).CombinedOutput()
		if err != nil {
			t.Fatalf("%s: %v\n%s", line, err, output)
		}

		return string(output)
	}
}

// console returns a session of the console, with its prompt.
func console(t *testing.T, r runner) string {
	const input = `provider::paramresolver::resolve({ resource = { name = "orders" } }, ` +
		`"psql-{{context.resource.name}}")` + "\n"

	if r.IsOpenTofu {
		t.Skip("The console of OpenTofu cannot call provider functions.")
	}

	cmd := command(t, r.prepare(t, "examples/provider"), r.Path, "console", "-no-color")
	cmd.Stdin = strings.NewReader(input)

	output, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("console: %v\n%s", err, output)
	}

	return "> " + input + string(output)
}

var (
	codeBlock     = regexp.MustCompile("(?s)\n```(text|diff|terraform)\n(.*?)```")
	signature     = regexp.MustCompile(`^\w+\(.* dynamic`)
	notBeforeDiff = regexp.MustCompile(`(?m)^[ -]|^\+.*\n`)
	notAfterDiff  = regexp.MustCompile(`(?m)^[ +]|^-.*\n`)
	svgText       = regexp.MustCompile(`<text[^>]*>(.*)</text>`)
	gutter        = regexp.MustCompile(`^[ \d]+\|`)
	svgTag        = regexp.MustCompile(`<.*?>`)
)

// quotedBlocks returns the code blocks of a page that are copied by hand. A diff yields both of its
// sides.
func quotedBlocks(page, markdown string) []string {
	var blocks []string

	for _, match := range codeBlock.FindAllStringSubmatch(markdown, -1) {
		switch language, block := match[1], match[2]; {
		case language == "diff":
			blocks = append(blocks, notBeforeDiff.ReplaceAllString(block, ""), notAfterDiff.ReplaceAllString(block, ""))
		case language == "text" && !signature.MatchString(block), page == "README.md":
			blocks = append(blocks, block)
		}
	}

	return blocks
}

// screenshotLines returns the lines of output in a picture of a terminal, without the gutter, the
// ellipses and the carets that only a terminal shows.
func screenshotLines(svg string) []string {
	var lines []string

	for _, match := range svgText.FindAllStringSubmatch(svg, -1) {
		if line := svgTag.ReplaceAllString(match[1], ""); !strings.HasPrefix(line, "$ ") {
			lines = append(lines, strings.Trim(gutter.ReplaceAllString(line, ""), " ^."))
		}
	}

	return lines
}
