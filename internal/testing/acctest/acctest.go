// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

// Package acctest finds the Terraform or OpenTofu that acceptance tests run.
package acctest

import (
	"os"
	"os/exec"
	"strings"
	"testing"
)

// A CLI is an installation of Terraform or OpenTofu.
type CLI struct {
	Path       string
	IsOpenTofu bool

	// Version is the output of the version command, which starts like "OpenTofu v1.11.5".
	Version string
}

// CLIPath returns the CLI that TF_ACC_TERRAFORM_PATH names, or else one from the PATH, or else "".
func CLIPath() string {
	path := os.Getenv("TF_ACC_TERRAFORM_PATH")
	for _, name := range []string{"terraform", "tofu"} {
		if path == "" {
			path, _ = exec.LookPath(name)
		}
	}

	return path
}

// FindCLI returns the CLI at [CLIPath]. It skips the test if there is none.
func FindCLI(t *testing.T) CLI {
	t.Helper()

	path := CLIPath()
	if path == "" {
		t.Skip("There is neither Terraform nor OpenTofu on the PATH. `make test` builds one.")
	}

	version, err := exec.CommandContext(t.Context(), path, "version").Output()
	if err != nil {
		t.Fatal(err)
	}

	return CLI{Path: path, IsOpenTofu: strings.HasPrefix(string(version), "OpenTofu"), Version: string(version)}
}
