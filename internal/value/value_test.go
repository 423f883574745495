// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package value_test

import (
	"errors"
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
	}

	for _, a := range distinct {
		for _, b := range distinct {
			if got, want := value.Equal(fixture.Value(t, a), fixture.Value(t, b)), a == b; got != want {
				t.Errorf("Equal(%s, %s) = %t, want %t", a, b, got, want)
			}
		}
	}
}
