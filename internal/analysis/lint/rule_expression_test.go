// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package lint_test

import (
	"testing"
)

func TestExpressionRules(t *testing.T) {
	testParameters(t, []parameterTest{
		{
			name:      "a syntax error",
			parameter: `{{$.size = "S"}}`,
			want:      []mark{{"malformed", 9, `=`}},
		},
		{
			name:      "no syntax error",
			parameter: `{{$.database}}`,
		},
		{
			name:      "a syntax error in one of two",
			parameter: `{{$.database}}-{{$.size ==}}`,
			want:      []mark{{"malformed", 24, `==`}},
		},
		{
			name:      "a literal as an operand of or",
			parameter: `{{$.size == "S" || "M" ? "a" : "b"}}`,
			want:      []mark{{"constant-condition", 19, `"M"`}},
		},
		{
			name:      "compared both times",
			parameter: `{{$.size == "S" || $.size == "M" ? "a" : "b"}}`,
		},
		{
			name:      "a literal as a condition",
			parameter: `{{"x" ? $.database : "b"}}`,
			want:      []mark{{"constant-condition", 2, `"x"`}},
		},
		{
			name:      "a negation compared",
			parameter: `{{!$.size == "S" ? "a" : "b"}}`,
			want:      []mark{{"constant-condition", 2, `!$.size == "S"`}},
		},
		{
			name:      "a negation compared with a bool",
			parameter: `{{!$.public == true ? "a" : "b"}}`,
		},
		{
			name:      "a space at the edge of a literal",
			parameter: `{{$.name == "x " ? "a" : "b"}}`,
			want:      []mark{{"suspicious-literal", 12, `"x "`}},
		},
		{
			name:      "a space inside a literal",
			parameter: `{{$.name == "x y" ? "a" : "b"}}`,
		},
		{
			name:      "a number whose string form differs",
			parameter: `{{$.name == 8.0 ? "a" : "b"}}`,
			want:      []mark{{"suspicious-literal", 12, `8.0`}},
		},
		{
			name:      "a number with its string form",
			parameter: `{{$.name == 8 ? "a" : "b"}}`,
		},
		{
			name:      "a line break after the expression",
			parameter: "{{context.resource.name}}\n",
			want:      []mark{{"surrounding-whitespace", 23, `}}`}},
		},
		{
			name:      "a line break after a bare property",
			parameter: "{{$.name}}\n",
		},
		{
			name:      "a line break in a string",
			parameter: "a-{{context.resource.name}}\n",
			want:      []mark{{"surrounding-whitespace", 25, `}}`}},
		},
		{
			name:      "an expression in a literal",
			parameter: `{{$.public ? "x-{{context.resource.name}}" : "y"}}`,
			want:      []mark{{"expression-in-literal", 16, `{{context.resource.name}}`}},
		},
		{
			name:      "a template in a literal",
			parameter: `{{$.public ? "x-{{ .Values.x }}" : "y"}}`,
		},
		{
			name:      "a lookalike",
			parameter: `{{contxt.resource.name}}`,
			want:      []mark{{"expression-lookalike", 0, `{{contxt.resource.name}}`}},
		},
		{
			name:      "a template in another language",
			parameter: `{{ .Values.x }}`,
		},
		{
			name:      "an object and a property with its name and a dot",
			parameter: `{{$.service == null && $.service.name == "x" ? 1 : 2}}`,
		},
		{
			name:      "constant-condition",
			parameter: `{{$.size == "S" || "M" ? 1 : 2}}`,
			want:      []mark{{"constant-condition", 19, `"M"`}},
		},
		{
			name:      "suspicious-literal",
			parameter: `{{$.name == "x " ? 1 : 2}}`,
			want:      []mark{{"suspicious-literal", 12, `"x "`}},
		},
	})
}
