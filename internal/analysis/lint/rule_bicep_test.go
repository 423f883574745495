// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package lint_test

import (
	"testing"
)

func TestBicepRules(t *testing.T) {
	testParameters(t, []parameterTest{
		{
			name:      "a misspelled property beside a Bicep parameter",
			parameter: `{{$.sise == "S" ? "${small}" : "b"}}`,
			want:      []mark{{"no-such-property", 4, `sise`}},
		},
		{
			name:      "a syntax error beside a Bicep parameter",
			parameter: `{{$.size = "S" ? "${small}" : "b"}}`,
			want:      []mark{{"malformed", 9, `=`}},
		},
		{
			name:      "a Bicep parameter as a result",
			parameter: `{{$.size == "S" ? "${small}" : "b"}}`,
		},
		{
			name:      "a Bicep parameter that is compared",
			parameter: `{{$.size == "${small}" ? "a" : $.size == "x${small} " ? "b" : "c"}}`,
		},
		{
			name:      "a Bicep parameter that is a condition",
			parameter: `{{"${small}" == "x" ? "a" : context.resource.name}}`,
		},
		{
			name:      "a Bicep parameter outside of quotes",
			parameter: `{{$.sise == "S" ? ${small} : "b"}}`,
			want:      []mark{{"not-evaluated", 18, `${small}`}},
		},
		{
			name:      "a Bicep parameter among numbers",
			parameter: `{{$.size == "S" ? 1 : $.size == "M" ? "${two}" : 3}}`,
		},
		{
			name:      "a condition that is a Bicep parameter",
			parameter: `{{$.public || "${flag}" ? "a" : "b"}}`,
		},
	})
}
