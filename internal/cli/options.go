// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package cli

import (
	"errors"
	"flag"
	"io"
	"slices"
	"strings"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/lint"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/module"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// options holds the parsed arguments of the check command.
type options struct {
	paths       []string
	environment string
	parameters  value.Map
	modules     map[string]*module.Module
	ignored     map[string]bool // by rule ID
	format      formatter
}

// parseOptions parses flags and paths, in any order. It returns [flag.ErrHelp] if the user asks for
// help.
func parseOptions(args []string) (*options, error) {
	opts := &options{
		parameters: value.Map{},
		modules:    map[string]*module.Module{},
		ignored:    map[string]bool{},
		format:     defaultFormatter(),
	}

	// [Usage] describes the flags.
	flags := flag.NewFlagSet("check", flag.ContinueOnError)
	flags.SetOutput(io.Discard)
	flags.StringVar(&opts.environment, "environment", "", "")
	flags.Func("parameter", "", opts.addParameter)
	flags.Func("module", "", opts.addModule)
	flags.Func("ignore", "", opts.ignoreRule)

	// Package flag stops at the first path.
	for {
		if err := flags.Parse(args); err != nil {
			return nil, err
		}

		if flags.NArg() == 0 {
			break
		}

		opts.paths = append(opts.paths, flags.Arg(0))
		args = flags.Args()[1:]
	}

	if len(opts.paths) == 0 {
		opts.paths = []string{"."}
	}

	return opts, nil
}

func (o *options) addParameter(arg string) error {
	name, text, ok := strings.Cut(arg, "=")
	if !ok {
		return errors.New("write NAME=VALUE")
	}

	o.parameters[name] = value.String(text)

	return nil
}

func (o *options) addModule(arg string) error {
	separator := strings.LastIndexByte(arg, '=') // the source may end in ?ref=v1
	if separator < 0 {
		return errors.New("write SOURCE=PATH")
	}

	files, err := readModuleFiles(arg[separator+1:])
	if err != nil {
		return err
	}

	m, invalid := module.Parse(files)
	if invalid != nil {
		return invalid
	}

	o.modules[arg[:separator]] = m

	return nil
}

func (o *options) ignoreRule(id string) error {
	if ids := lint.RuleIDs(); !slices.Contains(ids, id) {
		return diag.Newf("There is no such rule.").Suggest(id, ids)
	}

	o.ignored[id] = true

	return nil
}
