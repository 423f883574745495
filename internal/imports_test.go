// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package internal_test

import (
	"go/build"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

const internal = "github.com/paramresolver/terraform-provider-paramresolver/internal/"

// frontEnds are the packages that only the main package imports.
var frontEnds = []string{"cli", "provider"}

// A layer is a row of the table of packages in ARCHITECTURE.md.
type layer struct {
	name      string
	libraries []string // import paths without their host
}

var tableRow = regexp.MustCompile("(?m)^\\| `(.*?)` \\|.*\\|(.*)\\|$")

// readLayers returns the packages, from the bottom up.
func readLayers(t *testing.T) []layer {
	t.Helper()

	page, err := os.ReadFile("../ARCHITECTURE.md")
	if err != nil {
		t.Fatal(err)
	}

	var layers []layer

	for _, row := range tableRow.FindAllStringSubmatch(string(page), -1) {
		libraries := strings.Fields(strings.NewReplacer("`", "", ",", "").Replace(row[2]))
		layers = append(layers, layer{name: row[1], libraries: libraries})
	}

	return layers
}

func TestImportsFollowArchitecture(t *testing.T) {
	layers := readLayers(t)

	for name, imports := range importsByPackage(t) {
		i := slices.IndexFunc(layers, func(l layer) bool { return l.name == name })
		if i < 0 {
			t.Errorf("ARCHITECTURE.md does not list %s", name)
			continue
		}

		for _, path := range imports {
			if !mayImport(layers[i], layers[:i], path) {
				t.Errorf("%s imports %s, which ARCHITECTURE.md does not allow", name, path)
			}
		}
	}
}

// mayImport reports whether a package may import a path, given the packages that are listed before it.
func mayImport(importer layer, earlier []layer, path string) bool {
	if name, ok := strings.CutPrefix(path, internal); ok {
		isEarlier := slices.ContainsFunc(earlier, func(l layer) bool { return l.name == name })
		return isEarlier && !slices.Contains(frontEnds, name)
	}

	host, rest, _ := strings.Cut(path, "/")
	isStandard := !strings.Contains(host, ".")

	return isStandard || slices.ContainsFunc(importer.libraries, func(library string) bool {
		return strings.HasPrefix(rest+"/", library+"/")
	})
}

// importsByPackage returns the imports of each package below this directory, without those of tests.
func importsByPackage(t *testing.T) map[string][]string {
	t.Helper()

	imports := map[string][]string{}

	err := filepath.WalkDir(".", func(dir string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil || !entry.IsDir():
			return err
		case entry.Name() == "testdata":
			return fs.SkipDir
		}

		// ImportDir fails for a directory without Go files, and the compiler reports any other error.
		if pkg, _ := build.ImportDir(dir, 0); len(pkg.GoFiles) > 0 {
			imports[filepath.ToSlash(dir)] = pkg.Imports
		}

		return nil
	})
	if err != nil || len(imports) == 0 {
		t.Fatalf("no packages (error: %v)", err)
	}

	return imports
}
