// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

// Package command is what the binary does when a person runs it, and not Terraform or
// OpenTofu: it checks files.
package command

import (
	"cmp"
	"errors"
	"flag"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/check"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diagnostic"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/module"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/recipepack"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// Usage says what the binary is.
const Usage = `This is the paramresolver provider. Terraform and OpenTofu start it themselves.

Run by hand, it finds mistakes in Radius recipe packs, applications and resource types:

  terraform-provider-paramresolver check [OPTION...] [PATH...]

It reads the Bicep, YAML and JSON files in the folders and files named, or in this folder.

  -environment NAME      check the recipes as this environment uses them
  -parameter NAME=VALUE  a value for a parameter of the Bicep files
  -module SOURCE=PATH    the file or the folder of the module that recipes with this source deploy
  -ignore KIND           leave out findings of a kind, such as unused-property

The exit status is 1 if there is an error, and 2 if nothing could be checked.
`

// Run runs the command that the arguments name, and returns the exit status.
func Run(arguments []string, stdout, stderr io.Writer) int {
	if len(arguments) == 0 {
		fmt.Fprint(stdout, Usage)
		return 0
	}
	if arguments[0] != "check" {
		fmt.Fprintf(stderr, "There is no command %q. Write \"check\".\n", arguments[0])
		return 2
	}
	found, err := findings(arguments[1:])
	if errors.Is(err, flag.ErrHelp) {
		fmt.Fprint(stdout, Usage)
		return 0
	}
	if err != nil {
		fmt.Fprintln(stderr, err)
		return 2
	}
	status := 0
	for _, d := range found {
		fmt.Fprintln(stdout, line(d))
		if d.Severity == diagnostic.Error {
			status = 1
		}
	}
	return status
}

func findings(arguments []string) ([]*diagnostic.Diagnostic, error) {
	options := flag.NewFlagSet("check", flag.ContinueOnError)
	options.SetOutput(io.Discard)
	environment := options.String("environment", "", "")
	parameters, modules, ignored := map[string]value.Value{}, map[string]*module.Module{}, []string{}
	options.Func("parameter", "", func(given string) error {
		name, text, ok := strings.Cut(given, "=")
		if !ok {
			return errors.New("write NAME=VALUE")
		}
		parameters[name] = value.String(text)
		return nil
	})
	options.Func("module", "", func(given string) error {
		i := strings.LastIndexByte(given, '=') // the source may have ?ref=v1
		if i < 0 {
			return errors.New("write SOURCE=PATH")
		}
		var err error
		modules[given[:i]], err = readModule(given[i+1:])
		return err
	})
	options.Func("ignore", "", func(kind string) error {
		if names := diagnostic.KindNames(); !slices.Contains(names, kind) {
			return fmt.Errorf("there is no such kind.%s", diagnostic.DidYouMean(kind, names))
		}
		ignored = append(ignored, kind)
		return nil
	})
	var paths []string
	for { // options may come after paths
		if err := options.Parse(arguments); err != nil {
			return nil, err
		}
		if options.NArg() == 0 {
			break
		}
		paths, arguments = append(paths, options.Arg(0)), options.Args()[1:]
	}
	if len(paths) == 0 {
		paths = []string{"."}
	}
	texts := map[string]string{}
	for _, path := range paths {
		if err := read(path, texts, ".bicep", ".json", ".yaml", ".yml"); err != nil {
			return nil, err
		}
	}
	for name, text := range maps.Clone(texts) {
		for _, match := range loaded.FindAllStringSubmatch(text, -1) {
			path := filepath.ToSlash(filepath.Join(filepath.Dir(name), match[1]))
			if text, err := os.ReadFile(path); err == nil {
				texts[path] = string(text)
			}
		}
	}
	files, err := recipepack.Read(texts, parameters)
	if err != nil {
		return nil, err
	}
	if err := files.SetModules(modules); err != nil {
		return nil, err
	}
	found, err := check.Files(files, *environment)
	return slices.DeleteFunc(found, func(d *diagnostic.Diagnostic) bool { return slices.Contains(ignored, d.Kind) }), err
}

// loaded matches the name of a file that a Bicep file loads, such as a script.
var loaded = regexp.MustCompile(`\bload\w+\(\s*'([^']+)'`)

// read adds the text of a file, or of those in a folder that have one of the extensions.
// Hidden ones in it are left out.
func read(root string, texts map[string]string, extensions ...string) error {
	var paths []string
	err := filepath.WalkDir(root, func(path string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case path != root && strings.HasPrefix(entry.Name(), "."):
			if entry.IsDir() {
				return fs.SkipDir
			}
		case !entry.IsDir() && (path == root || slices.Contains(extensions, filepath.Ext(path))):
			paths = append(paths, path)
		}
		return nil
	})
	for _, path := range paths {
		text, errReading := os.ReadFile(path)
		texts[filepath.ToSlash(filepath.Clean(path))] = string(text)
		err = cmp.Or(err, errReading)
	}
	return err
}

// readModule reads a module: a file, or those that matter in its folder.
func readModule(path string) (*module.Module, error) {
	paths := []string{path}
	for _, pattern := range []string{"main.json", "main.bicep", "*.tf"} {
		if matches, err := filepath.Glob(filepath.Join(path, pattern)); err == nil && matches != nil {
			paths = matches
		}
	}
	texts := map[string]string{}
	for _, path := range paths {
		if err := read(path, texts); err != nil {
			return nil, err
		}
	}
	return module.Read(texts)
}

// line returns a finding as compilers print it or, in a workflow of GitHub, as a command
// that shows it at its line of a pull request.
func line(d *diagnostic.Diagnostic) string {
	message := d.Finding()
	if os.Getenv("GITHUB_ACTIONS") != "true" {
		return message
	}
	file := d.Place.File
	if absolute, err := filepath.Abs(file); err == nil {
		if relative, err := filepath.Rel(os.Getenv("GITHUB_WORKSPACE"), absolute); err == nil {
			file = filepath.ToSlash(relative)
		}
	}
	escape := strings.NewReplacer("%", "%25", "\r", "%0D", "\n", "%0A")
	inProperty := strings.NewReplacer("%", "%25", "\r", "%0D", "\n", "%0A", ":", "%3A", ",", "%2C")
	return fmt.Sprintf("::%s file=%s,line=%d::%s", d.Severity, inProperty.Replace(file), max(1, d.Place.Line), escape.Replace(message))
}
