// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package cli

import (
	"path/filepath"
	"testing"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/module"
)

func TestModuleCacheLocations(t *testing.T) {
	keyed, _ := newDownload(module.Terraform, "github.com/a/b")
	unlisted, _ := newDownload(module.Terraform, "git::https://a.io/z//sub?ref=v1")
	cache := moduleCache{roots: []string{"cache"}, byLocation: map[string]*module.Module{}}
	cache.installed = []installedModule{
		{Source: "tf.example.com/acme/fork/aws", Version: "1.0", Dir: "fork", root: "cache"},
		{Source: "registry.terraform.io/acme/db/aws", Version: "1.0", Dir: "registry", root: "cache"},
		{Source: "git::https://a.io/x/y?ref=a:b", Dir: "git", root: "cache"},
		{Source: "git::https://github.com/a/b.git", Key: keyed.Key, Dir: "keyed", root: "cache"},
		{Source: "outside", Dir: "..", root: "cache"},
	}

	t.Chdir(t.TempDir())

	for _, test := range []struct {
		language          module.Language
		source, directory string
		found             bool
	}{
		{module.Bicep, "https://A.io:5000/x/y:1.0", "br/a.io$5000/x$y/1.0$", true},
		{module.Bicep, "a.io/x", "br/a.io/x/latest$", true},
		{module.Bicep, "a.io/x:V1-RC", "br/a.io/x/V1-RC$19", true},
		{module.Bicep, "a.io/x@sha256:ab", "br/a.io/x/sha256#ab", true},
		{module.Bicep, "a.io/x:1@sha256:cd", "br/a.io/x/sha256#cd", true},
		{module.Bicep, "a.io/x:2", "br/a.io/x/1$", false},
		{module.Bicep, "a.io/x y:1", "br/a.io/x y/1$", false},
		{module.Terraform, "acme/db/aws:1.0", "registry", true},
		{module.Terraform, "acme/db/aws:2.0", "registry", false},
		{module.Terraform, "acme/fork/aws:1.0", "fork", false},
		{module.Terraform, "tf.example.com/acme/fork/aws:1.0", "fork", true},
		{module.Terraform, "me/db/aws:1.0", "registry", false},
		{module.Terraform, "git::https://a.io/x/y?ref=a:b", "git", true},
		{module.Terraform, "github.com/a/b", "keyed", true},
		{module.Terraform, unlisted.Source, ".terraform/modules/" + unlisted.Key + "/sub", true},
		{module.Terraform, "a/b.git", "keyed", false},
		{module.Terraform, "outside", "..", false},
		{"helm", "github.com/a/b", "keyed", false},
	} {
		name, contents := "main.tf", "variable a {}"
		if test.language == module.Bicep {
			name, contents = "main.json", `{"parameters": {"a": {}}}`
		}

		writeFile(t, filepath.Join("cache", test.directory, name), contents)

		cache.note = func(note string) { t.Errorf("%s: %s", test.source, note) }
		if m := cache.find(test.language, test.source); (m != nil) != test.found {
			t.Errorf("%s: module = %v, want one: %t", test.source, m, test.found)
		}
	}
}
