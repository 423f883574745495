// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package yaml_test

import (
	"errors"
	"strings"
	"testing"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/yaml"
)

func TestLimits(t *testing.T) {
	// Two long keys fit side by side, but not one inside the other.
	expand := strings.NewReplacer("KEY", strings.Repeat("k", 1100), "ALIASES", strings.Repeat("*a,", 6000))

	for contents, want := range map[string]bool{
		"KEY1: [1]\nKEY2: 1":            false,
		"{KEY1: [1], KEY2: 1}":          false,
		"a:\n  KEY: 1\nKEY: 1":          false,
		"a: KEY\nb: &a x\nc: [ALIASES]": false,
		"KEY:\n  KEY: 1":                true,
		"KEY:\n- KEY: 1":                true,
		"KEY: {a: 1, KEY: 1}":           true,
		"a: &a KEY\nb: [ALIASES]":       true,
		"a: &a {KEY: 1}\nb: [ALIASES]":  true,
		"a: &a |\n  KEY\nb: [ALIASES]":  true,
		strings.Repeat("k", 2032) + ":": false,
		strings.Repeat("k", 2033) + ":": true,
		strings.Repeat("!a ", 200):      true,
	} {
		_, diags := yaml.Parse(source.NewFile("", expand.Replace(contents)))
		if (len(diags) > 0) != want || want && !errors.Is(diags[0], source.ErrTooComplex) {
			t.Errorf("%.40q: diagnostics = %v, want too complex: %t", contents, diags, want)
		}
	}
}
