// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package diag_test

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

func TestExcerptString(t *testing.T) {
	filler := strings.Repeat("x", 200)

	tests := []struct{ name, before, marked, after, want string }{
		{"zero", "", "", "", ""},
		{"empty span", "ab", "", "", "  ab\n    ^\n"},
		{"multi-byte characters", "ä ", "öü", "!", "  ä öü!\n    ^^\n"},
		{"control characters", "a\r\n\t", "\x1b", "b", "  a  \ufffdb\n     ^\n"},
		{"long span", "", filler, "", "  " + filler[:100] + "...\n  " + strings.Repeat("^", 100) + "\n"},
		{"full line", "", "!", filler[:99], "  !" + filler[:99] + "\n  ^\n"},
		{"end of a full line", filler[:99], "!", "", "  " + filler[:99] + "!\n" + strings.Repeat(" ", 101) + "^\n"},
		{"end of a long line", filler, "!", "", "  ..." + filler[:99] + "!\n" + strings.Repeat(" ", 104) + "^\n"},
		{
			"long line", filler, "!", filler,
			"  ..." + filler[:50] + "!" + filler[:49] + "...\n" + strings.Repeat(" ", 55) + "^\n",
		},
	}

	for _, test := range tests {
		excerpt := diag.Excerpt{
			Text: test.before + test.marked + test.after,
			Span: value.SpanOf(test.marked).Shift(len(test.before)),
		}

		if diff := cmp.Diff(test.want, excerpt.String()); diff != "" {
			t.Errorf("%s: excerpt differs (-want +got):\n%s", test.name, diff)
		}
	}
}
