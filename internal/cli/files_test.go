// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package cli

import (
	"errors"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
)

func TestFilesOfAModule(t *testing.T) {
	for names, want := range map[string]string{
		"a.TF b.tf.json main.bicep": "a.TF b.tf.json", "a.bicep main.bicep main.json": "main.bicep main.json",
		"a.bicep .b.tf c.tf/d": "a.bicep", "a.bicep b.bicep": "",
	} {
		t.Chdir(t.TempDir())

		for name := range strings.FieldsSeq(names) {
			writeFile(t, name, "")
		}

		files, err := readModuleFiles(".")
		hasName := func(file *source.File, name string) bool { return file.Name == name }

		if !slices.EqualFunc(files, strings.Fields(want), hasName) || (err != nil) != (want == "") {
			t.Errorf("%s: got %v, %v, want %q", names, files, err, want)
		}
	}
}

// A refusal must not reveal whether a hidden file exists.
func TestRefusedImports(t *testing.T) {
	t.Chdir(t.TempDir())
	writeFile(t, "a/excluded/b.txt", "")

	r, err := readPaths([]string{"."}, []string{"a/excluded"}, t.Output())
	if err != nil {
		t.Fatal(err)
	}

	for _, name := range []string{"a/excluded/b.txt", ".git/gone", "a"} {
		if _, err := r.open(name); err == nil || errors.Is(err, os.ErrNotExist) {
			t.Errorf("open(%s) = %v, want a refusal", name, err)
		}
	}
}
