// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package cli

import (
	"flag"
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
	flags.Func("types", "", appendTo(&o.types))
	flags.Func("exclude", "", appendTo(&o.exclude))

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
			return err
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

	return configErr
}

// run loads the workspace that the options describe, and calls command with it and the reader of
// its files, both under a [watchdog]. It returns the exit status, or the reason why the command
// could not run. Notes about skipped files go to stderr.
func (o *options) run(stderr io.Writer, command func(*workspace.Workspace, *reader) (int, error)) (int, error) {
	parameters, err := parseParameters(o.parameterArgs)
	if err != nil {
		return exitFailure, err
	}

	locations, err := o.moduleLocations()
	if err != nil {
		return exitFailure, err
	}

	types, err := readTypes(o.types, o.exclude, stderr)
	if err != nil {
		return exitFailure, err
	}

	// A directory of types is usually a clone of a catalog, whose packs are not the user's either.
	r, err := readPaths(o.paths, slices.Concat(o.exclude, o.types), stderr)
	if err != nil {
		return exitFailure, err
	}

	r.watchdog.fund(types...)

	// The configuration describes the whole working directory, and not just a part of it.
	isPartial := !slices.ContainsFunc(o.paths, func(name string) bool { return relativePath(".", name) == "." })

	return r.watchdog.run(func() (int, error) {
		modules, err := readModules(locations, &r.watchdog)
		if err != nil {
			return exitFailure, err
		}

		ws, invalid := workspace.Load(r.files, workspace.Options{
			Parameters:         parameters,
			OmitSecure:         true,
			Modules:            modules,
			AllowUnusedModules: isPartial && len(o.moduleArgs) == 0,
			Types:              types,
			Open:               r.open,
		})
		if invalid != nil {
			return exitFailure, invalid
		}

		return command(ws, r)
	})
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

// moduleLocations returns the paths of the modules by source. A flag takes precedence over the
// configuration.
func (o *options) moduleLocations() (map[string]string, error) {
	locations := map[string]string{}
	maps.Copy(locations, o.modules)

	for _, arg := range o.moduleArgs {
		separator := strings.LastIndexByte(arg, '=') // the source may end in ?ref=v1
		if separator < 0 {
			return nil, diag.Newf("The option -module must have the form SOURCE=PATH, not %s.", diag.Quote(arg))
		}

		locations[arg[:separator]] = arg[separator+1:]
	}

	return locations, nil
}

// readModules returns the modules at the given paths by source, and funds w with their files.
func readModules(locations map[string]string, w *watchdog) (map[string]*module.Module, error) {
	modules := map[string]*module.Module{}

	for _, address := range slices.Sorted(maps.Keys(locations)) {
		files, err := readModuleFiles(filepath.Clean(locations[address]))
		if err != nil {
			return nil, err
		}

		w.fund(files...)

		m, invalid := module.Parse(files)
		if invalid != nil {
			return nil, diag.Newf("The module at %s cannot be used: %s", diag.Quote(locations[address]), invalid)
		}

		modules[address] = m
	}

	return modules, nil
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
