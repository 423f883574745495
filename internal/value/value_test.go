// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package value_test

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/testing/fixture"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

type openMap struct{ value.Map }

func (openMap) IsOpen() bool { return true }

func TestLookup(t *testing.T) {
	reason := errors.New("not deployed")
	root := value.Map{
		"closed":   value.Map{"a": value.String("x"), "...": value.Bool(true)},
		"open":     openMap{value.Map{"a": value.String("x")}},
		"unknown":  value.UnknownOf(value.KindObject),
		"deferred": &value.Deferred{Source: "${db}", Reason: reason},
	}

	tests := map[string]value.Value{
		"closed.a":   value.String("x"),
		"closed.b":   value.Null{},
		"closed.a.b": value.Null{},
		"open.a":     value.String("x"),
		"open.b":     &value.Deferred{Reason: value.ErrOpen},
		"unknown.a":  value.UnknownOf(value.KindAny),
		"deferred.a": &value.Deferred{Reason: reason},
	}

	for path, want := range tests {
		got := value.Lookup(root, strings.Split(path, ".")...)
		if diff := cmp.Diff(want, got, cmpopts.EquateErrors()); diff != "" {
			t.Errorf("Lookup(%s) differs (-want +got):\n%s", path, diff)
		}
	}
}

func TestEqual(t *testing.T) {
	distinct := []string{
		"null", "false", "0", "1", `"1"`, "[]", "[1]", "[1, 2]", "[2, 1]", "{}", `{"a": null}`, `{"b": null}`,
		"0.5", "1.5",
	}

	for _, a := range distinct {
		for _, b := range distinct {
			if got, want := value.Equal(fixture.Value(t, a), fixture.Value(t, b)), a == b; got != want {
				t.Errorf("Equal(%s, %s) = %t, want %t", a, b, got, want)
			}
		}
	}
}

func TestPredicates(t *testing.T) {
	unknown := value.UnknownOf(value.KindAny)
	values := value.Map{
		"nil": nil, "''": value.String(""), "'a'": value.String("a"), "0": value.Int(0), "{}": value.Map{},
		"open": openMap{}, "deferred": &value.Deferred{}, "unknown": unknown,
		"[unknown]": value.List{value.Null{}, unknown},
	}
	kind := func(v value.Value) value.Kind { return value.Lookup(v).Kind() }

	tests := []struct {
		name, want string
		holds      func(value.Value) bool
	}{
		{"IsBlank", "'' nil {}", value.IsBlank},
		{"IsKnown", "'' 'a' 0 [unknown] nil open {}", value.IsKnown},
		{"IsWhollyKnown", "'' 'a' 0 nil {}", value.IsWhollyKnown},
		{"HasDeferred", "deferred open", value.HasDeferred},
		{"OpenReason", "open", func(v value.Value) bool { return errors.Is(value.OpenReason(v), value.ErrOpen) }},
		{"IsCollection", "[unknown] open {}", func(v value.Value) bool { return kind(v).IsCollection() }},
		{"Derive", "[unknown] unknown", func(v value.Value) bool { return value.Derive(value.KindAny, v) == unknown }},
		{"TextOf", "'' 'a'", func(v value.Value) bool { _, ok := value.TextOf(v); return ok }},
	}

	for _, test := range tests {
		got := slices.DeleteFunc(values.Keys(), func(name string) bool { return !test.holds(values[name]) })
		if strings.Join(got, " ") != test.want {
			t.Errorf("%s holds for %s, want %s", test.name, got, test.want)
		}
	}
}
