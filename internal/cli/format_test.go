// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package cli

import (
	"os"
	"strings"
	"testing"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
)

func TestSanitize(t *testing.T) {
	tests := map[string]string{
		"größe git::https":  "größe git::https",
		"a\r\n::error::x":   "a  ::error::x",
		" ::error::x":       " \ufffd:error::x",
		"\x1b[2J\u009b":     "\ufffd[2J\ufffd",
		"a ###vso[x] ##[y]": "a ##\ufffdvso[x] #\ufffd[y]",
	}

	for input, want := range tests {
		if got := sanitize(input); got != want {
			t.Errorf("sanitize(%q) = %q, want %q", input, got, want)
		}
	}
}

// With "render 2>log", only the standard output is a terminal.
func TestFindingsInFileAreNotIllustrated(t *testing.T) {
	terminal, err := os.OpenFile("/dev/ptmx", os.O_RDWR, 0)
	if err != nil || !isTerminal(terminal) {
		t.Skip("This needs a pseudoterminal.")
	}
	defer terminal.Close()

	stdout := os.Stdout
	os.Stdout = terminal

	defer func() { os.Stdout = stdout }()

	var log strings.Builder

	err = writeFindings(&log, diag.Diagnostics{diag.Newf("No.")}, nil)
	if err != nil || log.String() != "error: No.\n" {
		t.Errorf("writeFindings() writes %q and returns %v, want one plain line", &log, err)
	}
}
