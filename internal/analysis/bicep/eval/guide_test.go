// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package eval

import (
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestGuideListsBuiltins(t *testing.T) {
	guide, err := os.ReadFile("../../../../templates/guides/bicep-support.md")
	if err != nil {
		t.Fatal(err)
	}

	_, section, _ := strings.Cut(string(guide), "## Functions")
	section, _, _ = strings.Cut(section, "##")

	var listed []string
	for _, match := range regexp.MustCompile("`(\\w+)`").FindAllStringSubmatch(section, -1) {
		listed = append(listed, match[1])
	}

	slices.Sort(listed)

	if diff := cmp.Diff(slices.Sorted(maps.Keys(builtins)), listed); diff != "" {
		t.Errorf("functions differ (-builtins +guide):\n%s", diff)
	}
}
