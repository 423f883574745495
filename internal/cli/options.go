// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package cli

import (
	"flag"
	"fmt"
	"io"
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/module"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/workspace"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// options holds the arguments that check and render have in common, added to the configuration.
type options struct {
	config

	paths        []string
	environments []string
	caches       []string

	preferNamed bool // [workspace.Options.PreferNamed]

	// These are validated after parsing, because package flag would print an invalid value.
	parameterArgs, moduleArgs []string
}

// newFlagSet returns the flags that set o, to which a command adds its own. [usage] describes them.
func (o *options) newFlagSet() *flag.FlagSet {
	flags := flag.NewFlagSet("", flag.ContinueOnError)
	flags.SetOutput(io.Discard)

	flags.Func("environment", "", appendTo(&o.environments))
	flags.Func("parameter", "", appendTo(&o.parameterArgs))
	flags.Func("module", "", appendTo(&o.moduleArgs))
	flags.Func("module-cache", "", appendTo(&o.caches))
	flags.Func("types", "", appendTo(&o.types))
	flags.Func("exclude", "", appendTo(&o.exclude))
	flags.Func("ignore", "", func(list string) error {
		o.ignore = append(o.ignore, strings.Fields(strings.ReplaceAll(list, ",", " "))...)
		return nil
	})

	return flags
}

// appendTo returns the function for a flag that may be repeated.
func appendTo(list *[]string) func(string) error {
	return func(arg string) error {
		*list = append(*list, arg)
		return nil
	}
}

// parse reads the configuration file, and then flags and paths in any order. It returns
// [flag.ErrHelp] if the user asks for help, even if the configuration is invalid.
func (o *options) parse(flags *flag.FlagSet, args []string) error {
	configErr := o.readConfig()

	if end := slices.Index(args, "--"); end >= 0 {
		args, o.paths = args[:end], slices.Clone(args[end+1:])
	}

	// Package flag stops at the first path.
	for {
		if err := flags.Parse(args); err != nil {
			return fmt.Errorf("%w. Run terraform-provider-paramresolver help for the options", err)
		}

		if flags.NArg() == 0 {
			break
		}

		o.paths = append(o.paths, flags.Arg(0))
		args = flags.Args()[1:]
	}

	if len(o.paths) == 0 {
		o.paths = []string{"."}
	}

	// An unset variable in a script must not select whichever environment there is.
	if slices.Contains(o.environments, "") {
		return diag.Newf("The option -environment needs a name.")
	}

	for _, id := range o.ignore {
		if err := checkRule(id); err != nil {
			return err
		}
	}

	return configErr
}

// load returns the workspace that the options describe, and the reader of its files. Notes about
// skipped files go to stderr.
func (o *options) load(stderr io.Writer) (*workspace.Workspace, *reader, error) {
	parameters, err := parseParameters(o.parameterArgs)
	if err != nil {
		return nil, nil, err
	}

	modules, optional, err := o.readModules()
	if err != nil {
		return nil, nil, err
	}

	types, err := readTypes(o.types, o.exclude, stderr)
	if err != nil {
		return nil, nil, err
	}

	// A directory of types is usually a clone of a catalog, whose packs are not the user's either.
	r, err := readPaths(o.paths, slices.Concat(o.exclude, o.types), stderr)
	if err != nil {
		return nil, nil, err
	}

	ws, invalid := workspace.Load(r.files, workspace.Options{
		Parameters:      parameters,
		OmitSecure:      true,
		Modules:         modules,
		OptionalModules: optional,
		FindModule:      openModuleCache(o.caches, r.note).find,
		Named:           r.named,
		CommandLine:     true,
		PreferNamed:     o.preferNamed,
		Types:           types,
		Open:            r.open,
	})
	if invalid != nil {
		return nil, nil, invalid
	}

	return ws, r, nil
}

var parameterName = regexp.MustCompile(`^\w+$`)

// parseParameters parses the arguments of -parameter. Its error quotes no part of them, because
// they may be secrets.
func parseParameters(args []string) (value.Map, error) {
	parameters := value.Map{}

	for _, arg := range args {
		name, text, ok := strings.Cut(arg, "=")
		if !ok || !parameterName.MatchString(name) {
			return nil, diag.Newf("The option -parameter must have the form NAME=VALUE.")
		}

		parameters[name] = value.String(text)
	}

	return parameters, nil
}

// readModules returns the modules by source, and the sources that only the configuration names. A
// flag takes precedence over the configuration.
func (o *options) readModules() (modules map[string]*module.Module, configured []string, err error) {
	locations := map[string]string{}

	for _, arg := range o.moduleArgs {
		separator := strings.LastIndexByte(arg, '=') // the source may end in ?ref=v1
		if separator < 0 {
			return nil, nil, diag.Newf("The option -module must have the form SOURCE=PATH, not %s.", diag.Quote(arg))
		}

		address, location := arg[:separator], arg[separator+1:]
		if other, isRepeated := locations[address]; isRepeated && !isSameFile(other, location) {
			return nil, nil, diag.Newf("The option -module has two paths for %s. Pass only one.", diag.Quote(address))
		}

		locations[address] = location
	}

	for address, location := range o.modules {
		if _, hasFlag := locations[address]; !hasFlag {
			locations[address] = location
			configured = append(configured, address)
		}
	}

	modules = map[string]*module.Module{}

	for _, address := range slices.Sorted(maps.Keys(locations)) {
		if modules[address], err = readModule(locations[address]); err != nil {
			return nil, nil, err
		}
	}

	return modules, configured, nil
}

// readModule returns the module in a file or a directory.
func readModule(location string) (*module.Module, error) {
	files, err := readModuleFiles(filepath.Clean(location))
	if err != nil {
		return nil, err
	}

	m, invalid := module.Parse(files)
	if invalid != nil {
		return nil, diag.Newf("The module at %s cannot be used: %s", diag.Quote(location), invalid)
	}

	return m, nil
}

// chooseFormat returns the format with the given name, or an error that lists the choices.
func chooseFormat[F any](name string, formats map[string]F) (F, error) {
	format, ok := formats[name]
	if !ok {
		return format, diag.Newf("There is no format %s. Use %s.",
			diag.Quote(name), diag.QuotedList(slices.Sorted(maps.Keys(formats)), "or"))
	}

	return format, nil
}
