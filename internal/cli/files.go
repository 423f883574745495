// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package cli

import (
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/source"
)

// extensions lists the extensions of the files that are read from a directory.
var extensions = []string{".bicep", ".json", ".yaml", ".yml"}

// readPaths reads the given files, and those with one of the [extensions] below the given
// directories. Below a directory, it skips hidden entries and symbolic links, which could lead
// anywhere.
func readPaths(paths []string) ([]*source.File, error) {
	var names []string

	for _, root := range paths {
		err := filepath.WalkDir(root, func(name string, entry fs.DirEntry, err error) error {
			if err != nil {
				return err
			}

			hidden := name != root && isHidden(entry.Name())
			wanted := name == root || entry.Type().IsRegular() && slices.Contains(extensions, filepath.Ext(name))

			switch {
			case entry.IsDir() && hidden:
				return fs.SkipDir
			case !entry.IsDir() && !hidden && wanted:
				names = append(names, filepath.Clean(name))
			}

			return nil
		})
		if err != nil {
			return nil, err
		}
	}

	slices.Sort(names)

	return readFiles(slices.Compact(names))
}

func isHidden(name string) bool { return strings.HasPrefix(name, ".") }

func readFiles(names []string) ([]*source.File, error) {
	files := make([]*source.File, len(names))

	for i, name := range names {
		contents, err := os.ReadFile(name)
		if err != nil {
			return nil, err
		}

		files[i] = source.NewFile(filepath.ToSlash(name), string(contents))
	}

	return files, nil
}

// readModuleFiles reads a module file, or the files in a directory that define a module's
// interface.
func readModuleFiles(location string) ([]*source.File, error) {
	if !isDirectory(location) {
		return readFiles([]string{location})
	}

	for _, pattern := range []string{"*.tf", "main.bicep", "main.json"} {
		names, err := fs.Glob(os.DirFS(location), pattern)
		if err != nil {
			return nil, err
		}

		for i, name := range names {
			names[i] = filepath.Join(location, name)
		}

		if len(names) > 0 {
			return readFiles(names)
		}
	}

	return nil, nil
}

// readWithin reads a file that another one imports or loads, or returns nil. The file must be below
// one of the given directories or, if one of the paths is a file, below the working directory.
// Otherwise a pull request could make a finding quote any file of the machine.
func readWithin(paths []string, name string) *source.File {
	for _, directory := range paths {
		if !isDirectory(directory) {
			directory = "."
		}

		if contents, err := readBelow(directory, name); err == nil {
			return source.NewFile(name, string(contents))
		}
	}

	return nil
}

// readBelow reads a file below directory, unless an element of its path is hidden or a symbolic
// link.
func readBelow(directory, name string) ([]byte, error) {
	relative, err := relativePath(directory, name)
	if err != nil {
		return nil, err
	}

	root, err := os.OpenRoot(directory)
	if err != nil {
		return nil, err
	}
	defer root.Close()

	prefix := ""

	for element := range strings.SplitSeq(relative, "/") {
		prefix = filepath.Join(prefix, element)

		info, err := root.Lstat(prefix)
		if err != nil {
			return nil, err
		}

		hidden := isHidden(element) && element != ".radius" // where Radius's own tools keep applications
		ordinary := info.IsDir() || info.Mode().IsRegular()

		if hidden || !ordinary {
			return nil, fs.ErrPermission
		}
	}

	return root.ReadFile(relative)
}

func isDirectory(name string) bool {
	info, err := os.Stat(name)
	return err == nil && info.IsDir()
}

// relativePath returns the path from a directory to a file, with forward slashes. Either may be
// relative to the working directory.
func relativePath(directory, name string) (string, error) {
	base, err := filepath.Abs(directory)
	if err != nil {
		return "", err
	}

	target, err := filepath.Abs(name)
	if err != nil {
		return "", err
	}

	relative, err := filepath.Rel(base, target)

	return filepath.ToSlash(relative), err
}
