// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

// Package acctest finds the Terraform or OpenTofu that acceptance tests run.
package acctest

import (
	"os"
	"os/exec"
	"strings"
	"testing"

	"github.com/hashicorp/go-version"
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

	output, err := exec.CommandContext(t.Context(), path, "version").Output()
	if err != nil {
		t.Fatal(err)
	}

	return CLI{Path: path, IsOpenTofu: strings.HasPrefix(string(output), "OpenTofu"), Version: string(output)}
}

// A Feature is a capability of the CLI, given as the first version of each that has it.
type Feature struct{ terraform, openTofu string }

// The features that tests need.
var (
	DataSources         = Feature{"1.0", "1.6"}
	TerraformData       = Feature{"1.4", "1.6"}
	SensitiveAttributes = Feature{"1.4.6", "1.6"} // marked in the JSON state
	ProviderFunctions   = Feature{"1.8", "1.7"}
	EphemeralResources  = Feature{"1.10", "1.11"}
)

// Has reports whether the CLI has a feature.
func (c CLI) Has(f Feature) bool {
	minimum := f.terraform
	if c.IsOpenTofu {
		minimum = f.openTofu
	}

	own := version.Must(version.NewVersion(strings.Fields(c.Version)[1]))

	return own.Core().GreaterThanOrEqual(version.Must(version.NewVersion(minimum)))
}

// Require skips the test if the CLI lacks a feature.
func (c CLI) Require(t *testing.T, f Feature) {
	t.Helper()

	if !c.Has(f) {
		t.Skipf("This needs Terraform %s or OpenTofu %s.", f.terraform, f.openTofu)
	}
}
