// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package lint_test

import (
	"testing"
)

func TestComparisonRules(t *testing.T) {
	testParameters(t, []parameterTest{
		{
			name:      "an array compared",
			parameter: `{{$.zones == "a" ? "x" : "y"}}`,
			want:      []mark{{"collection-compared", 2, `$.zones`}},
		},
		{
			name:      "an object compared",
			parameter: `{{$.config == "a" ? "x" : "y"}}`,
			want:      []mark{{"collection-compared", 2, `$.config`}},
		},
		{
			name:      "an object compared from the right",
			parameter: `{{"a" != $.config ? "x" : "y"}}`,
			want:      []mark{{"collection-compared", 9, `$.config`}},
		},
		{
			name:      "a map compared with a path",
			parameter: `{{$.tags == context.resource.name ? "x" : "y"}}`,
			want:      []mark{{"collection-compared", 2, `$.tags`}},
		},
		{
			name:      "two arrays compared",
			parameter: `{{$.zones == $.zones ? "x" : "y"}}`,
			want:      []mark{{"collection-compared", 2, `$.zones`}},
		},
		{
			name:      "an array compared with null",
			parameter: `{{$.zones == null ? "x" : "y"}}`,
		},
		{
			name:      "an array as a condition",
			parameter: `{{$.zones ? "x" : "y"}}`,
		},
		{
			name:      "an object in a branch that is compared",
			parameter: `{{($.public ? $.config : "x") == "x" ? "x" : "y"}}`,
			want:      []mark{{"collection-compared", 14, `$.config`}},
		},
		{
			name:      "a value outside the enum",
			parameter: `{{$.size == "XL" ? "a" : "b"}}`,
			want:      []mark{{"never-equal", 12, `"XL"`}},
		},
		{
			name:      "a value outside the enum in the last branch of a condition",
			parameter: `{{($.size == "S" ? false : $.size == "XL") ? "a" : "b"}}`,
			want:      []mark{{"never-equal", 37, `"XL"`}},
		},
		{
			name:      "a value outside a long enum",
			parameter: `{{$.letter == "m" ? 1 : 2}}`,
			want:      []mark{{"never-equal", 14, `"m"`}},
		},
		{
			name:      "a value in the enum",
			parameter: `{{$.size == "L" ? "a" : $.size == "M" ? "b" : "c"}}`,
		},
		{
			name:      "a value in another case",
			parameter: `{{$.size == "s" ? "a" : "b"}}`,
			want:      []mark{{"never-equal", 12, `"s"`}},
		},
		{
			name:      "a value outside the enum from the left",
			parameter: `{{"XL" == $.size ? "a" : "b"}}`,
			want:      []mark{{"never-equal", 2, `"XL"`}},
		},
		{
			name:      "a value outside the enum that is unequal",
			parameter: `{{$.size != "XL" ? "a" : "b"}}`,
			want:      []mark{{"never-equal", 12, `"XL"`}},
		},
		{
			name:      "two values outside the enum",
			parameter: `{{$.size == "XL" ? "a" : $.size == "XXL" ? "b" : "c"}}`,
			want:      []mark{{"never-equal", 12, `"XL"`}, {"never-equal", 35, `"XXL"`}},
		},
		{
			name:      "a value outside the enum with a space",
			parameter: `{{$.size == "S " ? "a" : "b"}}`,
			want:      []mark{{"never-equal", 12, `"S "`}},
		},
		{
			name:      "a value outside the enum that is an expression",
			parameter: `{{$.size == "{{context.resource.name}}" ? "a" : "b"}}`,
			want:      []mark{{"never-equal", 12, `"{{context.resource.name}}"`}},
		},
		{
			name:      "a number in an enum of strings",
			parameter: `{{$.version == 7 ? "a" : "b"}}`,
		},
		{
			name:      "a number whose string form is not in the enum",
			parameter: `{{$.version == 7.5 ? "a" : "b"}}`,
			want:      []mark{{"never-equal", 15, `7.5`}},
		},
		{
			name:      "a string in an enum of numbers",
			parameter: `{{$.level == "2" ? "a" : $.level == 1 ? "b" : "c"}}`,
		},
		{
			name:      "a string outside an enum of numbers",
			parameter: `{{$.level == "4" ? "a" : "b"}}`,
			want:      []mark{{"never-equal", 13, `"4"`}},
		},
		{
			name:      "a value outside the enum of a sensitive property",
			parameter: `{{$.grade == "c" ? "a" : "b"}}`,
			want:      []mark{{"never-equal", 13, `"c"`}},
		},
		{
			name:      "the string form of an integer",
			parameter: `{{$.replicas == "3" ? "a" : "b"}}`,
		},
		{
			name:      "a string that is not an integer",
			parameter: `{{$.replicas == "three" ? "a" : "b"}}`,
			want:      []mark{{"never-equal", 16, `"three"`}},
		},
		{
			name:      "the string form of an integer with a zero before it",
			parameter: `{{$.replicas == "03" ? "a" : "b"}}`,
			want:      []mark{{"never-equal", 16, `"03"`}},
		},
		{
			name:      "the string form of an integer with an exponent",
			parameter: `{{$.replicas == "1e3" ? "a" : "b"}}`,
			want:      []mark{{"never-equal", 16, `"1e3"`}},
		},
		{
			name:      "the string form of a decimal for an integer",
			parameter: `{{$.replicas == "3.5" ? "a" : "b"}}`,
			want:      []mark{{"never-equal", 16, `"3.5"`}},
		},
		{
			name:      "a decimal for an integer",
			parameter: `{{$.replicas == 3.5 ? "a" : "b"}}`,
			want:      []mark{{"never-equal", 16, `3.5`}},
		},
		{
			name:      "a whole decimal for an integer",
			parameter: `{{$.replicas == 3.0 ? "a" : "b"}}`,
		},
		{
			name:      "a bool for an integer",
			parameter: `{{$.replicas == true ? "a" : "b"}}`,
			want:      []mark{{"never-equal", 16, `true`}},
		},
		{
			name:      "the string form of a decimal for a number",
			parameter: `{{$.ratio == "0.5" ? "a" : "b"}}`,
		},
		{
			name:      "the string form of a decimal with a zero after it",
			parameter: `{{$.ratio == "0.50" ? "a" : "b"}}`,
			want:      []mark{{"never-equal", 13, `"0.50"`}},
		},
		{
			name:      "a string that is not a number",
			parameter: `{{$.ratio == "half" ? "a" : "b"}}`,
			want:      []mark{{"never-equal", 13, `"half"`}},
		},
		{
			name:      "the string form of a bool",
			parameter: `{{$.public == "true" ? "a" : "b"}}`,
		},
		{
			name:      "the string form of a bool in another case",
			parameter: `{{$.public == "True" ? "a" : "b"}}`,
			want:      []mark{{"never-equal", 14, `"True"`}},
		},
		{
			name:      "a number for a bool",
			parameter: `{{$.public == 1 ? "a" : "b"}}`,
			want:      []mark{{"never-equal", 14, `1`}},
		},
		{
			name:      "anything for a string",
			parameter: `{{$.name == 1 ? "a" : $.name == true ? "b" : "c"}}`,
		},
		{
			name:      "anything without a schema",
			parameter: `{{$.any == 1 ? "a" : $.any == true ? "b" : "c"}}`,
		},
		{
			name:      "null in a branch that nothing selects",
			parameter: `{{$.size == null ? null : "x"}}`,
			want:      []mark{{"never-null", 2, `$.size == null`}},
		},
		{
			name:      "a required property tested for null",
			parameter: `{{$.name == null ? "x" : $.name}}`,
			want:      []mark{{"never-null", 2, `$.name == null`}},
		},
		{
			name:      "a property with a default tested for null",
			parameter: `{{$.database != null ? $.database : "x"}}`,
			want:      []mark{{"never-null", 2, `$.database != null`}},
		},
		{
			name:      "a bool with a default tested for null from the left",
			parameter: `{{null == $.public ? 1 : 2}}`,
			want:      []mark{{"never-null", 2, `null == $.public`}},
		},
		{
			name:      "a required property of a required object tested for null",
			parameter: `{{$.network.cidr == null ? "x" : "y"}}`,
			want:      []mark{{"never-null", 2, `$.network.cidr == null`}},
		},
		{
			name:      "a property of an optional object tested for null",
			parameter: `{{$.config.plan == null ? "x" : "y"}}`,
		},
		{
			name:      "a property that may be null tested for null",
			parameter: `{{$.note == null ? "x" : $.note}}`,
		},
		{
			name:      "a required property as a condition",
			parameter: `{{$.name ? $.name : "x"}}`,
		},
		{
			name:      "a sensitive property tested for null",
			parameter: `{{$.password == null ? "x" : $.password}}`,
			want:      []mark{{"never-null", 2, `$.password == null`}},
		},
		{
			name:      "two values in the last branch after a mistake",
			parameter: `{{$.size == "s" ? "a" : "b"}}`,
			want:      []mark{{"never-equal", 12, `"s"`}},
		},
		{
			name:      "null for a mistake",
			parameter: `{{$.size == "XL" ? null : "x"}}`,
			want:      []mark{{"never-equal", 12, `"XL"`}},
		},
		{
			name:      "null in all branches after a mistake",
			parameter: `{{$.size == "XL" ? null : null}}`,
			want:      []mark{{"never-equal", 12, `"XL"`}},
		},
		{
			name:      "a mistake in a condition in a condition",
			parameter: `{{($.public ? $.size == "XL" : true) ? 1 : 2}}`,
			want:      []mark{{"never-equal", 24, `"XL"`}},
		},
		{
			name:      "a mistake in a branch of an operand",
			parameter: `{{($.public ? $.size == "XL" : $.name) == "x" ? 1 : 2}}`,
			want:      []mark{{"never-equal", 24, `"XL"`}},
		},
		{
			name:      "a list compared before a value outside an enum",
			parameter: `{{$.zones == "a" || $.size == "XL" ? "x" : "y"}}`,
			want:      []mark{{"collection-compared", 2, `$.zones`}, {"never-equal", 30, `"XL"`}},
		},
		{
			name:      "a number compared with another form of one",
			parameter: `{{$.replicas == "1.0" ? 1 : 2}}`,
			want:      []mark{{"never-equal", 16, `"1.0"`}},
		},
		{
			name:      "two values outside of enums",
			parameter: `{{$.size == "XL " && $.tier == "max " ? 1 : 2}}`,
			want:      []mark{{"never-equal", 12, `"XL "`}, {"never-equal", 31, `"max "`}},
		},
		{
			name:      "a value outside an enum on the right",
			parameter: `{{$.public && $.size == "XL" ? 1 : 2}}`,
			want:      []mark{{"never-equal", 24, `"XL"`}},
		},
		{
			name:      "a value outside an enum in a negation on the right",
			parameter: `{{$.public || !($.size == "XL") ? 1 : null}}`,
			want:      []mark{{"never-equal", 26, `"XL"`}},
		},
		{
			name:      "a value outside an enum in the condition of a condition",
			parameter: `{{($.size == "XL" ? true : false) ? 1 : null}}`,
			want:      []mark{{"never-equal", 13, `"XL"`}},
		},
		{
			name:      "collection-compared, an array",
			parameter: `{{$.zones == "a" ? 1 : 2}}`,
			want:      []mark{{"collection-compared", 2, `$.zones`}},
		},
		{
			name:      "collection-compared, an object",
			parameter: `{{$.config == "a" ? 1 : 2}}`,
			want:      []mark{{"collection-compared", 2, `$.config`}},
		},
		{
			name:      "never-equal, an enum",
			parameter: `{{$.size == "XL" ? 1 : 2}}`,
			want:      []mark{{"never-equal", 12, `"XL"`}},
		},
		{
			name:      "never-equal, the case",
			parameter: `{{$.size == "s" ? 1 : 2}}`,
			want:      []mark{{"never-equal", 12, `"s"`}},
		},
		{
			name:      "never-equal, near",
			parameter: `{{$.tier == "fre" ? 1 : $.tier == "pro" ? 2 : 3}}`,
			want:      []mark{{"never-equal", 12, `"fre"`}},
		},
		{
			name:      "never-equal, numbers",
			parameter: `{{$.level == 5 ? 1 : 2}}`,
			want:      []mark{{"never-equal", 13, `5`}},
		},
		{
			name:      "never-equal, an integer",
			parameter: `{{$.port == "http" ? 1 : 2}}`,
			want:      []mark{{"never-equal", 12, `"http"`}},
		},
		{
			name:      "never-equal, a number",
			parameter: `{{$.ratio == "half" ? 1 : 2}}`,
			want:      []mark{{"never-equal", 13, `"half"`}},
		},
		{
			name:      "never-equal, a bool",
			parameter: `{{$.public == "yes" ? 1 : 2}}`,
			want:      []mark{{"never-equal", 14, `"yes"`}},
		},
		{
			name:      "never-equal, a literal that may be a secret",
			parameter: `{{$.size == "correct-horse-battery" ? 1 : 2}}`,
			want:      []mark{{"never-equal", 12, `"correct-horse-battery"`}},
		},
		{
			name:      "never-null, a default",
			parameter: `{{$.size == null ? "x" : $.size}}`,
			want:      []mark{{"never-null", 2, `$.size == null`}},
		},
		{
			name:      "an object with a default",
			parameter: `{{$.backup == null ? 1 : 2}}`,
			want:      []mark{{"never-null", 2, `$.backup == null`}},
		},
		{
			name:      "a required property with a default, tested for null",
			parameter: `{{$.region == null ? "x" : $.region}}`,
			want:      []mark{{"never-null", 2, `$.region == null`}},
		},
		{
			name:      "the application tested for null",
			parameter: `{{context.application.name == null ? "x" : context.application.name}}`,
			want:      []mark{{"never-null", 2, `context.application.name == null`}},
		},
		{
			name:      "the application tested for an empty string",
			parameter: `{{context.application.name == "" ? "x" : context.application.name}}`,
		},
		{
			name:      "a connection tested for null",
			parameter: `{{context.resource.connections.db.id == null ? "x" : "y"}}`,
		},
		{
			name:      "an environment by its name",
			parameter: `{{$.environment == "production" ? 1 : 2}}`,
			want:      []mark{{"never-equal", 19, `"production"`}},
		},
		{
			name:      "an application by its ID",
			parameter: `{{$.application == "/planes/radius/local/x" ? 1 : 2}}`,
		},
		{
			name:      "the type of the recipe",
			parameter: `{{context.resource.type == "Acme.Data/stores" ? 1 : 2}}`,
		},
		{
			name:      "the type of the recipe in another case",
			parameter: `{{context.resource.type == "acme.data/Stores" ? 1 : 2}}`,
		},
		{
			name:      "another type",
			parameter: `{{context.resource.type == "Acme.Data/queues" ? 1 : 2}}`,
			want:      []mark{{"never-equal", 27, `"Acme.Data/queues"`}},
		},
		{
			name:      "the type of a connection",
			parameter: `{{context.resource.connections.db.type == "Acme.Data/queues" ? 1 : 2}}`,
		},
		{
			name:      "a large number in quotes",
			parameter: `{{$.memory == "1048576" ? 1 : 2}}`,
			want:      []mark{{"never-equal", 14, `"1048576"`}},
		},
		{
			name:      "a large number",
			parameter: `{{$.memory == 1048576 ? 1 : 2}}`,
		},
		{
			name:      "a large number in quotes without an enum",
			parameter: `{{$.port == "1048576" ? 1 : 2}}`,
			want:      []mark{{"never-equal", 12, `"1048576"`}},
		},
		{
			name:      "a large number in its own form",
			parameter: `{{$.port == "1.048576e+06" ? 1 : 2}}`,
		},
		{
			name:      "a test for null that explains an unused result",
			parameter: `{{$.size == null ? "x" : $.size == "S" ? "a" : "b"}}`,
			want:      []mark{{"never-null", 2, `$.size == null`}},
		},
		{
			name:      "a property with a dot in its name beside a string",
			parameter: `{{$.name.short == null ? "x" : $.name.short}}`,
		},
		{
			name:      "an optional property with a dot in its name",
			parameter: `{{$.app.tier == null ? "x" : $.app.tier}}`,
		},
	})
}
