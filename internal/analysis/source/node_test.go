// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package source_test

import (
	"slices"
	"testing"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

func TestWalkStopsAnywhere(t *testing.T) {
	object := source.OpenObject(&value.Deferred{})
	object.Rest = append(object.Rest, source.Entry{Label: "key"})
	object.Fields["a"] = source.Node{Value: value.Map{"b": value.Null{}}}
	root := source.NewFile("f", "x").Contents().WithValue(value.List{object, value.Null{}})

	want := []string{"@f", "[0]@f", "[0].a@f", "[0].a.b@f", "[0]@", "[0].key@", "[1]@f"}
	for last := range want {
		var got []string
		for path, n := range root.Walk() {
			if got = append(got, path.String()+"@"+n.Range.File); len(got) > last {
				break
			}
		}

		if !slices.Equal(got, want[:last+1]) {
			t.Errorf("Walk() yields %q, want %q", got, want[:last+1])
		}
	}
}
