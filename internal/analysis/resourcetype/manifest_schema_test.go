// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package resourcetype_test

import (
	"strings"
	"testing"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/resourcetype"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
)

func TestSchemaRestrictions(t *testing.T) {
	// Each property maps to the code at which it is rejected, if it is.
	for property, want := range map[string]string{
		"a: { minLength: 0, x-nullable: 1 }":                                 "",
		"a: { minLength: -1 }":                                               "-1",
		"a: { maxItems: 1.5 }":                                               "1.5",
		"a: { title: 1 }":                                                    "title",
		"a: { type: integer, example: x }":                                   "x",
		"a: { type: string, enum: [true, 1] }":                               "true",
		"a: { type: string, pattern: '(?=a)' }":                              "'(?=a)'",
		`a: { type: string, pattern: '\u0041', default: A }`:                 "",
		"a: { type: integer, pattern: '(?=a)' }":                             "",
		"title: null":                                                        "title",
		"a: &s { type: string, x-radius-sensitive: true }\nstatus: *s":       "status",
		"a: {}\nrequired: [b]":                                               "required b",
		"a: { items: { nullable: true }, default: [null] }":                  "",
		"a: { items: {}, default: [null] }":                                  "null",
		"a: null":                                                            "a",
		"required: {}\ntype: {}":                                             "",
		"a: { x-radius-sensitive: true }":                                    "",
		"a: { x-radius-sensitive: true, type: object }":                      "",
		"a: { additionalProperties: {} }":                                    "additionalProperties",
		"a: { additionalProperties: { items: {} } }":                         "",
		"a: { type: any }":                                                   "any",
		"platformOptions: { additionalProperties: {} }":                      "",
		"platformOptions: { additionalProperties: { type: any } }":           "",
		"a: { required: [b, 'b'] }":                                          "'b'",
		"a: { required: [b], properties: { b: { readOnly: true } } }":        "",
		"a: { required: [b], properties: { b: { readOnly: true }, c: {} } }": "b",
		"a: { required: [application], properties: { b: {} } }":              "application",
		"a: { properties: { b: {} }, default: { c: 1 } }":                    "",
		"secrets: { type: string }":                                          "secrets",
		"secrets: { properties: { a: { type: integer } } }":                  "a",
		"secrets: { properties: { name: {} } }":                              "name",
		"secrets: { properties: { a: {}, name: { readOnly: true } } }":       "",
		"status: {}": "status",
		"recipe: {}": "recipe",
		"application: {}\nenvironment: { type: string }": "",
		"application: { type: object }":                  "application",
		"connections: { type: object }":                  "connections",
	} {
		file := source.NewFile("types.yaml", manifestWith(property))

		got := ""
		for _, d := range resourcetype.Parse(file).Diagnostics {
			got = strings.TrimSpace(got + " " + file.Code(d.Range))
		}

		if got != want {
			t.Errorf("%s: rejected at %q, want %q", property, got, want)
		}
	}
}

const manual = "\n  capabilities: [ManualResourceProvisioning]"

func TestManifestRestrictions(t *testing.T) {
	for contents, want := range map[string]int{
		"\ufeff" + manifestWith(""): 1, "namespace: A.B": 1, "types: {}": 1,
		manifestWith("") + "\n     additionalProperties: { type: string }": 1,
		manifestWith("a: {}") + "\n     required: [application]":           0,
		manifestWith("a: { readOnly: true }") + "\n     required: [a]":     1,
		manifestWith("secrets: { type: string }") + manual:                 0,
	} {
		if _, diags := load(contents); len(diags) != want {
			t.Errorf("%s: diagnostics = %v, want %d", contents, diags, want)
		}
	}
}

func TestWritableSecretsInAnOlderVersion(t *testing.T) {
	for property, want := range map[string]bool{
		"secrets: {}": true, "a: {}": false, "secrets: { readOnly: true }": false,
		"secrets: { properties: { a: {}, name: { readOnly: true } } }": false,
	} {
		typ := loadType(t, manifestWith(property)+"\n   2027-01-01: { schema: {} }", "A.B/c")
		if got := typ.HasWritableSecrets(); got != want {
			t.Errorf("%s: HasWritableSecrets() = %t, want %t", property, got, want)
		}
	}
}
