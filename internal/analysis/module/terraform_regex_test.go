// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package module

import (
	"testing"

	"github.com/zclconf/go-cty/cty"
	"github.com/zclconf/go-cty/cty/function"
	"github.com/zclconf/go-cty/cty/function/stdlib"
)

// Terraform uses the functions of package stdlib.
func TestRegexFunctionsMatchStdlib(t *testing.T) {
	for name, oracle := range map[string]function.Function{"regex": stdlib.RegexFunc, "regexall": stdlib.RegexAllFunc} {
		for _, pattern := range []string{"", "a+", "(a)(b)?", "(?P<x>a)(?P<y>b)?", "(?P<x>a)(b)", "("} {
			for _, s := range []string{"", "c", "aab", "ba ab"} {
				args := []cty.Value{cty.StringVal(pattern), cty.StringVal(s)}
				want, wantErr := oracle.Call(args)

				got, err := functions[name].Call(args)
				if (err == nil) != (wantErr == nil) || err == nil && !got.RawEquals(want) {
					t.Errorf("%s(%q, %q) = %#v, %v, want %#v, %v", name, pattern, s, got, err, want, wantErr)
				}
			}
		}
	}
}
