// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package cli

import (
	"encoding/json"
	"math/big"
	"os"
	"path/filepath"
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
}

// An installedModule is an entry of Terraform's .terraform/modules/modules.json.
type installedModule struct {
	Key, Source, Version, Dir string

	root string // the directory that Dir is relative to
}

// openModuleCache opens the given directories, each of which must be Bicep's cache or one in which
// terraform get has run. note receives the reasons why a module in them is not used.
func openModuleCache(directories []string, note func(string)) (*moduleCache, error) {
	c := &moduleCache{roots: directories, note: note}

	for _, root := range directories {
		if !isDirectory(filepath.Join(root, bicepModules)) && !isDirectory(filepath.Join(root, terraformModules)) {
			return nil, diag.Newf("%s is not a module cache. Pass ~/.bicep after bicep restore, "+
				"or the directory in which terraform get has run.", diag.Quote(root))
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

	return c, nil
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

	m, err := readModule(location)
	if err != nil {
		c.note(err.Error())
	}

	return m
}

// locateTerraform returns the directory of a module, or "". Terraform normalizes the sources that it
// records, so only the key is certain to match.
func (c *moduleCache) locateTerraform(d download) string {
	for _, m := range c.installed {
		isSame := m.Source == d.Source || d.Version != "" && strings.HasSuffix(m.Source, "/"+d.Source)

		location := filepath.Join(m.root, m.Dir)
		if (m.Key == d.Key || isSame && m.Version == d.Version) && existsBelow(m.root, location) {
			return location
		}
	}

	// After any error, Terraform keeps what it has downloaded, but may write no manifest.
	address, _, _ := strings.Cut(strings.Replace(d.Source, "://", ":", 1), "?")
	_, subdirectory, _ := strings.Cut(address, "//")

	for _, root := range c.roots {
		if location := filepath.Join(root, terraformModules, d.Key, subdirectory); existsBelow(root, location) {
			return location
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
