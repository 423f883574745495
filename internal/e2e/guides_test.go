// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package e2e_test

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/goccy/go-yaml"
	"golang.org/x/tools/txtar"
)

// These tests run the shell commands, the workflows and the hook of the guides as they are written.
// Git finds the repositories of testdata/guides.txtar in place of those on GitHub.

// clone returns a workstation in a clone of a repository.
func (r runner) clone(t *testing.T, repository string) workstation {
	t.Helper()

	archive, err := txtar.ParseFile(absolute(testdata + "guides.txtar"))
	if err != nil {
		t.Fatal(err)
	}

	files, err := txtar.FS(archive)
	if err != nil {
		t.Fatal(err)
	}

	w := r.newWorkstation(t)
	if err := os.CopyFS(filepath.Join(w.dir, "github"), files); err != nil {
		t.Fatal(err)
	}

	writeFile(t, filepath.Join(w.dir, ".gitconfig"), fmt.Sprintf(
		"[url %q]\ninsteadOf = https://github.com/\n[user]\nname = a\nemail = a@example.com\n",
		"file://"+w.dir+"/github/"))

	w.mustRun(t, `for dir in github/*/*; do (cd "$dir" && git init -q && git add . && git commit -qm first); done
git clone -q https://github.com/`+repository+" work")
	w.dir = filepath.Join(w.dir, "work")

	return w
}

// blocksOf returns the code blocks of a guide that are in a language, of which there must be n.
func blocksOf(t *testing.T, guide, language string, n int) []string {
	t.Helper()

	var blocks []string

	pattern := regexp.MustCompile("(?s)\n```" + language + "\n(.*?)```")
	for _, match := range pattern.FindAllStringSubmatch(readFile(t, "docs/guides/"+guide+".md"), -1) {
		blocks = append(blocks, match[1])
	}

	if len(blocks) != n {
		t.Fatalf("%s has %d blocks of %s, and this test knows of %d", guide, len(blocks), language, n)
	}

	return blocks
}

func unmarshalYAML(t *testing.T, text string, v any) {
	t.Helper()

	if err := yaml.Unmarshal([]byte(text), v); err != nil {
		t.Fatal(err)
	}
}

// workflowScript returns a script that does what the job of a workflow does, apart from installing
// programs.
func workflowScript(t *testing.T, text string) string {
	t.Helper()

	var workflow struct {
		Jobs map[string]struct {
			Steps []struct {
				Run  string
				With struct{ Repository, Path string }
			}
		}
	}

	unmarshalYAML(t, text, &workflow)

	script := "git clean -ffdxq\n"

	for _, step := range workflow.Jobs["check"].Steps {
		if step.With.Repository != "" {
			script += "git clone -q https://github.com/" + step.With.Repository + " " + step.With.Path + "\n"
		} else if !strings.HasPrefix(step.Run, "go install") {
			script += step.Run + "\n"
		}
	}

	return script
}

const rejectedByModule = `rejected by the module: "At most 14 days."`

func TestGuideTestARecipePack(t *testing.T) {
	t.Parallel()

	const guide = "test-a-recipe-pack"

	w := newRunner(t).clone(t, "acme/platform")
	commands, settings := blocksOf(t, guide, "shell", 4), blocksOf(t, guide, "yaml", 2)

	checkContains(t, w.mustRun(t, commands[0]), "0 errors", "Not checked: the module")

	for _, withModule := range commands[1:3] {
		if output := w.mustRun(t, withModule); strings.Contains(output, "Not checked") {
			t.Errorf("%s leaves something out:\n%s", withModule, output)
		}
	}

	workflow := workflowScript(t, settings[0])
	w.mustRun(t, workflow)

	replaceInFile(t, filepath.Join(w.dir, "pack.bicep"), "name: 'shop'", "name: 'renamed'")
	w.mustFail(t, workflow, `Not checked: the recipe pack "shop"`)

	w.mustRun(t, "git checkout -q .")
	replaceInFile(t, filepath.Join(w.dir, "environments.bicep"), "days: 1 ", "days: 30 ")
	w.mustFail(t, workflow, rejectedByModule)

	// The hook uses the modules that are there. pre-commit runs no shell, so nothing is expanded.
	var hooks []struct{ Entry string }

	var config struct {
		Repos []struct{ Hooks []struct{ Args []string } }
	}

	unmarshalYAML(t, readFile(t, ".pre-commit-hooks.yaml"), &hooks)
	unmarshalYAML(t, settings[1], &config)
	w.mustFail(t, hooks[0].Entry+" '"+strings.Join(config.Repos[0].Hooks[0].Args, "' '")+"'", rejectedByModule)

	w.dir = copyExample(t, "examples/"+guide)
	w.mustRun(t, "mv sizes.yaml committed\nterraform init\n"+commands[3]+"cmp sizes.yaml committed")
}

