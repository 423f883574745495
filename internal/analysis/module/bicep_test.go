// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package module_test

import (
	"strings"
	"testing"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/testing/fixture"
)

func TestMissingInputs(t *testing.T) {
	m := parse(t, source.NewFile("",
		"param context object\nparam region string\nparam regions array = []\nparam zone int?"))

	for parameter, want := range map[string]string{"REGION": "", "regoin": "", "regions": "region", "other": "region"} {
		if got := m.MissingInputs([]string{parameter}); strings.Join(got, " ") != want {
			t.Errorf("MissingInputs(%s) = %v, want %q", parameter, got, want)
		}
	}
}

func TestImportedTypeIsNotKnown(t *testing.T) {
	m := parse(t, source.NewFile("", "import { sku } from 'a.bicep'\nparam p { a: sku?, b: sku[], c: int[] }"))

	for v, want := range map[string]bool{`{"a": 1}`: false, `{"b": [1]}`: false, `{"b": [], "c": [1], "d": 1}`: true} {
		if got := m.Input("p").KnowsTypeOf(fixture.Value(t, v)); got != want {
			t.Errorf("KnowsTypeOf(%s) = %t, want %t", v, got, want)
		}
	}
}
