// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package cli

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func writeFile(t *testing.T, name, contents string) {
	t.Helper()

	err := errors.Join(os.MkdirAll(filepath.Dir(name), 0o700), os.WriteFile(name, []byte(contents), 0o600))
	if err != nil {
		t.Fatal(err)
	}
}

func TestPositionsOfConfigErrors(t *testing.T) {
	t.Chdir(t.TempDir())

	for contents, want := range map[string]string{
		"modules:\nstrict: false": "", "strict: 1": ":1:9", "modules: a": ":1:10", "exclude: [1]": ":1:11",
		"types: gone": ":1:8", "[a]": ":1:1", "{}\n---\n{}": ":3:1", "a: 'b": ":1:4",
	} {
		writeFile(t, configName, contents)

		got := ""
		if err := new(config).readConfig(); err != nil {
			got, _, _ = strings.Cut(strings.TrimPrefix(err.Error(), configName), ": ")
		}

		if got != want {
			t.Errorf("%s: error at %q, want %q", contents, got, want)
		}
	}
}
