// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package syntax_test

import (
	"testing"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/bicep/syntax"
)

func TestLookupByName(t *testing.T) {
	file := parse(t, "@a()\n@sys.b()\n@x.c()\n@x.y.d()\nparam p = { ...c, 'd${x}': 1, a: 1, 'b': 1 }")
	param := syntax.DeclsOf[*syntax.Param](file)[0]
	object, _ := param.Default.(*syntax.Object)

	for name, want := range map[string]bool{"a": true, "b": true, "c": false, "d": false, "": false} {
		_, hasProperty := object.Property(name)
		if hasDecorator := param.Decorators.Find(name) != nil; hasDecorator != want || hasProperty != want {
			t.Errorf("%q is a decorator: %t, a property: %t, want %t", name, hasDecorator, hasProperty, want)
		}
	}
}
