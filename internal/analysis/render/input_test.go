// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package render_test

import (
	"strings"
	"testing"
)

func TestModuleInputs(t *testing.T) {
	const (
		number  = `variable "n" { type = number }`
		numbers = `variable "n" { type = map(number) }`
		secret  = "variable \"n\" {\ntype = number\nsensitive = true\n}"
		wrapped = `variable "context" {}`
		label   = "n: '{{$.label}}'"
		invalid = "invalid input at "
	)

	own := func(parameters string) string { return "recipe: { parameters: { " + parameters + " } }" }

	for name, test := range map[string]struct{ module, parameters, properties, want string }{
		"valid":             {number, label, "label: '1'", ""},
		"property":          {number, label, "label: 'x'", invalid + "'x'"},
		"element":           {numbers, "n: '{{$.tags}}'", "tags: { a: '1', b: 'x' }", invalid + "'x'"},
		"nested property":   {number, "n: '{{$.login.user}}'", "login: { user: 'x' }", invalid + "'x'"},
		"name":              {number, "n: '{{context.resource.name}}'", "", invalid + "'db'"},
		"two properties":    {number, "n: '{{$.label}}{{$.size}}'", "label: 'x', size: 'L'", invalid + "db"},
		"default":           {number, "n: '{{$.size}}'", "", "invalid input"},
		"pack's mistakes":   {number, "n: 'x', other: 1", "", ""},
		"own value":         {number, "n: 1", own("n: 'x'"), invalid + "'x'"},
		"own name":          {number, "n: 1", own("other: 1"), "no such input at other"},
		"may be replaced":   {number, label, "label: 'x', " + own("...extra"), ""},
		"failure":           {number, label, "", "recipe fails at db"},
		"failure replaced":  {number, label, "recipe: extra", ""},
		"missing":           {number, "", "", invalid + "db"},
		"resource sets it":  {number, "", own("n: 1"), ""},
		"pack may set it":   {number, "...resourceGroup().tags", "", ""},
		"spread may set it": {number, "", "...extra", ""},
		"secret input":      {secret, label, "label: 'x'", invalid + "'x' (sensitive)"},
		"secret property": {
			number, "n: '{{$.password}}{{$.size}}'", "password: 'x', size: 'L'", invalid + "db (sensitive)",
		},
		"template":        {"", label, "label: '%{x}'", invalid + "'%{x}'"},
		"unread template": {"", "", "label: '%{x}'", ""},
		"in the context":  {wrapped, "", "label: '%{x}'", invalid + "'%{x}'"},
		"own template":    {wrapped + "\nvariable \"n\" {}", "", own("n: '%{x}'"), invalid + "'%{x}'"},
		"not resolved":    {wrapped + "\n" + number, label, "", ""},
	} {
		t.Run(name, func(t *testing.T) {
			platform := platformWith("parameters: { " + test.parameters + " }")
			checkProblems(t, loadApplication(t, cache("db", test.properties), platform, test.module), test.want)
		})
	}

	t.Run("connection", func(t *testing.T) {
		platform := platformWith("parameters: { n: '{{context.resource.connections.peer.name}}' }")
		application := declare("other", "servers", "", "") + cache("db", "connections: { peer: { source: other.id } }")
		checkProblems(t, loadApplication(t, application, platform, number), invalid+"{")
	})

	t.Run("on the line of a secret input", func(t *testing.T) {
		db := cache("db", "size: 'X', "+own("n: 1"))
		checkProblems(t, loadApplication(t, db, platformWith(""), secret), "invalid resource at 'X' (sensitive)")
	})

	t.Run("on the line of a property for a secret input", func(t *testing.T) {
		ws := loadApplication(t, cache("db", "label: 'x', other: 1"), platformWith("parameters: { "+label+" }"), secret)
		checkProblems(t, ws, "ignored property at other (sensitive); "+invalid+"'x' (sensitive)")
	})

	t.Run("placeholder", func(t *testing.T) {
		platform := platformWith("parameters: { " + label + " }")
		checkProblems(t, loadApplication(t, cacheIf("flag", "db", "label: blank"), platform, number), "")
	})

	t.Run("unknown environment may set it", func(t *testing.T) {
		checkProblems(t, loadApplication(t, cache("db", ""), packFor("caches", ""), number), "")
	})

	t.Run("Bicep has no templates", func(t *testing.T) {
		platform := strings.Replace(platformWith(""), "terraform", "bicep", 1)
		db := cache("db", "label: '%{x}', "+own("context: '%{x}'"))
		checkProblems(t, loadApplication(t, db, platform, wrapped), "")
	})
}
