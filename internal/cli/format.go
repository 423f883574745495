// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package cli

import (
	"fmt"
	"io"
	"os"
	"strings"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
)

// A formatter writes findings in one output format.
type formatter func(io.Writer, diag.Diagnostics) error

// defaultFormatter returns the format that suits the environment of the process.
func defaultFormatter() formatter {
	if os.Getenv("GITHUB_ACTIONS") == "true" {
		return formatGitHub
	}

	return formatText
}

// formatText writes one finding per line, as compilers do.
func formatText(w io.Writer, findings diag.Diagnostics) error {
	for _, d := range findings {
		if _, err := fmt.Fprintln(w, d); err != nil {
			return err
		}
	}

	return nil
}

var (
	gitHubMessageEscaper  = strings.NewReplacer("%", "%25", "\r", "%0D", "\n", "%0A")
	gitHubPropertyEscaper = strings.NewReplacer("%", "%25", "\r", "%0D", "\n", "%0A", ":", "%3A", ",", "%2C")
)

// formatGitHub writes workflow commands, which GitHub shows as annotations in a pull request.
func formatGitHub(w io.Writer, findings diag.Diagnostics) error {
	for _, d := range findings {
		file := gitHubPropertyEscaper.Replace(relativeToRepository(d.Range.File))

		_, err := fmt.Fprintf(w, "::%s file=%s,line=%d,col=%d::%s\n",
			d.Severity, file, d.Range.Start.Line, d.Range.Start.Column, gitHubMessageEscaper.Replace(d.Error()))
		if err != nil {
			return err
		}
	}

	return nil
}

// relativeToRepository returns the path of a file from the root of the checkout, or else name
// itself.
func relativeToRepository(name string) string {
	relative, err := relativePath(os.Getenv("GITHUB_WORKSPACE"), name)
	if err != nil {
		return name
	}

	return relative
}
