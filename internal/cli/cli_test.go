// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package cli_test

import (
	"errors"
	"os"
	"os/exec"
	"strconv"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/cli"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/testing/acctest"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/testing/fixture"
)

func TestMain(m *testing.M) {
	testscript.Main(m, map[string]func(){
		"paramresolver": func() { os.Exit(cli.Run("1.2.3", os.Args[1:], os.Stdout, os.Stderr)) },
	})
}

func TestScripts(t *testing.T) {
	testscript.Run(t, testscript.Params{
		Dir: "testdata",
		Setup: func(env *testscript.Env) error {
			env.Setenv("TERRAFORM", acctest.CLIPath())
			return nil
		},
		Condition:     func(name string) (bool, error) { return name == "terraform" && acctest.CLIPath() != "", nil },
		UpdateScripts: fixture.Updating(),
		Cmds:          map[string]func(*testscript.TestScript, bool, []string){"status": status},
	})
}

// status implements "status N PROGRAM [ARG...]", which is like "exec" but requires the exit status
// N.
func status(ts *testscript.TestScript, negated bool, args []string) {
	if negated || len(args) < 2 {
		ts.Fatalf("usage: status N PROGRAM [ARG...]")
	}

	got := 0

	err := ts.Exec(args[1], args[2:]...)
	if exit, ok := errors.AsType[*exec.ExitError](err); ok {
		got = exit.ExitCode()
	} else {
		ts.Check(err)
	}

	if strconv.Itoa(got) != args[0] {
		ts.Fatalf("exit status %d, want %s", got, args[0])
	}
}
