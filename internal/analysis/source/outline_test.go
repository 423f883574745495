// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package source_test

import (
	"strings"
	"testing"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
)

func TestKeyPaths(t *testing.T) {
	var got []string
	for keys := range source.KeyPaths(`} x: {"a": {b: "}",, /* y: */ 'c': [{d: 1}]}, e: 1, f: 2`) {
		if got = append(got, strings.Join(keys, ".")); keys[0] == "e" {
			break
		}
	}

	if want := "a a.b a.c a.c.d e"; strings.Join(got, " ") != want {
		t.Errorf("KeyPaths() yields %s, want %s", got, want)
	}
}
