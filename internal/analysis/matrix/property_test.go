// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package matrix_test

import (
	"testing"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/matrix"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/schema"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/paramresolver"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

var declared = &schema.Schema{Required: []string{"on"}, Properties: map[string]*schema.Schema{
	"on":      {Kind: value.KindBool},
	"count":   {Kind: value.KindNumber},
	"name":    {Kind: value.KindString},
	"list":    {Kind: value.KindArray},
	"tags":    {Kind: value.KindObject},
	"host":    {ReadOnly: true},
	"secrets": {},
	"size":    {Enum: value.List{value.String("S")}, Default: value.String("S"), Nullable: true},
	"db":      {Kind: value.KindObject, Required: []string{"port"}},
}}

func TestLookupProperty(t *testing.T) {
	type result struct {
		status             matrix.Status
		key, firstOptional string
		required           bool
	}

	for name, want := range map[string]result{
		"on":        {matrix.Readable, "on", "", true},
		"db.port":   {matrix.Readable, "port", "", true},
		"db.port.a": {matrix.Readable, "port", "", false},
		"db.user":   {matrix.Readable, "user", "db.user", false},
		"other.a":   {matrix.Undeclared, "other", "other", false},
		"name.a":    {matrix.NotAnObject, "a", "name", false},
		"host":      {matrix.Output, "host", "host", false},
		"secrets.a": {matrix.Readable, "a", "secrets", false},
	} {
		e := paramresolver.Scan("{{context.resource.properties." + name + "}}").Expressions[0]
		p := matrix.LookupProperty(declared, e.Root)

		got := result{p.Status, p.KeySpan().Of(e.Source), p.FirstOptional(value.Map{"db": value.Map{}}), p.IsRequired()}
		if got != want {
			t.Errorf("%s: got %+v, want %+v", name, got, want)
		}
	}
}
