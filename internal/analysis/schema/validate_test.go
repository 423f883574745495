// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package schema_test

import (
	"os"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/schema"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/testing/fixture"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

func TestValidate(t *testing.T) {
	manifest, err := os.ReadFile("../resourcetype/testdata/stores.yaml")
	if err != nil {
		t.Fatal(err)
	}

	s := schemaOf(t, string(manifest))

	tests := []struct {
		property string
		v        value.Value
		want     string
	}{
		{"version", value.UnknownOf(value.KindString), ""},
		{"version", value.String("8"), `properties.version must be "8.0" or "8.4".`},
		{"version", value.String("8.44"), `properties.version must be "8.0" or "8.4". Did you mean "8.4"?`},
		{"NO", value.String("no"), `properties.NO must be "NO", "on", "off", "y" or "n". Did you mean "NO"?`},
		{"n", value.String("1"), "properties.n must be an integer, not a string."},
		{"a.b", value.List{}, `properties["a.b"] must be a string, not a list.`},
		{"host", value.String("h"), "properties.host is read-only: the recipe overwrites it."},
		{
			"verson", value.String("8.0"),
			`properties.verson is not a property of the type, and has no effect. Did you mean "version"?`,
		},
		{"application", value.Bool(true), "properties.application must be a string, not a bool."},
		{"connections", value.Map{"db": value.Map{}}, "properties.connections.db.source is required."},
		{"environment", value.Null{}, "properties.environment is required."},
		{"mb", value.Int(1048577), "properties.mb must be 512000 or 1048576."},
		{"tenth", value.Bool(true), "properties.tenth must be a number, not a bool."},
		{"n", value.Float(0.5), "properties.n must be an integer."},
	}

	for _, test := range tests {
		properties := value.Map{"environment": value.String("e"), test.property: test.v}

		var messages []string

		for _, violation := range s.Validate(properties, schema.NullIsAbsent) {
			subject := value.PathOf("properties").Join(violation.Path).String()
			d := diag.Diagnostic{Message: violation.Describe(subject), Suggestion: violation.Suggestion}
			messages = append(messages, d.Text())
		}

		if diff := cmp.Diff(test.want, strings.Join(messages, "\n")); diff != "" {
			t.Errorf("%s = %v: violations differ (-want +got):\n%s", test.property, test.v, diff)
		}
	}
}

// "site" and "size" are each one edit away from "sise", but only one of those edits is a likely typo.
func TestValidatePrefersTypoToClosestName(t *testing.T) {
	s := objectWith(t, "site: {}, size: {}")

	violations := s.Validate(fixture.Value(t, `{"environment": "e", "sise": "S"}`), schema.NullIsAbsent)
	if len(violations) != 1 || violations[0].Suggestion != "size" {
		t.Errorf(`got %+v, want one violation that suggests "size"`, violations)
	}
}

func TestNullIsValueGetsNoDefault(t *testing.T) {
	s := objectWith(t, "a: { default: 1 }, b: { nullable: true }")
	properties := fixture.Value(t, `{"environment": "e", "a": null, "b": null}`)

	got := s.Validate(s.ApplyDefaults(properties, schema.NullIsValue), schema.NullIsValue)

	want := []schema.Violation{{Problem: schema.NotNullable, Path: value.PathOf("a")}}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("violations differ (-want +got):\n%s", diff)
	}
}
