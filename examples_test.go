// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package main_test

import (
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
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
				flags = append(flags, "-module", source+"=testdata/modules/"+file)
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

// An edit is a change to an example, and a command whose output after the change is on a page.
type edit struct{ file, before, after, command string }

var edits = []edit{
	{"data-sources/paramresolver_parameters/data-source.tf", "properties.size", "propertis.size", "validate"},
	{"test-a-recipe-pack/pack.bicep", `properties.size == "S" ? "`, `properties.sise == "S" ? "`, "check"},
	{"test-a-recipe-pack/pack.bicep", "32 : 256", `32 : context.resource.properties.size == "M" ? 512 : 256`, "apply"},
	{"functions/render/app.bicep", "size: 'S'", "size: 'M'", "plan"},
	{"functions/render/app.bicep", "size: 'S'", "size: 'XL'", "plan"},
}

// consoleInput is what a page types into the console.
const consoleInput = `provider::paramresolver::resolve({ resource = { name = "orders" } }, ` +
	`"psql-{{context.resource.name}}")` + "\n"

// Every example applies and passes its tests. Every block of output on a page is part of what the
// CLI prints for one, and the README's Terraform code is part of one.
func TestExamplesMatchDocs(t *testing.T) {
	r := newRunner(t)

	outputs := append(r.runExamples(t), r.runConsole(t), runReadmeCommands(t))
	for _, e := range edits {
		outputs = append(outputs, r.runEdit(t, e))
	}

	transcript := strings.Join(outputs, "")

	quotes := map[string][]string{"assets/terminal.svg": screenshotLines(readFile(t, "assets/terminal.svg"))}
	for _, page := range pages(t) {
		quotes[page] = quotedBlocks(page, readFile(t, page))
	}

	// The rule reference is generated from fixtures, which the tests of package lint run.
	delete(quotes, "docs/guides/rules.md")

	for path, blocks := range quotes {
		for _, block := range blocks {
			if !strings.Contains(transcript, block) {
				t.Errorf("%s: no example prints\n%s\nThe closest match is\n%s", path, block, closest(transcript, block))
			}
		}
	}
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

// closest returns the lines of transcript that share the longest prefix with block.
func closest(transcript, block string) string {
	prefix := "\n" + block
	for !strings.Contains(transcript, prefix) {
		prefix = prefix[:len(prefix)-1]
	}

	lines := strings.SplitAfter(transcript[strings.Index(transcript, prefix)+1:], "\n")

	return strings.Join(lines[:min(len(lines), strings.Count(block, "\n"))], "")
}

var readmeCommand = regexp.MustCompile(`(?m)^terraform-provider-paramresolver (.*)$`)

// runReadmeCommands runs the provider's commands as the README shows them, and returns their
// output.
func runReadmeCommands(t *testing.T) string {
	t.Helper()
	t.Setenv("GITHUB_ACTIONS", "")

	var output strings.Builder

	for _, match := range readmeCommand.FindAllStringSubmatch(readFile(t, "README.md"), -1) {
		status := cli.Run("", strings.Fields(match[1]), &output, &output)
		if status != 0 {
			t.Errorf("%s exits with status %d, want 0:\n%s", match[0], status, &output)
		}
	}

	return output.String()
}

// A runner runs a CLI with the provider as `make build` installs it.
type runner struct {
	acctest.CLI

	bin string
}

func newRunner(t *testing.T) runner {
	t.Helper()

	if testing.Short() || runtime.GOOS == "windows" {
		t.Skip("This applies examples, with what `make build` makes on Linux and macOS.")
	}

	r := runner{CLI: acctest.FindCLI(t), bin: t.TempDir()}
	r.Require(t, acctest.ProviderFunctions)

	output, err := exec.CommandContext(t.Context(), "scripts/build", r.bin).CombinedOutput()
	if err != nil {
		t.Fatalf("scripts/build: %v\n%s", err, output)
	}

	return r
}

// runExamples applies and tests every example, and returns their code and their output.
func (r runner) runExamples(t *testing.T) []string {
	t.Helper()

	var outputs []string

	err := filepath.WalkDir("examples", func(path string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case entry.Name() == "modules", entry.Name() == "ephemeral-resources" && !r.Has(acctest.EphemeralResources):
			return fs.SkipDir
		case entry.Name() == "tests":
			outputs = append(outputs, r.mustRun(t, r.prepare(t, filepath.Dir(path)), "test"))
		case filepath.Ext(path) == ".tf":
			outputs = append(outputs, readFile(t, path), r.mustRun(t, r.prepare(t, filepath.Dir(path)), "apply"))
		}

		return nil
	})
	if err != nil {
		t.Fatal(err)
	}

	return outputs
}

func (r runner) runConsole(t *testing.T) string {
	t.Helper()

	if r.IsOpenTofu { // its console cannot call provider functions
		return "> " + consoleInput + "\"psql-orders\"\n"
	}

	return "> " + consoleInput + r.mustRun(t, r.prepare(t, "examples/provider"), "console")
}

// runEdit returns the edited file, followed by the output of the edit's command.
func (r runner) runEdit(t *testing.T, e edit) string {
	t.Helper()

	dir := r.prepare(t, filepath.Join("examples", filepath.Dir(e.file)))
	if e.command == "plan" {
		r.mustRun(t, dir, "apply") // so that the plan shows only the edit
	}

	file := filepath.Join(dir, filepath.Base(e.file))
	replaceInFile(t, file, e.before, e.after)

	output, _ := r.run(t, dir, e.command) // most edits are meant to fail

	return readFile(t, file) + output
}

// replaceInFile replaces the first occurrence of a string, which the file must have.
func replaceInFile(t *testing.T, path, before, after string) {
	t.Helper()

	head, tail, ok := strings.Cut(readFile(t, path), before)
	if !ok {
		t.Fatalf("%s does not contain %q", path, before)
	}

	writeFile(t, path, head+after+tail)
}

func writeFile(t *testing.T, path, contents string) {
	t.Helper()

	if err := os.WriteFile(path, []byte(contents), 0o600); err != nil {
		t.Fatal(err)
	}
}

// copyExample returns the directory of a copy of an example.
func copyExample(t *testing.T, example string) string {
	t.Helper()

	dir := filepath.Join(t.TempDir(), example)
	if err := os.CopyFS(dir, os.DirFS(example)); err != nil {
		t.Fatal(err)
	}

	return dir
}

// prepare returns the directory of an initialized copy of an example.
func (r runner) prepare(t *testing.T, example string) string {
	t.Helper()

	dir := copyExample(t, example)
	r.mustRun(t, dir, "init")

	return dir
}

// checkContains reports each of the wanted strings that the output lacks.
func checkContains(t *testing.T, output string, wanted ...string) {
	t.Helper()

	for _, want := range wanted {
		if !strings.Contains(strings.Join(strings.Fields(output), " "), want) {
			t.Errorf("the output does not contain %q:\n%s", want, output)
		}
	}
}

func (r runner) mustRun(t *testing.T, dir, command string) string {
	t.Helper()

	output, err := r.run(t, dir, command)
	if err != nil {
		t.Fatalf("%s in %s: %v\n%s", command, dir, err, output)
	}

	return output
}

// run runs a command of the CLI, or the provider's own command "check".
func (r runner) run(t *testing.T, dir, command string) (string, error) {
	t.Helper()

	cmd := exec.CommandContext(t.Context(), r.Path, command, "-no-color")
	if command == "check" {
		cmd = exec.CommandContext(t.Context(), filepath.Join(r.bin, "terraform-provider-paramresolver"), command)
	}

	cmd.Dir = dir
	cmd.Stdin = strings.NewReader(consoleInput)
	cmd.Env = append(os.Environ(),
		"TF_CLI_CONFIG_FILE="+filepath.Join(r.bin, "dev.tfrc"),
		"TF_CLI_ARGS_apply=-auto-approve",
		"TF_CLI_ARGS_destroy=-auto-approve",
		"CHECKPOINT_DISABLE=1",
		"GITHUB_ACTIONS=",
	)

	output, err := cmd.CombinedOutput()

	return string(output), err
}
