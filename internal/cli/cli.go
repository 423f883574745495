// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

// Package cli implements the command line of the binary, for people who run it themselves instead
// of through Terraform or OpenTofu.
package cli

import (
	_ "embed"
	"errors"
	"flag"
	"fmt"
	"io"
	"strings"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
)

//go:embed usage.txt
var usage string

// Exit statuses.
const (
	exitOK       = 0
	exitFindings = 1 // the files have a mistake
	exitFailure  = 2 // the command could not run
)

// Run runs the command that args name, and returns the exit status. args excludes the program name.
func Run(version string, args []string, stdout, stderr io.Writer) int {
	status, err := run(version, args, stdout, stderr)

	switch {
	case errors.Is(err, flag.ErrHelp):
		fmt.Fprint(stdout, usage)
		return exitOK
	case err != nil:
		fmt.Fprintln(stderr, sanitize(err.Error()))
		return exitFailure
	default:
		return status
	}
}

func run(version string, args []string, stdout, stderr io.Writer) (int, error) {
	if len(args) == 0 {
		return exitOK, flag.ErrHelp
	}

	switch command := args[0]; command {
	case "check":
		return runCheck(args[1:], stdout, stderr)

	case "render":
		return runRender(args[1:], stdout, stderr)

	case "modules":
		return runModules(args[1:], stdout, stderr)

	case "help", "-h", "-help", "--help":
		return exitOK, flag.ErrHelp

	case "version", "-version", "--version":
		_, err := fmt.Fprintln(stdout, "terraform-provider-paramresolver", version)
		return exitOK, err

	default:
		commands := []string{"check", "render", "modules", "help", "version"}

		return exitFailure, diag.Newf("There is no command %s.", quoteArgument(command)).
			Suggest(command, commands).
			OrAdvise("Start with " + diag.QuotedList(commands, "or") + ".")
	}
}

// quoteArgument quotes an argument for a message. It omits whatever follows an equals sign, which
// may be the value of a misplaced parameter.
func quoteArgument(arg string) string {
	if name, _, hasValue := strings.Cut(arg, "="); hasValue {
		return diag.Quote(name + "=...")
	}

	return diag.Quote(arg)
}
