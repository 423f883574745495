// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package paramresolver_test

import (
	"encoding/json"
	"os"
	"path/filepath"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/paramresolver"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/testing/fixture"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// A conformanceCase has parameters and a context, and either the result or the parameters that fail.
// testdata/conformance/README.md says where the cases come from.
type conformanceCase struct {
	Name                          string
	Context, Parameters, Resolved json.RawMessage
	Errors                        []struct{ Parameter string }

	// Full is the same case after its unknown values have become known, if it has any.
	Full *conformanceCase
}

func TestConformance(t *testing.T) {
	names, err := filepath.Glob("testdata/conformance/*.json")
	if len(names) == 0 {
		t.Fatalf("no cases (error: %v)", err)
	}

	for _, name := range names {
		contents, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}

		var file struct {
			Context json.RawMessage // the default for its cases
			Cases   []conformanceCase
		}

		if err := json.Unmarshal(contents, &file); err != nil {
			t.Fatal(err)
		}

		for _, c := range file.Cases {
			if c.Context == nil {
				c.Context = file.Context
			}

			t.Run(filepath.Base(name)+"/"+c.Name, c.test)
		}
	}
}

func (c conformanceCase) test(t *testing.T) {
	resolver := paramresolver.Resolver{Context: fixture.Value(t, string(c.Context))}
	got, diags := resolver.Resolve(fixture.Value(t, string(c.Parameters)))

	failed, wantFailed := map[string]bool{}, map[string]bool{}
	for _, err := range diags.Errors() {
		failed[err.Path.Root()] = true
	}

	for _, err := range c.Errors {
		wantFailed[err.Parameter] = true
	}

	if diff := cmp.Diff(wantFailed, failed); diff != "" {
		t.Fatalf("failing parameters differ (-want +got):\n%s", diff)
	}

	if len(c.Errors) == 0 {
		want := fixture.Value(t, string(c.Resolved))
		if diff := cmp.Diff(fixture.JSON(t, withoutKinds(want)), fixture.JSON(t, withoutKinds(got))); diff != "" {
			t.Errorf("result differs (-want +got):\n%s", diff)
		}
	}

	if c.Full != nil {
		c.Full.Parameters = c.Parameters
		c.Full.test(t)
	}
}

// withoutKinds erases the kinds of unknown values, which Radius has no opinion on.
func withoutKinds(v value.Value) value.Value {
	return value.Transform(v, func(_ *value.Path, leaf value.Value) value.Value {
		if value.IsUnknown(leaf) {
			return value.UnknownOf(value.KindAny)
		}

		return nil
	})
}
