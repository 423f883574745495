// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package paramresolver_test

import (
	"testing"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/paramresolver"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

func TestLiteralValue(t *testing.T) {
	for v, want := range map[value.Value]value.Value{value.Bool(true): value.Bool(true), &value.Deferred{}: nil} {
		if got := paramresolver.LiteralValue(&paramresolver.Literal{Value: v}); got != want {
			t.Errorf("LiteralValue(%v) = %v, want %v", v, got, want)
		}
	}
}
