// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package source_test

import (
	"errors"
	"fmt"
	"testing"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/testing/fixture"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

func TestArrayWithKeepsPositionAndSpread(t *testing.T) {
	spread := source.Node{Value: &value.Deferred{}, Range: source.NewFile("", "a").Range(0, 1), Spread: true}
	array, replacement := source.NewArray([]source.Node{spread}), &value.Deferred{Reason: errors.New("replaced")}

	changed := source.Node{Value: array.With(map[int]value.Value{0: replacement})}
	if got := changed.Index(0); got.Value != replacement || got.Range != spread.Range || !got.Spread {
		t.Errorf("element = %+v, want the replacement as a spread at %s", got, spread.Range)
	}

	if got := value.OpenReason(changed.Value); !errors.Is(got, replacement.Reason) {
		t.Errorf("OpenReason() = %v, want %v", got, replacement.Reason)
	}

	if array.Index(0) != spread.Value {
		t.Error("the original was modified")
	}
}

func TestObjectSpread(t *testing.T) {
	file, reason := source.NewFile("", "xy"), errors.New("not deployed")
	x := file.Slice(0, 1).WithValue(&value.Deferred{Source: "x", Reason: reason})
	y := file.Slice(1, 2).WithValue(&value.Deferred{Source: "y", Reason: reason})
	open := source.OpenObject(&value.Deferred{Source: "z", Reason: reason}).With(value.Map{"a": value.Int(2)})
	known := source.Node{Value: value.Map{"a": value.Int(1)}}

	tests := []struct {
		spreads          []source.Node
		flat             string
		open, overridden error
	}{
		{[]source.Node{known, known}, "[map[a:1]]", nil, nil},
		{[]source.Node{x, known}, "[map[...:x a:1]]", reason, nil},
		{[]source.Node{known, x, y, x}, "[map[...:x ... (2):y a:1]]", reason, reason},
		{[]source.Node{known, {Value: open}}, "[map[...:z a:2]]", reason, nil},
	}

	for _, test := range tests {
		object := source.NewObject()
		for _, n := range test.spreads {
			object.Spread(n)
		}

		flat := fmt.Sprint(fixture.Native(source.Flatten(value.List{object})))
		overridden := value.FirstReason(object.Get("a"))
		if flat != test.flat || !errors.Is(object.OpenReason(), test.open) || !errors.Is(overridden, test.overridden) {
			t.Errorf("got %s, %v, %v, want %+v", flat, object.OpenReason(), overridden, test)
		}
	}
}
