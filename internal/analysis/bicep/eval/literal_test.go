// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package eval_test

import (
	"testing"
)

var literalTests = []exprTest{
	{"9007199254740993", "9007199254740993"},
	{"-1", "-1"},
	{"- 2", "-2"},
	{"-five", "-5"},
	{"five", "5"},
	{"null", "null"},
	{`'it\'s \\ \$ \${x} \u{1F600}\t$'`, `"it's \\ $ ${x} 😀\t$"`},
	{
		`'{{context.resource.properties.size == "S" ? "a" : "b"}} // {x}'`,
		`"{{context.resource.properties.size == \"S\" ? \"a\" : \"b\"}} // {x}"`,
	},
	{
		`'''
it's ${not} an \escape
'''`,
		`"it's ${not} an \\escape\n"`,
	},
	{"'''a'b'''", `"a'b"`},
	{"'a-${region == 'eu' ? 'b${'c'}' : '}'}-{{context.resource.name}}'", `"a-bc-{{context.resource.name}}"`},
	{"'${1000000} ${-1} ${true} ${false}'", `"1000000 -1 True False"`},
	{"'${region}-${password}-{{context.resource.name}}'", `"eu-${password}-{{context.resource.name}}"`},
	{"'''name = 'x''''", `"name = 'x'"`},
	{
		`$'''
a ${region}-{x} $region
{{context.resource.properties.size == "S" ? "${region}" : "b"}}'''`,
		`"a eu-{x} $region\n{{context.resource.properties.size == \"S\" ? \"eu\" : \"b\"}}"`,
	},
	{"$$'''${region} $${region} $$${region}'''", `"${region} eu $eu"`},
	{"object", `{"a": 1, "c-d": {"e": [1, 2], "f": {}}, "eux": true, "g": null}`},
	{"{ for: 1, if: 2, resource: 3,}", `{"for": 1, "if": 2, "resource": 3}`},
	{"array", `["a", "b", "c", []]`},
	{"{ a: 1, ...(region == 'eu' ? { a: 2, b: 3 } : {}), c: 4 }", `{"a": 2, "b": 3, "c": 4}`},
	{"[...settings.zones, '3']", `["1", "2", "3"]`},
	{"[for zone in settings.zones: { name: 'z${zone}' }]", `[{"name": "z1"}, {"name": "z2"}]`},
	{"[for (zone, i) in settings.zones: '${i}${zone}']", `["01", "12"]`},
	{`'\u{D83D}\u{DE00}'`, `"😀"`},
}

func TestLiterals(t *testing.T) { runExprTests(t, literalTests) }
