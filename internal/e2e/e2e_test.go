// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

// Package e2e_test tests what users are told to do: it applies the examples, follows the guides, and
// compares the documentation with the output of a real CLI. The tests run in the root of the
// repository. This file has the code that they share.
package e2e_test

import (
	"fmt"
	"io/fs"
	"log"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
	"testing"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/testing/acctest"
)

const (
	testdata = "internal/e2e/testdata/"
	binary   = "terraform-provider-paramresolver"

	recipeExample = "examples/radius-recipe"

	// secret is the value of every secret that a test passes, so that a leak is easy to find.
	secret = "Zq9-canary"
)

// root is the root of the repository, and bin the directory that [build] writes to.
var root, bin string

func TestMain(m *testing.M) {
	var err error
	if root, err = filepath.Abs("../.."); err != nil {
		log.Fatal(err)
	}

	if err := os.Chdir(root); err != nil {
		log.Fatal(err)
	}

	if bin, err = os.MkdirTemp("", "e2e"); err != nil {
		log.Fatal(err)
	}
	defer os.RemoveAll(bin)

	m.Run()
}

// absolute returns an absolute path for one that may start at the root. The cache of go test does not
// know that [TestMain] changes the directory, and would miss an edit to a file that is opened otherwise.
func absolute(path string) string {
	if filepath.IsAbs(path) {
		return path
	}

	return filepath.Join(root, path)
}

// build builds the provider as `make build` does. It does so only once, because linking takes longer
// than most tests.
var build = sync.OnceValue(func() error {
	if output, err := exec.Command("scripts/build", bin).CombinedOutput(); err != nil {
		return fmt.Errorf("scripts/build: %w\n%s", err, output)
	}

	return nil
})

// A runner runs a CLI with the provider.
type runner struct{ acctest.CLI }

// newRunner returns a runner, or skips the test if there can be none.
func newRunner(t *testing.T) runner {
	t.Helper()

	if testing.Short() || runtime.GOOS == "windows" {
		t.Skip("This applies examples, with what `make build` makes on Linux and macOS.")
	}

	r := runner{acctest.FindCLI(t)}
	r.Require(t, acctest.ProviderFunctions)

	if err := build(); err != nil {
		t.Fatal(err)
	}

	return r
}

// command returns a command of the CLI or of the provider, as it runs outside CI and without asking
// for approval.
func command(t *testing.T, dir, program string, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(t.Context(), program, args...)
	cmd.Dir = dir
	cmd.Env = append(os.Environ(),
		"TF_CLI_CONFIG_FILE="+filepath.Join(bin, "dev.tfrc"),
		"TF_CLI_ARGS_apply=-auto-approve",
		"TF_CLI_ARGS_destroy=-auto-approve",
		"CHECKPOINT_DISABLE=1",
		"GITHUB_ACTIONS=",
	)

	return cmd
}

// run runs a subcommand of the CLI, or the provider's own "check", and returns its output. It fails
// the test if that has the [secret].
func (r runner) run(t *testing.T, dir, subcommand string) (string, error) {
	t.Helper()

	cmd := command(t, dir, r.Path, subcommand, "-no-color")
	if subcommand == "check" {
		cmd = command(t, dir, filepath.Join(bin, binary), subcommand)
	}

	output, err := cmd.CombinedOutput()
	if strings.Contains(string(output), secret) {
		t.Errorf("%s prints the secret:\n%s", subcommand, output)
	}

	return string(output), err
}

func (r runner) mustRun(t *testing.T, dir, subcommand string) string {
	t.Helper()

	output, err := r.run(t, dir, subcommand)
	if err != nil {
		t.Fatalf("%s in %s: %v\n%s", subcommand, dir, err, output)
	}

	return output
}

// prepare returns the directory of an initialized copy of an example.
func (r runner) prepare(t *testing.T, example string) string {
	t.Helper()

	dir := copyExample(t, example)
	r.mustRun(t, dir, "init")

	return dir
}

// A workstation is a working directory on a machine that has the provider and Terraform.
type workstation struct {
	dir string
	env []string
}

func (r runner) newWorkstation(t *testing.T) workstation {
	t.Helper()

	home := t.TempDir()
	if err := os.Symlink(r.Path, filepath.Join(home, "terraform")); err != nil {
		t.Fatal(err)
	}

	return workstation{dir: home, env: []string{
		"HOME=" + home,
		"PATH=" + strings.Join([]string{bin, home, os.Getenv("PATH")}, string(os.PathListSeparator)),
		"TF_CLI_CONFIG_FILE=" + filepath.Join(bin, "dev.tfrc"),
		"CHECKPOINT_DISABLE=1",
	}}
}

// run runs a script as GitHub Actions does, and returns its output.
func (w workstation) run(t *testing.T, script string) (string, error) {
	t.Helper()

	cmd := exec.CommandContext(t.Context(), "bash", "-eo", "pipefail", "-c", script)
	cmd.Dir, cmd.Env = w.dir, w.env

	output, err := cmd.CombinedOutput()

	return string(output), err
}

func (w workstation) mustRun(t *testing.T, script string) string {
	t.Helper()

	output, err := w.run(t, script)
	if err != nil {
		t.Fatalf("%s: %v\n%s", script, err, output)
	}

	return output
}

// mustFail runs a script that is meant to fail with the given message.
func (w workstation) mustFail(t *testing.T, script, message string) {
	t.Helper()

	output, err := w.run(t, script)
	if err == nil {
		t.Errorf("%s succeeds:\n%s", script, output)
	}

	checkContains(t, output, message)
}

// checkContains reports each of the wanted strings that the output lacks. In the output, any
// whitespace counts as one space.
func checkContains(t *testing.T, output string, wanted ...string) {
	t.Helper()

	for _, want := range wanted {
		if !strings.Contains(strings.Join(strings.Fields(output), " "), want) {
			t.Errorf("the output does not contain %q:\n%s", want, output)
		}
	}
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
	if err := os.CopyFS(dir, os.DirFS(absolute(example))); err != nil {
		t.Fatal(err)
	}

	return dir
}

// glob returns the files that match the patterns, each of which must match one.
func glob(t *testing.T, patterns ...string) []string {
	t.Helper()

	var paths []string

	for _, pattern := range patterns {
		matches, err := fs.Glob(os.DirFS(root), pattern)
		if len(matches) == 0 {
			t.Fatalf("no file matches %s (error: %v)", pattern, err)
		}

		paths = append(paths, matches...)
	}

	return paths
}

func readFile(t *testing.T, path string) string {
	t.Helper()

	contents, err := os.ReadFile(absolute(path))
	if err != nil {
		t.Fatal(err)
	}

	return string(contents)
}
