// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package cli

import (
	"encoding/json"
	"math/big"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"unicode"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/module"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
)

// The directories below the root of a cache that have the modules.
const (
	bicepModules     = "br"
	terraformModules = ".terraform/modules"
)

// A moduleCache finds the modules that bicep restore and terraform get have downloaded.
type moduleCache struct {
	roots     []string
	installed []installedModule
	note      func(string)

	byLocation map[string]*module.Module // those that have been read, or nil after an error
}

// An installedModule is an entry of Terraform's .terraform/modules/modules.json.
type installedModule struct {
	Key, Source, Version, Dir string

	root string // the directory that Dir is relative to
}

// openModuleCache opens the given directories, each of which is Bicep's cache or one in which
// terraform get has run. note receives the reasons why a directory or a module in it is not used.
// These are not errors, so that one command works for any pack, and before the first download.
func openModuleCache(directories []string, note func(string)) *moduleCache {
	c := &moduleCache{note: note, byLocation: map[string]*module.Module{}}

	for _, directory := range directories {
		root := expandHome(directory)
		c.roots = append(c.roots, root)

		if !isDirectory(filepath.Join(root, bicepModules)) && !isDirectory(filepath.Join(root, terraformModules)) {
			note(diag.Quote(directory) + " has no downloaded modules.")
		}

		var manifest struct{ Modules []installedModule }

		contents, err := os.ReadFile(filepath.Join(root, terraformModules, "modules.json"))
		if err != nil || json.Unmarshal(contents, &manifest) != nil {
			continue // see locateTerraform
		}

		for _, m := range manifest.Modules {
			m.root = root
			c.installed = append(c.installed, m)
		}
	}

	return c
}

// expandHome replaces a leading "~/" with the home directory, if there is one. No shell does that in
// -module-cache=~/.bicep, or in the arguments of a hook.
func expandHome(name string) string {
	rest, ok := strings.CutPrefix(name, "~/")
	if !ok {
		return name
	}

	home, err := os.UserHomeDir()
	if err != nil {
		return name
	}

	return filepath.Join(home, rest)
}

// find implements [workspace.Options.FindModule].
func (c *moduleCache) find(language module.Language, source string) *module.Module {
	d, ok := newDownload(language, source)
	if !ok {
		return nil
	}

	var location string
	if language == module.Bicep {
		location = c.locateBicep(d)
	} else {
		location = c.locateTerraform(d)
	}

	if location == "" {
		return nil
	}

	if _, isRead := c.byLocation[location]; !isRead {
		m, err := readModule(location)
		if err != nil {
			c.note(err.Error())
		}

		c.byLocation[location] = m
	}

	if m := c.byLocation[location]; m != nil && m.Language == language {
		return m
	}

	return nil
}

// locateTerraform returns the directory of a module, or "". What the script has downloaded comes
// first, then a module with the same source that another configuration calls.
func (c *moduleCache) locateTerraform(d download) string {
	hasKey := func(m installedModule) bool { return m.Key == d.Key }

	// Terraform adds the host of the default registry to the sources that it records.
	sources := []string{d.Source, "registry.terraform.io/" + d.Source, "registry.opentofu.org/" + d.Source}
	hasSource := func(m installedModule) bool { return slices.Contains(sources, m.Source) && m.Version == d.Version }

	// After any error, Terraform keeps what it has downloaded, but may write no manifest.
	candidates := slices.Clone(c.installed)
	for _, root := range c.roots {
		candidates = append(candidates, installedModule{Key: d.Key, Dir: d.Directory(), root: root})
	}

	for _, matches := range []func(installedModule) bool{hasKey, hasSource} {
		for _, m := range candidates {
			if location := filepath.Join(m.root, m.Dir); matches(m) && existsBelow(m.root, location) {
				return location
			}
		}
	}

	return ""
}

// locateBicep returns the compiled main.json of a module, or "". Unlike a Bicep file, it defines
// every type that the module imports.
func (c *moduleCache) locateBicep(d download) string {
	registry, repository, _ := strings.Cut(d.Source, "/")

	version := tagDirectory(d.Version)
	if name, algorithm, isDigest := strings.Cut(repository, "@"); isDigest {
		repository, version = name, algorithm+"#"+d.Version
	}

	escape := strings.NewReplacer(":", "$", "/", "$").Replace
	directory := filepath.Join(escape(strings.ToLower(registry)), escape(repository), version)

	for _, root := range c.roots {
		location := filepath.Join(root, bicepModules, directory, "main.json")
		if existsBelow(root, location) {
			return location
		}
	}

	return ""
}

// tagDirectory returns the name that Bicep gives the directory of a tag. For file systems that ignore
// case, it ends with a bit mask of the capital letters.
func tagDirectory(tag string) string {
	mask := new(big.Int)

	for i, r := range tag {
		if unicode.IsUpper(r) {
			mask.SetBit(mask, i, 1)
		}
	}

	return tag + "$" + strings.TrimPrefix(mask.Text(16), "0")
}

func existsBelow(directory, name string) bool {
	_, _, err := resolveBelow(directory, name)
	return err == nil
}
