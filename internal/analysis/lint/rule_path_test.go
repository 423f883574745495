// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package lint_test

import (
	"testing"
)

func TestPathRules(t *testing.T) {
	testParameters(t, []parameterTest{
		{
			name:      "an unknown path",
			parameter: `{{context.resource.propertis.size}}`,
			want:      []mark{{"no-such-path", 19, `propertis`}},
		},
		{
			name:      "an unknown path twice",
			parameter: `{{context.resource.propertis.size == "S" ? context.resource.propertis.size : "x"}}`,
			want:      []mark{{"no-such-path", 19, `propertis`}},
		},
		{
			name:      "an incomplete path",
			parameter: `{{context.resource.properties}}`,
			want:      []mark{{"no-such-path", 2, `context.resource.properties`}},
		},
		{
			name:      "an unknown path in a condition with a branch that is null",
			parameter: `{{context.foo.bar == "S" ? null : "x"}}`,
			want:      []mark{{"no-such-path", 10, `foo`}},
		},
		{
			name:      "an undeclared property",
			parameter: `{{$.sise}}`,
			want:      []mark{{"no-such-property", 4, `sise`}},
		},
		{
			name:      "an undeclared property compared",
			parameter: `{{$.sise == "S" ? "a" : "b"}}`,
			want:      []mark{{"no-such-property", 4, `sise`}},
		},
		{
			name:      "an undeclared property compared twice",
			parameter: `{{$.sise == "S" ? "a" : $.sise == "M" ? "b" : "c"}}`,
			want:      []mark{{"no-such-property", 4, `sise`}},
		},
		{
			name:      "two undeclared properties",
			parameter: `{{$.sise == "S" ? $.databse : "c"}}`,
			want:      []mark{{"no-such-property", 4, `sise`}, {"no-such-property", 20, `databse`}},
		},
		{
			name:      "an undeclared property tested for null",
			parameter: `{{$.sise == null ? "x" : $.sise}}`,
			want:      []mark{{"no-such-property", 4, `sise`}},
		},
		{
			name:      "an undeclared property in an object",
			parameter: `{{$.config.plam}}`,
			want:      []mark{{"no-such-property", 11, `plam`}},
		},
		{
			name:      "a declared property in an object with a default",
			parameter: `{{$.config.plan == null ? "x" : "y"}}`,
		},
		{
			name:      "an undeclared property in an object of a map",
			parameter: `{{$.data.key.valeu == null ? "x" : "y"}}`,
			want:      []mark{{"no-such-property", 13, `valeu`}},
		},
		{
			name:      "a declared property in an object of a map",
			parameter: `{{$.data.key.value == null ? "x" : "y"}}`,
		},
		{
			name:      "any key of a map",
			parameter: `{{$.tags.owner == null ? "x" : "y"}}`,
		},
		{
			name:      "any key of an object without properties",
			parameter: `{{$.free.owner == null ? "x" : "y"}}`,
		},
		{
			name:      "any key without a schema",
			parameter: `{{$.any.owner == null ? "x" : "y"}}`,
		},
		{
			name:      "a property with a dot in its name",
			parameter: `{{$.service.name}}`,
		},
		{
			name:      "below a property with a dot in its name",
			parameter: `{{$.service.name.x == null ? "x" : "y"}}`,
			want:      []mark{{"attribute-of-non-object", 17, `x`}},
		},
		{
			name:      "environment",
			parameter: `{{$.environment}}`,
		},
		{
			name:      "a common property that is undeclared",
			parameter: `{{$.connections.db.source == null ? "x" : "y"}}`,
		},
		{
			name:      "an undeclared property of a connection of the resource",
			parameter: `{{$.connections.db.sorce == null ? "x" : "y"}}`,
			want:      []mark{{"no-such-property", 19, `sorce`}},
		},
		{
			name:      "below recipe",
			parameter: `{{$.recipe.name}}`,
		},
		{
			name:      "below status",
			parameter: `{{$.status.x.y}}`,
		},
		{
			name:      "a property of a connected resource",
			parameter: `{{context.resource.connections.db.properties.sise}}`,
		},
		{
			name:      "a property of a connected resource tested for null",
			parameter: `{{context.resource.connections.db.properties.host == null ? "x" : "y"}}`,
		},
		{
			name:      "below a string",
			parameter: `{{$.name.first}}`,
			want:      []mark{{"attribute-of-non-object", 9, `first`}},
		},
		{
			name:      "below a number",
			parameter: `{{$.replicas.x}}`,
			want:      []mark{{"attribute-of-non-object", 13, `x`}},
		},
		{
			name:      "below a bool",
			parameter: `{{$.public.x == null ? 1 : 2}}`,
			want:      []mark{{"attribute-of-non-object", 11, `x`}},
		},
		{
			name:      "below an array",
			parameter: `{{$.zones.first}}`,
			want:      []mark{{"attribute-of-non-object", 10, `first`}},
		},
		{
			name:      "below a string of a map",
			parameter: `{{$.tags.owner.name}}`,
			want:      []mark{{"attribute-of-non-object", 15, `name`}},
		},
		{
			name:      "a read-only property",
			parameter: `{{$.host}}`,
			want:      []mark{{"never-set", 2, `$.host`}},
		},
		{
			name:      "a read-only property tested for null",
			parameter: `{{$.host == null ? "x" : $.host}}`,
			want:      []mark{{"never-set", 2, `$.host`}},
		},
		{
			name:      "below a read-only object",
			parameter: `{{$.endpoint.url}}`,
			want:      []mark{{"never-set", 2, `$.endpoint.url`}},
		},
		{
			name:      "a secret",
			parameter: `{{$.secrets.url}}`,
			want:      []mark{{"never-set", 2, `$.secrets.url`}},
		},
		{
			name:      "a secret that is not declared",
			parameter: `{{$.secrets.uri}}`,
			want:      []mark{{"no-such-property", 12, `uri`}},
		},
		{
			name:      "the secrets themselves",
			parameter: `{{$.secrets}}`,
			want:      []mark{{"never-set", 2, `$.secrets`}},
		},
		{
			name:      "a read-only property of a connected resource",
			parameter: `{{context.resource.connections.db.properties.host}}`,
		},
		{
			name:      "an optional property where a condition is a mistake",
			parameter: `{{$.sise == "S" ? $.tls : "x"}}`,
			want:      []mark{{"no-such-property", 4, `sise`}},
		},
		{
			name:      "an unknown path before an undeclared property",
			parameter: `{{context.resource.propertis.size == "S" ? $.sise : "x"}}`,
			want:      []mark{{"no-such-path", 19, `propertis`}, {"no-such-property", 45, `sise`}},
		},
		{
			name:      "an undeclared property on the right",
			parameter: `{{"S" == $.sise ? "a" : "b"}}`,
			want:      []mark{{"no-such-property", 11, `sise`}},
		},
		{
			name:      "an undeclared property in the condition of an operand",
			parameter: `{{($.sise == "S" ? 1 : 2) == 1 ? "a" : "b"}}`,
			want:      []mark{{"no-such-property", 5, `sise`}},
		},
		{
			name:      "an enum after a bool",
			parameter: `{{$.public && $.size == "S" ? 1 : 2}}`,
		},
		{
			name:      "no-such-property, far",
			parameter: `{{$.colour}}`,
			want:      []mark{{"no-such-property", 4, `colour`}},
		},
		{
			name:      "no-such-property in an object",
			parameter: `{{$.config.zon == null ? 1 : 2}}`,
			want:      []mark{{"no-such-property", 11, `zon`}},
		},
		{
			name:      "attribute-of-non-object, below an object",
			parameter: `{{$.config.limit.x == null ? 1 : 2}}`,
			want:      []mark{{"attribute-of-non-object", 17, `x`}},
		},
		{
			name:      "a secret of a connected resource",
			parameter: `{{context.resource.connections.db.properties.secrets.key}}`,
			want:      []mark{{"never-set", 2, `context.resource.connections.db.properties.secrets.key`}},
		},
		{
			name:      "the name of the secrets of a connected resource",
			parameter: `{{context.resource.connections.db.properties.secrets.name}}`,
		},
		{
			name:      "a connected resource among the properties",
			parameter: `{{$.connections.db.url == null ? 1 : 2}}`,
			want:      []mark{{"no-such-property", 19, `url`}},
		},
		{
			name:      "a path below a string with a default",
			parameter: `{{$.size.tier == "S" ? "small" : $.size.tier}}`,
			want:      []mark{{"attribute-of-non-object", 9, `tier`}},
		},
		{
			name:      "a mistake in one of two expressions",
			parameter: `{{$.sise}}-{{$.tls}}`,
			want:      []mark{{"no-such-property", 4, `sise`}, {"may-be-null", 13, `$.tls`}},
		},
	})
}

func TestPathOfAMissingProvider(t *testing.T) {
	environment := environmentWith("prod", "recipePacks: [pack.id], providers: { kubernetes: { namespace: 'a' } }")

	for expression, isAlwaysRead := range map[string]bool{
		`!context.aws.region`:                       true,
		`context.aws.region && $.label`:             true,
		`$.label == context.aws.region ? 1 : 2`:     true,
		`$.label && context.aws.region`:             false,
		`$.label == "aws" ? context.aws.region : 1`: false,
	} {
		want := ""
		if isAlwaysRead {
			want = "no-such-path context.aws.region"
		}

		checkFindings(t, want, "", packWith(bicepRecipe+"parameters: { a: '{{"+expression+"}}' }")+environment)
	}
}
