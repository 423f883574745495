// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package cli

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
)

// readFile reads a file at a trusted path.
func readFile(name string) (*source.File, error) {
	contents, err := os.ReadFile(name)
	if err != nil {
		return nil, readError(name, err)
	}

	return source.NewFile(filepath.ToSlash(name), string(contents)), nil
}

// readError describes an error of the file system, and a missing file alike on every system.
func readError(name string, err error) error {
	if errors.Is(err, fs.ErrNotExist) {
		return diag.Newf("The path %s does not exist.", quoteArgument(filepath.ToSlash(name)))
	}

	return diag.Newf("The path %s could not be read: %s.", diag.Quote(filepath.ToSlash(name)), err)
}

// readBelow reads a file at an untrusted path. Both as written and with its links resolved, the
// path must be below directory, and not hidden there. The error is [fs.ErrNotExist] or a sentence
// of advice.
func readBelow(directory, name string) (*source.File, error) {
	target, info, err := resolveBelow(directory, name)

	switch {
	case isHiddenPath(relativePath(directory, name)) || isHiddenPath(target):
		return nil, diag.Newf("The file has a hidden path. " +
			"Rename the file, or pass the hidden directory as an argument.")
	case errors.Is(err, fs.ErrNotExist):
		return nil, fs.ErrNotExist
	case err != nil || !info.Mode().IsRegular():
		return nil, diag.Newf("The path must be a regular file, and must not link outside %s.", diag.Quote(directory))
	}

	root, err := os.OpenRoot(directory)
	if err != nil {
		return nil, readError(directory, err)
	}
	defer root.Close()

	contents, err := root.ReadFile(target)
	if err != nil {
		return nil, readError(name, err)
	}

	return source.NewFile(name, string(contents)), nil
}

// resolveBelow follows the links in name, and returns the path from directory to the target. It
// returns an error if name or one of the links leaves directory.
func resolveBelow(directory, name string) (string, fs.FileInfo, error) {
	root, err := os.OpenRoot(directory)
	if err != nil {
		return "", nil, err
	}
	defer root.Close()

	info, err := root.Stat(relativePath(directory, name))
	if err != nil {
		return "", nil, err
	}

	base, baseErr := realPath(directory)
	target, targetErr := realPath(name)

	return relativePath(base, target), info, errors.Join(baseErr, targetErr)
}

// realPath returns the absolute path of a file, without links.
func realPath(name string) (string, error) {
	if filepath.IsAbs(name) {
		return filepath.EvalSymlinks(name)
	}

	working, err := os.Getwd()
	if err != nil {
		return "", err
	}

	// filepath.Abs would apply ".." before the links in the working directory are resolved.
	return filepath.EvalSymlinks(working + string(filepath.Separator) + name)
}

// relativePath returns the path from a directory to a file with forward slashes, or name itself if
// there is none. Either may be relative to the working directory.
func relativePath(directory, name string) string {
	base, baseErr := absolutePath(directory)
	target, targetErr := absolutePath(name)

	relative, err := filepath.Rel(base, target)
	if errors.Join(baseErr, targetErr, err) != nil {
		return filepath.ToSlash(name)
	}

	return filepath.ToSlash(relative)
}

// absolutePath is like [filepath.Abs], but resolves the links in the working directory, to which a
// leading ".." would otherwise not apply.
func absolutePath(name string) (string, error) {
	if filepath.IsAbs(name) {
		return name, nil
	}

	working, err := realPath(".")

	return filepath.Join(working, name), err
}

// isHidden reports whether an element of a path is hidden. Radius's own tools keep applications in
// .radius, so that directory is not.
func isHidden(element string) bool {
	return strings.HasPrefix(element, ".") && element != "." && element != ".radius"
}

func isHiddenPath(name string) bool { return slices.ContainsFunc(strings.Split(name, "/"), isHidden) }

func isDirectory(name string) bool {
	info, err := os.Stat(name)
	return err == nil && info.IsDir()
}

func isSameFile(a, b string) bool {
	first, firstErr := os.Stat(a)
	second, secondErr := os.Stat(b)

	return errors.Join(firstErr, secondErr) == nil && os.SameFile(first, second)
}

// canonicalPath returns the shortest path from the working directory to a file or a directory, with
// the links in its directories resolved. Names in this form can be compared, which decides what is
// beside, nearest to or excluded by what. It returns name itself if its directory does not exist.
func canonicalPath(name string) string {
	directory, base := filepath.Split(name)
	if isDirectory(name) {
		directory, base = name, ""
	}

	working, workingErr := realPath(".")
	target, targetErr := realPath(directory)

	if errors.Join(workingErr, targetErr) != nil {
		return name
	}

	return relativePath(working, filepath.Join(target, base))
}