func TestGuidePreviewAnApplication(t *testing.T) {
	t.Parallel()

	const guide = "preview-an-application"

	w := newRunner(t).clone(t, "acme/shop")
	commands := blocksOf(t, guide, "shell", 4)
	withTypes, withPlatform, withOfficialPack, compare := commands[0], commands[1], commands[2], commands[3]

	checkContains(t, w.mustRun(t, withTypes), "Not checked: the recipe for", "days: 10")
	checkContains(t, w.mustRun(t, withPlatform), "1 recipe, 2 environments and 1 resource: 0 errors")
	checkContains(t, w.mustRun(t, withOfficialPack), "1 recipe, 1 environment and 1 resource: 0 errors")
	w.mustFail(t, compare, "- days: 1 + days: 10") // diff fails if there is a difference

	// The official pack applies, although the parameter file names another environment.
	replaceInFile(t, filepath.Join(w.dir, "app.bicep"), "properties.url", "properties.target")
	w.mustFail(t, withOfficialPack, "[unset-output]")
	w.mustRun(t, "git checkout -q .")

	workflow := workflowScript(t, blocksOf(t, guide, "yaml", 1)[0])
	w.mustRun(t, workflow)

	replaceInFile(t, filepath.Join(w.dir, "app.bicep"), "days: 10", "days: 30")
	w.mustFail(t, workflow, rejectedByModule)
}

func TestGuideCommands(t *testing.T) {
	t.Parallel()

	w := newRunner(t).clone(t, "acme/shop")
	w.mustRun(t, `git clone -q https://github.com/radius-project/resource-types-contrib .radius-types
git clone -q https://github.com/acme/platform .platform`)

	// The first two blocks install the command and summarize its usage.
	commands := blocksOf(t, "commands", "shell", 5)

	checkContains(t, w.mustRun(t, commands[2]), "1 resource: 0 errors")
	checkContains(t, w.mustRun(t, commands[3]), "pack: shop")

	if output := w.mustRun(t, "mv .platform platform\n"+commands[4]); strings.Contains(output, "Not checked") {
		t.Errorf("%s leaves something out:\n%s", commands[4], output)
	}
}

func TestGuideRadiusRecipe(t *testing.T) {
	t.Parallel()

	w := newRunner(t).newWorkstation(t)
	w.dir = copyExample(t, recipeExample)

	checkContains(t, w.mustRun(t, "rm .paramresolver.yaml\n"+blocksOf(t, "radius-recipe", "shell", 1)[0]), "0 warnings")
}

// The guides say how to accept a module from a registry in the last step of their workflows.
func TestGuidesAcceptOneKindOfOmission(t *testing.T) {
	t.Parallel()

	const (
		filter = `jq -e 'all(.not_checked[]; .kind == "remote")'`
		check  = binary + " check -format json | "
	)

	for _, guide := range []string{"test-a-recipe-pack", "preview-an-application"} {
		checkContains(t, readFile(t, "docs/guides/"+guide+".md"), filter)
	}

	if _, err := exec.LookPath("jq"); err != nil {
		t.Skip("This needs jq.")
	}

	w := newRunner(t).newWorkstation(t)
	w.dir = copyExample(t, recipeExample)

	writeFile(t, filepath.Join(w.dir, "app.bicep"), "extension radius\nparam environment string\n"+
		"module m 'br:example.com/m:1' = { params: { environment: environment } }")
	w.mustFail(t, check+`grep -F '"not_checked": []'`, "Not checked: the resources of the Bicep module")
	w.mustRun(t, check+filter)
	w.mustFail(t, "rm .paramresolver.yaml\n"+check+filter, "Not checked: the module")
}
