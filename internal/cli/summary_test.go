// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package cli_test

import (
	"errors"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"golang.org/x/tools/txtar"
	"pgregory.net/rapid"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/cli"
)

// A repository is a choice among the files of testdata/summary/files.txtar, with a command line.
type repository struct {
	files map[string]string
	args  []string

	excluded string // a file that the command does not read, or ""
}

func drawRepository(t *rapid.T, archive *txtar.Archive) repository {
	r := repository{files: map[string]string{}, args: []string{"render", "."}}

	for _, file := range archive.Files {
		if file.Name == "types.yaml" || rapid.Bool().Draw(t, "has "+file.Name) {
			r.files[file.Name] = string(file.Data)
		}
	}

	names := rapid.SampledFrom(slices.Sorted(maps.Keys(r.files)))
	r.args = append(r.args, rapid.SliceOfN(names, 0, 2).Draw(t, "named")...)

	if name := names.Draw(t, "excluded"); strings.HasSuffix(name, ".bicep") && !slices.Contains(r.args, name) {
		r.args, r.excluded = append(r.args, "-exclude", name), name
	}

	if rapid.Bool().Draw(t, "selects") {
		r.args = append(r.args, "-environment", "prod")
	}

	return r
}

var summaryLine = regexp.MustCompile(`(?m)^(Rendered|Not shown:|Not used:) .*`)

// render writes the files to the working directory, and returns the result and the lines of its
// summary. Both are empty if the command fails.
func (r repository) render(t *rapid.T) (result string, summary []string) {
	for name, contents := range r.files {
		err := errors.Join(os.MkdirAll(filepath.Dir(name), 0o700), os.WriteFile(name, []byte(contents), 0o600))
		if err != nil {
			t.Fatal(err)
		}
	}

	var stdout, stderr strings.Builder

	cli.Run("", r.args, &stdout, &stderr)

	for name := range r.files {
		if err := os.Remove(name); err != nil {
			t.Fatal(err)
		}
	}

	return stdout.String(), summaryLine.FindAllString(stderr.String(), -1)
}

// forEachResult calls check with generated repositories for which render has a result.
func forEachResult(t *testing.T, check func(t *rapid.T, r repository, result string, summary []string)) {
	t.Helper()

	archive, err := txtar.ParseFile("testdata/summary/files.txtar")
	if err != nil {
		t.Fatal(err)
	}

	t.Chdir(t.TempDir())

	rapid.Check(t, func(t *rapid.T) {
		r := drawRepository(t, archive)

		result, summary := r.render(t)
		if result == "" {
			t.Skip("The command fails.") // rapid draws another, and fails if too many are skipped
		}

		check(t, r, result, summary)
	})
}

func TestSummaryNamesEachFileThatChangesTheResult(t *testing.T) {
	forEachResult(t, func(t *rapid.T, r repository, result string, summary []string) {
		sources := strings.Join(slices.DeleteFunc(summary, func(line string) bool {
			return !strings.HasPrefix(line, "Rendered")
		}), "\n")

		for name, contents := range r.files {
			changed := repository{files: maps.Clone(r.files), args: r.args}
			changed.files[name] = strings.Replace(contents, "before", "after", 1)

			// Changing one of two copies makes the command fail, which is not silent.
			if other, _ := changed.render(t); other != "" && other != result && !strings.Contains(sources, name) {
				t.Fatalf("%s changes the result of %q, but the summary is:\n%s", name, r.args, sources)
			}
		}
	})
}

var countedApplications = regexp.MustCompile(`Not shown: [^:]* and (\d+) more\.`)

func TestSummaryAccountsForEachApplication(t *testing.T) {
	forEachResult(t, func(t *rapid.T, r repository, _ string, summary []string) {
		text := strings.Join(summary, "\n")

		var unnamed []string

		for name, contents := range r.files {
			hasResources := strings.Contains(contents, "@2026-01-01")
			isNamed := regexp.MustCompile(`(Rendered|Not shown:.*) ` + regexp.QuoteMeta(name)).MatchString(text)

			if hasResources && name != r.excluded && !isNamed {
				unnamed = append(unnamed, name)
			}
		}

		counted := 0
		if match := countedApplications.FindStringSubmatch(text); match != nil {
			counted, _ = strconv.Atoi(match[1])
		}

		if len(unnamed) != counted {
			t.Fatalf("the summary of %q does not name %q:\n%s", r.args, unnamed, text)
		}
	})
}
