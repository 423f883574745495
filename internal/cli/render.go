// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package cli

import (
	"io"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/render"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// encoders holds the output formats of the render command by name.
var encoders = map[string]func(io.Writer, value.Value) error{"yaml": writeYAML, "json": writeJSON}

// runRender runs the render command. It returns the exit status, or the reason why the files cannot
// be loaded. Only a complete result is written to stdout.
func runRender(args []string, stdout, stderr io.Writer) (int, error) {
	var opts options

	flags := opts.newFlagSet()
	formatName := flags.String("format", "yaml", "")

	if err := opts.parse(flags, args); err != nil {
		return exitFailure, err
	}

	encode, err := chooseFormat(*formatName, encoders)
	if err != nil {
		return exitFailure, err
	}

	ws, r, err := opts.load(stderr)
	if err != nil {
		return exitFailure, err
	}

	result := render.Application(ws, opts.environment)
	r.noteUnused(opts.paths, ws)

	switch {
	case len(result.Mistakes) > 0:
		return exitFindings, formatText(stderr, result.Errors(), r.byName)
	case len(result.Obstacles) > 0:
		return exitFailure, formatText(stderr, result.Errors(), r.byName)
	default:
		return exitOK, encode(stdout, result.Calls)
	}
}
