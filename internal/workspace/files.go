// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package workspace

import (
	"cmp"
	"encoding/json"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/bicep/syntax"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/resourcetype"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/source"
)

// A format is what a file contains.
type format int

const (
	formatOther       format = iota
	formatBicep              // any Bicep file
	formatJSON               // packs or environments in the JSON of the Radius API
	formatManifest           // resource types
	formatARM                // the ARM template that a Bicep file compiles to
	formatBicepParams        // a .bicepparam file
	formatJSONParams         // an ARM parameter file
)

// classify groups files by format, sorted by name.
func classify(files []*source.File) map[format][]*source.File {
	byName := func(a, b *source.File) int { return cmp.Compare(a.Name, b.Name) }

	groups := map[format][]*source.File{}

	for _, file := range slices.SortedFunc(slices.Values(files), byName) {
		f := formatOf(file)
		groups[f] = append(groups[f], file)
	}

	return groups
}

// HasKnownExtension reports whether the name of a file says that it is in a language that [Load]
// reads.
func HasKnownExtension(name string) bool {
	return slices.Contains([]string{".bicep", ".bicepparam", ".json", ".yaml", ".yml"}, extensionOf(name))
}

func extensionOf(name string) string { return strings.ToLower(path.Ext(name)) }

// formatOf returns the format of a file. A known extension decides the language. Otherwise the
// contents do, because the files that are passed to a function need not have names.
func formatOf(file *source.File) format {
	extension := extensionOf(file.Name)
	isUnnamed := !HasKnownExtension(file.Name)

	text := strings.TrimSpace(file.Text)
	startsLikeJSON := strings.HasPrefix(text, "{") || strings.HasPrefix(text, "[")

	switch {
	case extension == ".bicep":
		return formatBicep
	case extension == ".bicepparam":
		return formatBicepParams
	case isUnnamed && syntax.StartsWithStatement(file):
		return formatBicep
	case resourcetype.IsManifest(file):
		return formatManifest
	case extension == ".json" || isUnnamed && startsLikeJSON:
		return formatOfJSON(file)
	default:
		return formatOther
	}
}

// formatOfJSON returns the format of a JSON document, valid or not. Searching for a substring first
// spares most foreign documents from being scanned.
func formatOfJSON(file *source.File) format {
	text := file.Text

	switch {
	case strings.Contains(text, "eploymentTemplate.json") && isRadiusTemplate(text):
		return formatARM
	case strings.Contains(text, `"recipe`) && isPlatformJSON(file):
		return formatJSON
	case strings.Contains(text, `"parameters"`) && isParameterJSON(text):
		return formatJSONParams
	default:
		return formatOther
	}
}

func isRadiusTemplate(text string) bool {
	if !strings.Contains(text, `"Radius.`) {
		return false
	}

	for keys := range source.KeyPaths(text) {
		if keys[0] == "resources" {
			return true
		}
	}

	return false
}

// isPlatformJSON reports whether a file has the keys of a pack or an environment. "recipes" is a
// common word, so a syntax error is ours to report only if a resource type follows that key, or if
// the file has no name, which means that it was passed on purpose.
func isPlatformJSON(file *source.File) bool {
	hasRecipes := false

	for keys := range source.KeyPaths(file.Text) {
		if len(keys) < 2 || keys[0] != "properties" {
			continue
		}

		hasType := keys[1] == "recipes" && len(keys) > 2 && strings.Contains(keys[2], "/")
		if hasType || keys[1] == "recipePacks" || keys[1] == "recipeParameters" {
			return true
		}

		hasRecipes = hasRecipes || keys[1] == "recipes"
	}

	return hasRecipes && (!HasKnownExtension(file.Name) || json.Valid([]byte(file.Text)))
}

// isParameterJSON reports whether a document is an ARM parameter file. Its "$schema" is optional.
func isParameterJSON(text string) bool {
	hasValue := false

	for keys := range source.KeyPaths(text) {
		if !slices.Contains([]string{"$schema", "contentVersion", "metadata", "parameters"}, keys[0]) {
			return false
		}

		if len(keys) == 3 && keys[0] == "parameters" {
			hasValue = hasValue || keys[2] == "value" || keys[2] == "reference"
		}
	}

	return hasValue
}

var (
	radiusWord = regexp.MustCompile(`(?i)\bradius\b`)
	typeName   = regexp.MustCompile(`\w+\.\w+/\w+`)
)

// mayHideResource reports whether a file has a syntax error, and mentions Radius or a known type.
// The error may then be the reason why the file declares no resource of interest.
func mayHideResource(file *syntax.File, isKnownType func(string) bool) bool {
	if len(file.Errors) == 0 {
		return false
	}

	text := file.Source.Text

	return radiusWord.MatchString(text) || slices.ContainsFunc(typeName.FindAllString(text, -1), isKnownType)
}

// UsedFiles returns the names of the files that are part of the workspace, including those that
// have been imported or loaded so far.
func (w *Workspace) UsedFiles() map[string]bool {
	used := maps.Clone(w.files.used)

	for _, file := range w.Bicep {
		used[file.Source.Name] = true
	}

	for _, entrypoint := range w.Entrypoints {
		used[entrypoint.ParameterFile] = true
	}

	for _, pack := range w.Packs {
		used[pack.Properties.Range.File] = true
	}

	for _, environment := range w.Environments {
		used[environment.Properties.Range.File] = true
	}

	for _, d := range w.Diagnostics {
		used[d.Range.File] = true
	}

	delete(used, "")

	return used
}

// A fileSet finds files by path, and caches their syntax trees. It implements [eval.Files].
type fileSet struct {
	byPath map[string]*source.File
	failed map[string]error // by path
	byBase map[string][]*source.File
	trees  map[string]*syntax.File // by file name
	used   map[string]bool         // by file name
	open   func(name string) (*source.File, error)
}

func newFileSet(files []*source.File, open func(string) (*source.File, error)) *fileSet {
	s := &fileSet{
		byPath: map[string]*source.File{},
		failed: map[string]error{},
		byBase: map[string][]*source.File{},
		trees:  map[string]*syntax.File{},
		used:   map[string]bool{},
		open:   open,
	}

	for _, file := range files {
		base := path.Base(file.Name)
		s.byPath[path.Clean(file.Name)] = file
		s.byBase[base] = append(s.byBase[base], file)
	}

	return s
}

// markUsed records files for [Workspace.UsedFiles].
func (s *fileSet) markUsed(files ...*source.File) {
	for _, file := range files {
		s.used[file.Name] = true
	}
}

// Open implements [eval.Files].
func (s *fileSet) Open(from *source.File, relative string) (*source.File, error) {
	file, err := s.find(from, relative)
	if err != nil {
		return nil, err
	}

	s.markUsed(file)

	return file, nil
}

func (s *fileSet) find(from *source.File, relative string) (*source.File, error) {
	name := path.Join(path.Dir(from.Name), relative)
	if file, ok := s.byPath[name]; ok {
		return file, s.failed[name]
	}

	if s.open != nil {
		s.byPath[name], s.failed[name] = s.open(name)
		return s.byPath[name], s.failed[name]
	}

	if file := s.findBySuffix(relative); file != nil {
		return file, nil
	}

	return nil, diag.Newf("Pass that file too.")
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
