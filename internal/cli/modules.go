// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package cli

import (
	"crypto/sha256"
	_ "embed"
	"fmt"
	"io"
	"path"
	"regexp"
	"slices"
	"strings"
	"text/template"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/lint"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/module"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/render"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/workspace"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
)

// The commands download nothing. Instead, the command "modules" prints a script that lets Bicep and
// Terraform do so, with the user's credentials, and a [moduleCache] reads what they leave on disk.

//go:embed download.sh.tmpl
var downloadScript string

// A download is a published module.
type download struct {
	Key             string // its name in the stub that refers to it
	Source, Version string
}

// Directory returns the path at which terraform get puts the module, including the subdirectory that
// follows "//" in its source.
func (d download) Directory() string {
	address, _, _ := strings.Cut(strings.Replace(d.Source, "://", ":", 1), "?")
	_, subdirectory, _ := strings.Cut(address, "//")

	return path.Join(terraformModules, d.Key, path.Join("/", subdirectory))
}

// plainSource matches the sources that need no escaping in a shell, in Bicep or in HCL, and that are
// not local paths. The files may come from a pull request, so the script contains no others.
var plainSource = regexp.MustCompile(`^\w[\w.:/@?=&%+~-]*$`)

// runModules runs the modules command.
func runModules(args []string, stdout, stderr io.Writer) (int, error) {
	var opts options

	if err := opts.parse(opts.newFlagSet(), args); err != nil {
		return exitFailure, err
	}

	if len(opts.environments)+len(opts.caches) > 0 {
		return exitFailure, diag.Newf("The modules command lists the modules of all packs. " +
			"Leave out -environment and -module-cache.")
	}

	ws, r, err := opts.load(stderr)
	if err != nil {
		return exitFailure, err
	}

	recipes, unread, invalid := lint.AllRecipes(ws)
	if invalid != nil {
		return exitFailure, invalid
	}

	for _, d := range unread {
		r.note(d.Error() + " The modules of this pack may be left out.")
	}

	if len(recipes) == 0 {
		return exitFailure, ws.NoRecipesError("")
	}

	downloads := map[module.Language][]download{}

	for _, recipe := range recipes {
		switch d, ok := newDownload(recipe.Kind, recipe.Source); {
		case recipe.Module != nil || slices.Contains(downloads[recipe.Kind], d):
		case ok:
			downloads[recipe.Kind] = append(downloads[recipe.Kind], d)
		default:
			r.note(describeLeftOut(recipe))
		}
	}

	if len(downloads) == 0 {
		r.note("There is no module to download.")
		return exitOK, nil
	}

	data := struct{ Bicep, Terraform []download }{downloads[module.Bicep], downloads[module.Terraform]}

	return exitOK, template.Must(template.New("").Parse(downloadScript)).Execute(stdout, data)
}

// describeLeftOut returns the note for a recipe whose module cannot be downloaded.
func describeLeftOut(recipe *workspace.Recipe) string {
	note := fmt.Sprintf("%s: The module of this recipe is left out", recipe.Definition.Key)
	if explanation := render.ExplainSource(recipe); explanation != "" {
		return note + ". " + explanation
	}

	return note + ", because its kind or its source is not known or not supported."
}

// newDownload returns the download for the source of a recipe, and reports whether there can be
// one. It splits off the version as Radius does in pkg/recipes/configloader/environment.go.
func newDownload(language module.Language, source string) (download, bool) {
	sum := sha256.Sum256([]byte(source))
	d := download{Key: fmt.Sprintf("recipe_%x", sum[:6]), Source: source}

	if language == module.Bicep {
		d.Source, d.Version = strings.TrimPrefix(source, "https://"), "latest"
	}

	directory, base := path.Split(d.Source)
	if name, version, ok := strings.Cut(base, ":"); ok && directory != "" && !strings.Contains(directory, "://") {
		d.Source, d.Version = directory+name, version

		// Bicep takes either a tag or a digest.
		if _, digest, ok := strings.Cut(version, "@sha256:"); ok {
			d.Source, d.Version = d.Source+"@sha256", digest
		}
	}

	return d, plainSource.MatchString(source) && (language == module.Bicep || language == module.Terraform)
}
