// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package cli

import (
	"testing"

	"github.com/fatih/color"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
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

func TestIllustrate(t *testing.T) {
	original := color.NoColor
	color.NoColor = false

	t.Cleanup(func() { color.NoColor = original })

	file := source.NewFile("a.bicep", "var a = bc\n")
	finding := diag.Errorf(nil, file.Range(8, 10), "Unknown.")

	for noColor, want := range map[string]string{
		"1": "a.bicep:1:9: error: Unknown.\n  var a = bc\n          ^^",
		"":  "\x1b[1ma.bicep:1:9: \x1b[22m\x1b[31merror\x1b[0m: Unknown.\n  var a = bc\n\x1b[31m          ^^\x1b[0m",
	} {
		t.Setenv("NO_COLOR", noColor)

		if got := illustrate(finding, file); got != want {
			t.Errorf("with NO_COLOR=%s: got %q, want %q", noColor, got, want)
		}
	}
}
