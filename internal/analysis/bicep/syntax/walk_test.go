// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package syntax_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/bicep/syntax"
)

func TestInspect(t *testing.T) {
	const loop = "[for a in f(skipped): { b: a.c ? 'é${d}' : -1 + 2 }]"

	file := parse(t, "var v = "+loop)

	var got []string

	syntax.Inspect(syntax.DeclsOf[*syntax.Var](file)[0].Value, func(e syntax.Expr) bool {
		got = append(got, file.Source.Code(e.Range()))
		_, isCall := e.(*syntax.Call)

		return !isCall
	})

	want := []string{
		loop, "f(skipped)", "{ b: a.c ? 'é${d}' : -1 + 2 }", "b", "a.c ? 'é${d}' : -1 + 2",
		"a.c", "a", "c", "'é${d}'", "d", "-1 + 2", "-1", "1", "2",
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("visited nodes differ (-want +got):\n%s", diff)
	}
}
