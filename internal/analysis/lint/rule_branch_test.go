// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package lint_test

import (
	"testing"
)

func TestBranchRules(t *testing.T) {
	testParameters(t, []parameterTest{
		{
			name:      "a field tested for null",
			parameter: `{{context.resource.name == null ? "x" : "y"}}`,
			want:      []mark{{"unreachable-branch", 34, `"x"`}},
		},
		{
			name: "the other values of an enum are passed on",
			parameter: `{{$.letter == null ? "none" : ` +
				`$.letter == "a" || $.letter == "b" || $.letter == "c" || $.letter == "d" ? "first" : ` +
				`$.letter == "e" || $.letter == "f" || $.letter == "g" ? "second" : ` +
				`$.letter == "h" || $.letter == "i" || $.letter == "j" ? "third" : $.letter}}`,
		},
		{
			name:      "a sibling tested before a nested default",
			parameter: `{{$.config.zone || $.config.plan == "low" ? 1 : 2}}`,
		},
		{
			name:      "the same value twice",
			parameter: `{{$.size == "S" ? "a" : $.size == "S" ? "b" : $.size == "M" ? "c" : "d"}}`,
			want:      []mark{{"unreachable-branch", 40, `"b"`}},
		},
		{
			name:      "a branch after all values",
			parameter: `{{$.size == "S" ? "a" : $.size == "M" ? "b" : $.size == "L" ? "c" : "d"}}`,
			want:      []mark{{"unreachable-branch", 68, `"d"`}},
		},
		{
			name:      "a branch after all values of an optional property",
			parameter: `{{$.tier == "free" ? "a" : $.tier == "pro" ? "b" : "c"}}`,
		},
		{
			name:      "a branch after true and false",
			parameter: `{{$.public ? "a" : !$.public ? "b" : "c"}}`,
			want:      []mark{{"unreachable-branch", 37, `"c"`}},
		},
		{
			name:      "a branch after true and false of an optional property",
			parameter: `{{$.ha == true ? "a" : $.ha == false ? "b" : "c"}}`,
		},
		{
			name:      "a property with two values at once",
			parameter: `{{$.size == "S" && $.size == "M" ? "a" : "b"}}`,
			want:      []mark{{"unreachable-branch", 35, `"a"`}},
		},
		{
			name:      "two conditions that exclude each other",
			parameter: `{{$.public && !$.public ? "a" : "b"}}`,
			want:      []mark{{"unreachable-branch", 26, `"a"`}},
		},
		{
			name:      "the same string twice",
			parameter: `{{$.database == "x" ? "a" : $.database == "x" ? "b" : "c"}}`,
			want:      []mark{{"unreachable-branch", 48, `"b"`}},
		},
		{
			name:      "a string that is empty and true",
			parameter: `{{$.name == "" && $.name ? "a" : "b"}}`,
			want:      []mark{{"unreachable-branch", 27, `"a"`}},
		},
		{
			name:      "a number that is zero and true",
			parameter: `{{$.replicas == 0 && $.replicas ? "a" : "b"}}`,
			want:      []mark{{"unreachable-branch", 34, `"a"`}},
		},
		{
			name:      "an array that is null and true",
			parameter: `{{$.zones == null && $.zones ? "a" : "b"}}`,
			want:      []mark{{"unreachable-branch", 31, `"a"`}},
		},
		{
			name:      "a property of an absent object",
			parameter: `{{$.config == null && $.config.limit == 5 ? "a" : "b"}}`,
			want:      []mark{{"unreachable-branch", 44, `"a"`}},
		},
		{
			name:      "an inner result that nothing selects",
			parameter: `{{$.public ? $.public ? "a" : "b" : "c"}}`,
			want:      []mark{{"unreachable-branch", 30, `"b"`}},
		},
		{
			name: "an inner result in a branch that nothing selects",
			parameter: `{{$.size == "S" ? "a" : $.size == "S" ? $.public ? "b" : "b2" : $.size == "M" ? "c" : ` +
				`"d"}}`,
			want: []mark{{"unreachable-branch", 40, `$.public ? "b" : "b2"`}},
		},
		{
			name:      "a property compared with another",
			parameter: `{{$.name == $.database ? "a" : $.name == $.database ? "b" : "c"}}`,
		},
		{
			name:      "an enum compared with another",
			parameter: `{{$.size == $.tier ? "a" : "b"}}`,
			want:      []mark{{"unreachable-branch", 21, `"a"`}},
		},
		{
			name:      "a condition that is unknown",
			parameter: `{{context.environment.name == "a" ? 1 : context.environment.name == "a" ? 2 : 3}}`,
			want:      []mark{{"unreachable-branch", 74, `2`}},
		},
		{
			name:      "two values in the last branch",
			parameter: `{{$.size == "S" ? "a" : "b"}}`,
		},
		{
			name:      "two values in the last branch, which names neither",
			parameter: `{{$.size == "M" ? "a" : "b"}}`,
		},
		{
			name:      "one value in the last branch",
			parameter: `{{$.size == "S" ? "a" : $.size == "M" ? "b" : "c"}}`,
		},
		{
			name:      "two values in the first result",
			parameter: `{{$.size != "S" ? "a" : "b"}}`,
		},
		{
			name:      "two values named together",
			parameter: `{{$.size == "S" ? "a" : $.size == "M" || $.size == "L" ? "b" : "c"}}`,
			want:      []mark{{"unreachable-branch", 63, `"c"`}},
		},
		{
			name:      "two values excluded together",
			parameter: `{{$.size != "M" && $.size != "L" ? "a" : "b"}}`,
		},
		{
			name:      "two values in the last branch, which reads the property",
			parameter: `{{$.size == "S" ? "a" : $.size}}`,
		},
		{
			name:      "two values in the last branch, the default among them, which reads the property",
			parameter: `{{$.size == "M" ? "a" : $.size}}`,
		},
		{
			name:      "one of two values in the last branch",
			parameter: `{{$.edition == "full" ? "a" : "b"}}`,
		},
		{
			name:      "two values in the last branch of an optional property",
			parameter: `{{$.config.plan == "low" ? "a" : "b"}}`,
			want:      []mark{{"hidden-default", 2, `$.config.plan`}},
		},
		{
			name:      "a bool",
			parameter: `{{$.public == true ? "a" : "b"}}`,
		},
		{
			name:      "the application",
			parameter: `{{context.application.name}}`,
		},
		{
			name:      "the application in a string",
			parameter: `a-{{context.application.id}}`,
		},
		{
			name:      "the application in a condition",
			parameter: `{{context.application.name == "shop" ? "a" : "b"}}`,
		},
		{
			name:      "the application after a test for null",
			parameter: `{{$.application == null ? "none" : context.application.name}}`,
		},
		{
			name:      "the application after a test as a condition",
			parameter: `{{$.application ? context.application.name : "none"}}`,
		},
		{
			name:      "the application after another test",
			parameter: `{{$.tls == null ? "none" : context.application.name}}`,
		},
		{
			name:      "the application in a condition after a test",
			parameter: `{{$.application != null && context.application.name == "shop" ? "a" : "b"}}`,
		},
		{
			name:      "the environment",
			parameter: `{{context.environment.name}}`,
		},
		{
			name:      "an enum of several kinds",
			parameter: `{{$.mixed == "x" ? 1 : $.mixed == 1 ? 2 : $.mixed == true ? 3 : 4}}`,
			want:      []mark{{"unreachable-branch", 64, `4`}},
		},
		{
			name: "the application after a test in a branch of something unknown",
			parameter: `{{context.environment.name == "x" ? $.application == null ? "a" : ` +
				`context.application.name : "b"}}`,
		},
		{
			name:      "unreachable-branch",
			parameter: `{{$.public ? 1 : !$.public ? 2 : 3}}`,
			want:      []mark{{"unreachable-branch", 33, `3`}},
		},
		{
			name:      "two versions, one of which begins the last result",
			parameter: `{{$.release == "5.7" ? "5.7" : "8.0.21"}}`,
			want:      []mark{{"enum-fallthrough", 31, `"8.0.21"`}},
		},
		{
			name:      "two versions, neither of which is in the last result",
			parameter: `{{$.release == "5.7" ? "old" : "new"}}`,
		},
		{
			name:      "two versions, one of which is in a longer one",
			parameter: `{{$.release == "5.7" ? "5.7" : "18.0.1"}}`,
		},
		{
			name:      "one value of a size that is named",
			parameter: `{{$.size == "L" ? "Premium" : "Standard"}}`,
		},
		{
			name: "all but two values of a long enum",
			parameter: `{{$.letter == "a" || $.letter == "b" || $.letter == "c" || $.letter == "d" || ` +
				`$.letter == "e" ? 1 : $.letter == "f" || $.letter == "g" || $.letter == "h" || ` +
				`$.letter == "i" || $.letter == "j" ? 2 : 3}}`,
			want: []mark{{"enum-fallthrough", 198, `3`}},
		},
		{
			name: "all but three values of a long enum",
			parameter: `{{$.letter == "a" || $.letter == "b" || $.letter == "c" || $.letter == "d" || ` +
				`$.letter == "e" ? 1 : $.letter == "f" || $.letter == "g" || $.letter == "h" || ` +
				`$.letter == "i" ? 2 : 3}}`,
		},
		{
			name:      "a hidden default",
			parameter: `{{$.config.plan != "low" ? "a" : "b"}}`,
			want:      []mark{{"hidden-default", 2, `$.config.plan`}},
		},
		{
			name:      "a hidden default as the result",
			parameter: `{{$.config.plan == "low"}}`,
			want:      []mark{{"hidden-default", 2, `$.config.plan`}},
		},
		{
			name:      "a default that leads to the same result",
			parameter: `{{$.config.plan == "high" ? "a" : "b"}}`,
		},
		{
			name:      "a hidden default where the object is tested",
			parameter: `{{$.config == null || $.config.plan == "low" ? "a" : "b"}}`,
		},
		{
			name:      "a hidden default where the object is a condition",
			parameter: `{{$.config && $.config.plan == "low" ? "a" : "b"}}`,
		},
		{
			name:      "a hidden default where the property is tested",
			parameter: `{{$.config.plan == null ? "x" : $.config.plan == "low" ? "a" : "b"}}`,
		},
		{
			name:      "a default in an object with a default",
			parameter: `{{$.backup.enabled ? "a" : "b"}}`,
		},
		{
			name:      "a plan that is forgotten",
			parameter: `{{$.plan == "basic" ? "basic" : "standard"}}`,
			want:      []mark{{"enum-fallthrough", 32, `"standard"`}},
		},
		{
			name:      "a plan with the word of the module for most",
			parameter: `{{$.plan == "premium" ? "Premium" : "Standard"}}`,
		},
	})
}
