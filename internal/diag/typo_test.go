// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package diag_test

import (
	"testing"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
)

func TestTypos(t *testing.T) {
	tests := []struct {
		name, candidate   string
		isTypo, resembles bool
	}{
		{"highAvailability", "high_availability", true, true},
		{"storageGB", "storage-gb", true, true},
		{"pubilc", "public", true, true},
		{"sise", "size", true, true},
		{"pasword", "password", true, true},
		{"replacas", "replicas", true, true},
		{"clss", "class", true, true},
		{"sze", "size", true, true},
		{"skuNme", "skuName", true, true},
		{"dbug", "debug", true, true},
		{"username", "userName", true, true},
		{"portt", "port", true, true},
		{"regon", "region", true, true},
		{"usrname", "userName", false, true},
		{"replica", "replicas", false, true},
		{"mission", "emission", false, true},
		{"server1", "servers1", false, true},
		{"zone", "sone", false, true},
		{"master", "matter", false, true},
		{"stream", "steeam", false, true},
		{"steeam", "stream", false, true},
		{"prt", "port", false, true},
		{"siseMin", "sizeMax", false, false},
		{"plot", "pilot", false, true},
		{"pod", "prod", false, true},
		{"secret", "secure", false, false},
		{"secret", "socket", false, false},
		{"sasl", "ssl", false, true},
		{"saslMode", "sslMode", false, true},
		{"cors", "cores", false, true},
		{"path", "patch", false, true},
		{"roleName", "ruleName", false, true},
		{"dsn", "dns", false, true},
		{"subnet12", "subnet21", false, true},
		{"passwd", "password", false, true},
		{"token", "tokenUrl", false, false},
		{"clientSecret", "clientCert", false, false},
	}

	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			candidates := []string{"", test.candidate}

			var want string
			if test.isTypo {
				want = test.candidate
			}

			if got := diag.Misspelled(test.name, candidates); got != want {
				t.Errorf("Misspelled() = %q, want %q", got, want)
			}

			if got := diag.NewDictionary(candidates).Misspelled(test.name); got != want {
				t.Errorf("Dictionary.Misspelled() = %q, want %q", got, want)
			}

			if got := diag.Resembles(test.name, test.candidate); got != test.resembles {
				t.Errorf("Resembles() = %t, want %t", got, test.resembles)
			}
		})
	}
}
