// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

// Package cli implements the command line of the binary, for people who run it themselves instead
// of through Terraform or OpenTofu.
package cli

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"slices"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/lint"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/workspace"
)

// Usage is the help text.
const Usage = `This is the paramresolver provider. Terraform and OpenTofu start it themselves.

Run by hand, it finds mistakes in Radius recipe packs, applications and resource types:

  terraform-provider-paramresolver check [OPTION...] [PATH...]

It reads the Bicep, YAML and JSON files at the given paths, or in the current directory.

  -environment NAME      check the recipes as this environment uses them
  -parameter NAME=VALUE  set a parameter of the Bicep files
  -module SOURCE=PATH    read the module SOURCE from a local file or directory
  -ignore RULE           suppress the findings of a rule, such as unused-property

The exit status is 1 if there is an error, and 2 if nothing could be checked.
`

// Exit statuses.
const (
	exitOK       = 0
	exitFindings = 1 // at least one finding is an error
	exitFailure  = 2 // the check could not run
)

// Run runs the command that args name, and returns the exit status. args excludes the program name.
func Run(args []string, stdout, stderr io.Writer) int {
	status, err := run(args, stdout)

	switch {
	case errors.Is(err, flag.ErrHelp):
		fmt.Fprint(stdout, Usage)
		return exitOK
	case err != nil:
		fmt.Fprintln(stderr, err)
		return exitFailure
	default:
		return status
	}
}

func run(args []string, stdout io.Writer) (int, error) {
	if len(args) == 0 {
		return exitOK, flag.ErrHelp
	}

	if args[0] != "check" {
		return exitFailure, diag.Newf(`There is no command %q. Write "check".`, args[0])
	}

	opts, err := parseOptions(args[1:])
	if err != nil {
		return exitFailure, err
	}

	files, err := readPaths(opts.paths)
	if err != nil {
		return exitFailure, err
	}

	findings, failure := check(files, opts)
	if failure != nil {
		return exitFailure, failure
	}

	if err := opts.format(stdout, findings); err != nil {
		return exitFailure, err
	}

	if findings.HasErrors() {
		return exitFindings, nil
	}

	return exitOK, nil
}

// check returns the findings that are not ignored, or the reason why nothing can be checked.
func check(files []*source.File, opts *options) (diag.Diagnostics, *diag.Diagnostic) {
	ws, err := workspace.Load(files, workspace.Options{
		Parameters: opts.parameters,
		Modules:    opts.modules,
		Open:       func(name string) *source.File { return readWithin(opts.paths, name) },
	})
	if err != nil {
		return nil, err
	}

	findings, err := lint.Run(ws, opts.environment)
	if err != nil {
		return nil, err
	}

	return slices.DeleteFunc(findings, func(d *diag.Diagnostic) bool { return opts.ignored[d.Rule] }), nil
}
