// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package main

import (
	"testing"
)

func TestIsCommand(t *testing.T) {
	tests := map[string]struct {
		args   []string
		cookie string
		want   bool
	}{
		"started by Terraform":     {cookie: "x", want: false},
		"started for a debugger":   {args: []string{"-debug"}, want: false},
		"version flag":             {args: []string{"--version"}, want: true},
		"no arguments":             {want: true},
		"command":                  {args: []string{"check"}, want: true},
		"command below a provider": {args: []string{"check"}, cookie: "x", want: true},
	}

	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			t.Setenv("TF_PLUGIN_MAGIC_COOKIE", test.cookie)

			if got := isCommand(test.args); got != test.want {
				t.Errorf("isCommand(%q) = %t, want %t", test.args, got, test.want)
			}
		})
	}
}

func TestLoggingEnabled(t *testing.T) {
	tests := map[string]bool{
		"TF_LOG=debug":           true,
		"TF_LOG_PROVIDER=debug":  true,
		"TF_LOG_SDK_PROTO=trace": true,
		"TF_LOG=":                false,
		"TF_LOG_CORE=debug":      false,
		"TF_LOG_PATH=log.txt":    false,
	}

	for variable, want := range tests {
		if got := loggingEnabled([]string{"LANG=C", variable}); got != want {
			t.Errorf("loggingEnabled(%q) = %t, want %t", variable, got, want)
		}
	}
}
