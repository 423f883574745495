// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package value_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/testing/fixture"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

func TestTransform(t *testing.T) {
	const document = `{"b": [1, "x"], "a": "x", "c": {}}`

	input := fixture.Value(t, document)
	got := value.Transform(input, func(path *value.Path, leaf value.Value) value.Value {
		if leaf.Kind() == value.KindNumber {
			return nil
		}

		return value.String(path.String())
	})

	if diff := cmp.Diff(fixture.Value(t, `{"b": [1, "b[1]"], "a": "a", "c": {}}`), got); diff != "" {
		t.Errorf("result differs (-want +got):\n%s", diff)
	}

	if diff := cmp.Diff(fixture.Value(t, document), input); diff != "" {
		t.Errorf("input was modified (-before +after):\n%s", diff)
	}
}

func TestTransformDoesNotCopyUnchangedCollections(t *testing.T) {
	input := &openMap{value.Map{"a": value.List{value.Int(1)}}}
	if got := value.Transform(input, func(*value.Path, value.Value) value.Value { return nil }); got != input {
		t.Errorf("Transform() = %#v, want its input", got)
	}
}
