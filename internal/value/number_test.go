// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package value_test

import (
	"strings"
	"testing"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

func TestParseNumber(t *testing.T) {
	tests := []struct{ input, want string }{
		{"0.1", "0.1"},
		{"9007199254740993", "9007199254740993"},
		{"1e6", "1000000"},
		{"1E-3", "0.001"},
		{"-007", "-7"},
		{"+5", "5"},
	}

	for _, test := range tests {
		n, ok := value.ParseNumber(test.input)
		if !ok || n.Float().Text('f', -1) != test.want {
			t.Fatalf("ParseNumber(%q) = %v, %t, want %s", test.input, n.Float(), ok, test.want)
		}

		if got := value.Display(n); got != test.want {
			t.Errorf("Display(%s) = %q, want %q", test.input, got, test.want)
		}
	}
}

func TestParseNumberRejectsInvalidInput(t *testing.T) {
	for _, input := range []string{"", "a", "1p3", "0x10", "Inf", "1_000", "1.2.3", "--1", "1e9999999999"} {
		if n, ok := value.ParseNumber(input); ok {
			t.Errorf("ParseNumber(%q) = %v, want failure", input, n.Float())
		}
	}
}

func TestNumberPrecision(t *testing.T) {
	decimal, _ := value.ParseNumber("0.1")
	if got := value.Float(0.1).Float(); got.Cmp(decimal.Float()) != 0 {
		t.Errorf("Float(0.1) = %v, want the decimal 0.1", got)
	}

	large, _ := value.ParseNumber("9007199254740993")
	if value.Int(1 << 53).Equal(large) {
		t.Error("2^53 equals 2^53+1")
	}
}

func TestNumberLimits(t *testing.T) {
	for input, want := range map[string]bool{
		"1e1233": true, "2e1233": false, "1e-1234": false,
		strings.Repeat("0", 4096): true, strings.Repeat("0", 4097): false,
	} {
		if _, ok := value.ParseNumber(input); ok != want {
			t.Errorf("ParseNumber(%.10q) reports %t, want %t", input, ok, want)
		}
	}

	if got, exact := value.Float(1 << 62).Int64(); got != 1<<62 || !exact {
		t.Errorf("Float(2^62).Int64() = %d, %t, want it exactly", got, exact)
	}
}
