// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package cli

import (
	"testing"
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
