// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package paramresolver

import (
	"testing"
)

func TestSpansIncludeParenthesesOfOperands(t *testing.T) {
	for _, want := range []string{
		"(context.a || context.b) && (context.c)",
		"(context.a) == (1)",
		"!(context.a)",
		"(context.a) ? 1 : (2)",
	} {
		e := Scan("{{ " + want + " }}").Expressions[0]
		if got := e.Root.Span().Of(e.Source); got != want {
			t.Errorf("the root spans %q, want %q", got, want)
		}
	}
}
