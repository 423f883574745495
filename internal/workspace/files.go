// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package workspace

import (
	"cmp"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/bicep/syntax"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/resourcetype"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/source"
)

// A format is what a file contains.
type format int

const (
	formatOther    format = iota
	formatBicep           // any Bicep file
	formatJSON            // packs or environments in the JSON of the Radius API
	formatManifest        // resource types
	formatARM             // the ARM template that a Bicep file compiles to
)

// classify groups files by format, sorted by name. It drops copies of an earlier file.
func classify(files []*source.File) map[format][]*source.File {
	byName := func(a, b *source.File) int { return cmp.Compare(a.Name, b.Name) }

	groups := map[format][]*source.File{}
	seen := map[string]bool{}

	for _, file := range slices.SortedFunc(slices.Values(files), byName) {
		text := strings.TrimSpace(file.Text)
		if seen[text] {
			continue
		}

		seen[text] = true
		f := formatOf(file)
		groups[f] = append(groups[f], file)
	}

	return groups
}

// packKeys matches the keys of a pack or an environment in JSON, even if it is invalid.
var packKeys = regexp.MustCompile(`(?s)"properties"\s*:.*"(?:recipes|recipePacks|recipeParameters)"\s*:`)

// formatOf returns the format of a file. It mostly goes by the contents, because the files that are
// passed to a function need not have names.
func formatOf(file *source.File) format {
	text := strings.TrimSpace(file.Text)
	isJSON := strings.HasPrefix(text, "{") || strings.HasPrefix(text, "[")

	switch {
	case path.Ext(file.Name) == ".bicep":
		return formatBicep
	case resourcetype.IsManifest(file):
		return formatManifest
	case isJSON && strings.Contains(text, "deploymentTemplate.json#"):
		return formatARM
	case isJSON && packKeys.MatchString(text):
		return formatJSON
	case syntax.StartsWithStatement(file):
		return formatBicep
	default:
		return formatOther
	}
}

// A fileSet finds files by path, and caches their syntax trees. It implements [eval.Files].
type fileSet struct {
	byPath map[string]*source.File // nil for a path that is known to be unavailable
	byBase map[string][]*source.File
	trees  map[string]*syntax.File // by file name
	open   func(name string) *source.File
}

func newFileSet(files []*source.File, open func(string) *source.File) *fileSet {
	s := &fileSet{
		byPath: map[string]*source.File{},
		byBase: map[string][]*source.File{},
		trees:  map[string]*syntax.File{},
		open:   open,
	}

	for _, file := range files {
		base := path.Base(file.Name)
		s.byPath[path.Clean(file.Name)] = file
		s.byBase[base] = append(s.byBase[base], file)
	}

	return s
}

// Open implements [eval.Files].
func (s *fileSet) Open(from *source.File, relative string) *source.File {
	name := path.Join(path.Dir(from.Name), relative)
	if file, ok := s.byPath[name]; ok {
		return file
	}

	if s.open == nil {
		return s.findBySuffix(relative)
	}

	s.byPath[name] = s.open(name)

	return s.byPath[name]
}

// findBySuffix returns the only file whose name ends like a path, or nil. The names that a function
// receives often come from several calls of fileset, each relative to another directory.
func (s *fileSet) findBySuffix(relative string) *source.File {
	wanted := "/" + strings.TrimLeft(path.Clean(relative), "./")

	var matches []*source.File

	for _, file := range s.byBase[path.Base(relative)] {
		if name := "/" + path.Clean(file.Name); strings.HasSuffix(name, wanted) || strings.HasSuffix(wanted, name) {
			matches = append(matches, file)
		}
	}

	if len(matches) != 1 {
		return nil
	}

	return matches[0]
}

// Parse implements [eval.Files].
func (s *fileSet) Parse(file *source.File) *syntax.File {
	if s.trees[file.Name] == nil {
		s.trees[file.Name] = syntax.Parse(file)
	}

	return s.trees[file.Name]
}
