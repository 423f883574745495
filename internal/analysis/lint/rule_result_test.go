// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package lint_test

import (
	"testing"
)

func TestResultRules(t *testing.T) {
	testParameters(t, []parameterTest{
		{
			name:      "an array in a string",
			parameter: `a-{{$.zones == null ? "x" : $.zones}}`,
			want:      []mark{{"collection-in-string", 28, `$.zones`}},
		},
		{
			name:      "null in all branches",
			parameter: `{{$.public ? null : null}}`,
			want:      []mark{{"always-null", 2, `$.public ? null : null`}},
		},
		{
			name:      "null in all branches for something unknown",
			parameter: `{{context.environment.name == "prod" ? null : null}}`,
			want:      []mark{{"always-null", 2, `context.environment.name == "prod" ? null : null`}},
		},
		{
			name:      "null in one result",
			parameter: `{{$.public ? null : "x"}}`,
			want:      []mark{{"may-be-null", 13, `null`}},
		},
		{
			name:      "null in one result for most values of a long enum",
			parameter: `{{$.letter == "a" ? 1 : null}}`,
			want:      []mark{{"may-be-null", 24, `null`}},
		},
		{
			name:      "null in one result for a value of an enum",
			parameter: `{{$.edition == "full" ? null : "x"}}`,
			want:      []mark{{"may-be-null", 24, `null`}},
		},
		{
			name:      "null in one result for something unknown",
			parameter: `{{context.environment.name == "prod" ? null : "x"}}`,
			want:      []mark{{"may-be-null", 39, `null`}},
		},
		{
			name:      "null in the result for a property that is omitted",
			parameter: `{{$.tls == null ? null : "x"}}`,
			want:      []mark{{"may-be-null", 18, `null`}},
		},
		{
			name:      "the property where it is omitted",
			parameter: `{{$.tls == null ? $.tls : null}}`,
			want:      []mark{{"always-null", 2, `$.tls == null ? $.tls : null`}},
		},
		{
			name:      "the property where it is set",
			parameter: `{{$.tls == null ? "x" : $.tls}}`,
		},
		{
			name:      "null in the result that always is",
			parameter: `{{$.size == null ? "x" : null}}`,
			want:      []mark{{"always-null", 2, `$.size == null ? "x" : null`}},
		},
		{
			name:      "null after a constant condition",
			parameter: `{{$.size == "S" || "M" ? null : "x"}}`,
			want:      []mark{{"always-null", 2, `$.size == "S" || "M" ? null : "x"`}},
		},
		{
			name:      "an optional property",
			parameter: `{{$.tls}}`,
			want:      []mark{{"may-be-null", 2, `$.tls`}},
		},
		{
			name:      "an optional property in a string",
			parameter: `a-{{$.tls}}-b`,
			want:      []mark{{"may-be-null", 4, `$.tls`}},
		},
		{
			name:      "an optional property in a branch",
			parameter: `{{$.public ? $.tls : "x"}}`,
			want:      []mark{{"may-be-null", 13, `$.tls`}},
		},
		{
			name:      "two optional properties in branches",
			parameter: `{{$.public ? $.tls : $.port}}`,
			want:      []mark{{"may-be-null", 13, `$.tls`}},
		},
		{
			name:      "an optional property with a default in its place",
			parameter: `{{$.tls ? $.tls : "x"}}`,
		},
		{
			name:      "an optional property after the wrong test",
			parameter: `{{$.port == null ? "x" : $.tls}}`,
			want:      []mark{{"may-be-null", 25, `$.tls`}},
		},
		{
			name:      "a required property",
			parameter: `{{$.name}}`,
		},
		{
			name:      "a property with a default",
			parameter: `{{$.database}}`,
		},
		{
			name:      "a required property that may be null",
			parameter: `{{$.note}}`,
			want:      []mark{{"may-be-null", 2, `$.note`}},
		},
		{
			name:      "an optional application",
			parameter: `{{$.application}}`,
			want:      []mark{{"may-be-null", 2, `$.application`}},
		},
		{
			name:      "a property of an optional object",
			parameter: `{{$.config.limit}}`,
			want:      []mark{{"may-be-null", 2, `$.config.limit`}},
		},
		{
			name:      "a property with a default of an optional object",
			parameter: `{{$.config.plan}}`,
			want:      []mark{{"may-be-null", 2, `$.config.plan`}},
		},
		{
			name:      "a required property of an optional object that is set",
			parameter: `{{$.config == null ? 1 : $.config.limit}}`,
		},
		{
			name:      "a property with a default of an optional object that is set",
			parameter: `{{$.config ? $.config.plan : "x"}}`,
		},
		{
			name:      "an optional property of an optional object that is set",
			parameter: `{{$.config == null ? "x" : $.config.zone}}`,
			want:      []mark{{"may-be-null", 27, `$.config.zone`}},
		},
		{
			name:      "a required property beside one that is set",
			parameter: `{{$.config.zone == null ? 1 : $.config.limit}}`,
		},
		{
			name:      "a required property of a required object",
			parameter: `{{$.network.cidr}}`,
		},
		{
			name:      "an optional property of a required object",
			parameter: `{{$.network.mtu}}`,
			want:      []mark{{"may-be-null", 2, `$.network.mtu`}},
		},
		{
			name:      "a key of a map",
			parameter: `{{$.tags.owner}}`,
			want:      []mark{{"may-be-null", 2, `$.tags.owner`}},
		},
		{
			name:      "an optional property without a schema",
			parameter: `{{$.any}}`,
			want:      []mark{{"may-be-null", 2, `$.any`}},
		},
		{
			name:      "a comparison",
			parameter: `{{$.tls == "on"}}`,
		},
		{
			name:      "a negation",
			parameter: `{{!$.tls}}`,
		},
		{
			name:      "null in one result beside a condition that does not matter",
			parameter: `{{$.edition == "full" ? null : $.tls == null ? "x" : "y"}}`,
			want:      []mark{{"may-be-null", 24, `null`}},
		},
		{
			name:      "may-be-null, for something unknown",
			parameter: `{{context.environment.name == "x" ? null : "x"}}`,
			want:      []mark{{"may-be-null", 36, `null`}},
		},
		{
			name:      "may-be-null, for several values",
			parameter: `{{$.size == "S" ? "x" : $.size == "M" ? null : null}}`,
			want:      []mark{{"may-be-null", 40, `null`}},
		},
		{
			name:      "may-be-null, for other values",
			parameter: `{{$.tls == "on" ? "x" : null}}`,
			want:      []mark{{"may-be-null", 24, `null`}},
		},
		{
			name:      "may-be-null, for two properties",
			parameter: `{{$.edition == "full" && $.tls == null ? null : "x"}}`,
			want:      []mark{{"may-be-null", 41, `null`}},
		},
		{
			name:      "may-be-null, for one of two properties",
			parameter: `{{$.edition == "full" || $.tls == null ? null : "x"}}`,
			want:      []mark{{"may-be-null", 41, `null`}},
		},
		{
			name:      "may-be-null, for a value and otherwise a property",
			parameter: `{{$.edition == "full" ? null : $.port}}`,
			want:      []mark{{"may-be-null", 31, `$.port`}},
		},
		{
			name:      "a property of an object with a default",
			parameter: `{{$.backup.days}}`,
			want:      []mark{{"may-be-null", 2, `$.backup.days`}},
		},
		{
			name:      "a property of an object with a default, tested for null",
			parameter: `{{$.backup.days == null ? 1 : $.backup.days}}`,
		},
		{
			name:      "a property with a default of an object with a default",
			parameter: `{{$.backup.enabled}}`,
		},
		{
			name:      "an object with a default in an object with a default",
			parameter: `{{$.backup.target.zone}}`,
			want:      []mark{{"may-be-null", 2, `$.backup.target.zone`}},
		},
		{
			name:      "an object with a default in an object with a default, tested for null",
			parameter: `{{$.backup.target.zone == null ? "x" : $.backup.target.zone}}`,
		},
		{
			name:      "a property with a default that may be null",
			parameter: `{{$.label}}`,
			want:      []mark{{"may-be-null", 2, `$.label`}},
		},
		{
			name:      "a property with a default that may be null, tested for that",
			parameter: `{{$.label == null ? "x" : $.label}}`,
		},
		{
			name:      "a large number in a string",
			parameter: `size-{{$.memory}}`,
			want:      []mark{{"collection-in-string", 7, `$.memory`}},
		},
		{
			name:      "a large number in a string that a condition excludes",
			parameter: `size-{{$.memory == 1048576 ? "1T" : $.memory}}`,
		},
		{
			name:      "a large default in a string",
			parameter: `{{$.bytes}}B`,
			want:      []mark{{"collection-in-string", 2, `$.bytes`}},
		},
		{
			name:      "a large number that is not in a string",
			parameter: `{{$.bytes}}`,
		},
		{
			name:      "a large literal in a string",
			parameter: `{{$.public ? 1048576 : 1}}B`,
		},
		{
			name:      "a string among numbers",
			parameter: `{{$.size == "S" ? 32 : $.size == "M" ? "64" : 128}}`,
			want:      []mark{{"mixed-types", 39, `"64"`}},
		},
		{
			name:      "a default with or",
			parameter: `https://{{$.name || context.resource.name}}`,
			want:      []mark{{"mixed-types", 10, `$.name || context.resource.name`}},
		},
		{
			name:      "a default with or in a branch",
			parameter: `{{$.public ? $.name || $.database : "a"}}`,
			want:      []mark{{"mixed-types", 13, `$.name || $.database`}},
		},
		{
			name:      "a default as advised",
			parameter: `{{$.name ? $.name : context.resource.name}}`,
		},
		{
			name:      "a bool as advised",
			parameter: `{{$.name || $.database ? true : false}}`,
		},
		{
			name:      "or with a bool",
			parameter: `{{$.public || $.name || context.resource.name}}`,
		},
		{
			name:      "or with a property of unknown type",
			parameter: `{{context.resource.connections.db.properties.tls || context.resource.name}}`,
		},
		{
			name:      "a number among strings",
			parameter: `{{$.size == "S" ? "32" : $.size == "M" ? 64 : "128"}}`,
			want:      []mark{{"mixed-types", 41, `64`}},
		},
		{
			name:      "a number in quotes and another one",
			parameter: `{{$.public ? "32" : 64}}`,
			want:      []mark{{"mixed-types", 13, `"32"`}},
		},
		{
			name:      "a word and a number",
			parameter: `{{$.public ? "never" : 64}}`,
		},
		{
			name:      "a word and a property that is a number",
			parameter: `{{$.replicas == 0 ? "never" : $.replicas}}`,
		},
		{
			name:      "a string among numbers in a string",
			parameter: `{{$.size == "S" ? 32 : $.size == "M" ? "64" : 128}}GB`,
		},
		{
			name:      "a null beside a hidden default",
			parameter: `{{$.config.plan == "low" ? "x" : null}}`,
			want:      []mark{{"may-be-null", 33, `null`}},
		},
		{
			name:      "a null that is written in an object with a default",
			parameter: `{{$.cache.ttl}}`,
			want:      []mark{{"may-be-null", 2, `$.cache.ttl`}},
		},
		{
			name:      "a null that is written for an object with a default",
			parameter: `{{$.cache == null ? 0 : 1}}`,
		},
		{
			name: "all but two values of a long enum of which there are two sorts",
			parameter: `{{$.letter == "a" || $.letter == "b" || $.letter == "c" || $.letter == "d" || ` +
				`$.letter == "e" || $.letter == "f" || $.letter == "g" || $.letter == "h" || ` +
				`$.letter == "i" || $.letter == "j" ? 1 : 2}}`,
		},
		{
			name:      "a result for a resource without the object",
			parameter: `{{$.config.plan == "low" ? "a" : $.config.plan == "high" ? "b" : "none"}}`,
		},
	})
}
