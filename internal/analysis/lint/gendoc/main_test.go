// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package main

import (
	"os"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestPageIsCurrent(t *testing.T) {
	published, err := os.ReadFile("../../../../docs/guides/rules.md")
	if err != nil {
		t.Fatal(err)
	}

	var generated strings.Builder
	if err := writePage(&generated, "../testdata/rules"); err != nil {
		t.Fatal(err)
	}

	if diff := cmp.Diff(string(published), generated.String()); diff != "" {
		t.Errorf("the rule reference is out of date; run `make generate` (-published +generated):\n%s", diff)
	}
}
