// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package matrix_test

import (
	"strings"
	"testing"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/matrix"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/paramresolver"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// Each case lists the assignments for an expression, with what it reduces to.
func TestSpace(t *testing.T) {
	expand := strings.NewReplacer("$", "context.resource.properties.", "@", "context.resource.connections.")
	shorten := strings.NewReplacer("context.resource.properties.", "$", "resource.connections.", "@", " = ", "=")

	for code, want := range map[string]string{
		"$on ? 1 : 2":              "on=true: 1; on=false: 2",
		"!$count":                  "count=0: true; count=(other): false; count=null: true",
		"$name && true":            `name="": false; name=(other): true; name=null: false`,
		"false || $list":           "list=(other): true; list=[]: false; list=null: false",
		"!$tags":                   "tags=(other): false; tags=map[]: true; tags=null: true",
		"$tags == null":            "tags=(other): false; tags=null: true",
		"$list == null":            "list=(other): false; list=null: true",
		"!$db":                     "db=(other): false; db=null: true",
		"$list ? 1 : 2":            "list=(other): 1; list=[]: 2; list=null: 2",
		"$db.port == null":         "db.port=(other): false; db.port=null: true",
		"!$host":                   "host=null: true",
		"!$size":                   "size=S: false; size=S: false; size=null: true",
		`"null" == $name`:          `name="null": true; name=(other): false; name=null: false`,
		`$count == "a"`:            "count=(other): false; count=null: false",
		"$count != 1 ? $count : 5": "count=1: 5; count=(other): {{$count}}; count=null: <nil>",
		"$name == $name ? 1 : 2":   "name=(other): {{$name == $name ? 1 : 2}}; name=null: 1",
		"$on ? $name.a : $name":    "on=true: <nil>; on=false: {{$name}}",
		"!@db.id":                  "@db.id=(other): false; @db.id=null: true",
		"$on && $name":             "", // exceeds the limit
	} {
		e := matrix.Scan(value.String("{{" + expand.Replace(code) + "}}")).Expressions[0]

		var rows []string
		for _, a := range matrix.NewSpace(declared, 3, e.Root).Assignments {
			rows = append(rows, a.Label()+": "+value.Format(a.Reduce(e)))
		}

		if got := shorten.Replace(strings.Join(rows, "; ")); got != want {
			t.Errorf("%s: got %q, want %q", code, got, want)
		}
	}
}

func TestVariableRecordsComparisons(t *testing.T) {
	e := paramresolver.Scan("{{context.a == null || context.a == 1}}").Expressions[0]

	v := matrix.NewSpace(nil, 10, e.Root).Variables[0]
	if !v.ComparedWithNull || !v.IsComparedWith(value.String("1")) || v.IsComparedWith(value.Int(2)) {
		t.Errorf("variable = %+v, want one that is compared only with null and 1", v)
	}
}
