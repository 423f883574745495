// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package paramresolver_test

import (
	"testing"
)

const (
	defaultHint = "For a default, write x == null ? DEFAULT : x with your value in place of DEFAULT."
	orHint      = `For "or" between conditions, write ||. ` + defaultHint
)

func TestInvalidOperators(t *testing.T) {
	runErrorTests(t, []errorTest{
		{`{{context.resource.properties.size ⟦=⟧ "S"}}`, "To compare, write ==."},
		{`{{context.resource.properties.size ⟦===⟧ "S"}}`, `There is no "===" operator. Write ==.`},
		{`{{context.resource.properties.size ⟦!==⟧ "S"}}`, `There is no "!==" operator. Write !=.`},
		{
			`{{context.resource.properties.size ⟦=~⟧ "S"}}`,
			`There is no "=~" operator, and no pattern matching. == compares whole strings, including case.`,
		},
		{"{{context.resource.properties.size ⟦is not⟧ null}}", "To compare, write !=."},
		{`{{context.resource.properties.size ⟦<>⟧ "S"}}`, `There is no "<>" operator. Write !=.`},
		{
			"{{context.resource.properties.port ⟦>=⟧ 1024}}",
			`There is no ">=" operator. Values can only be compared with == and !=.`,
		},
		{`{{context.resource.properties.size == "S" ⟦&⟧ context.resource.properties.ha}}`, `For "and", write &&.`},
		{`{{context.resource.properties.size == "S" ⟦and⟧ context.resource.properties.ha}}`, `For "and", write &&.`},
		{`{{context.resource.properties.name ⟦| default⟧ "x"}}`, "There are no pipes or filters. " + defaultHint},
		{`{{⟦default "⟧x" context.resource.name}}`, "Expressions cannot call functions. " + defaultHint},
		{
			`{{context.resource.properties.size ⟦??⟧ "S"}}`,
			`There is no "??" operator. ` + defaultHint,
		},
		{
			`{{context.resource.properties.size ⟦?:⟧ "S"}}`,
			`There is no "?:" operator. ` + defaultHint,
		},
		{
			"{{context.resource.properties.config⟦.⟧?tier}}",
			"Use a plain dot: any property of an unset object is null.",
		},
		{
			"{{context.resource.properties.config⟦?.⟧tier}}",
			"Use a plain dot: any property of an unset object is null.",
		},
		{
			"{{context.resource.properties.port ⟦+ 1⟧}}",
			"Expressions do not support arithmetic. " +
				`List the result for each case, as in size == "S" ? "small" : "large".`,
		},
		{
			"{{context.resource.properties.port ⟦-⟧ 1}}",
			"Expressions do not support arithmetic. " +
				`List the result for each case, as in size == "S" ? "small" : "large".`,
		},
		{
			"{{context.resource.properties.zones⟦[⟧0]}}",
			"There is no indexing. Write the key of an object after a dot, " +
				"as in config.tier. A nested key that contains a dot cannot be read, nor can the items of a list.",
		},
		{
			`{{context.resource.properties.size == "S" ⟦"small"⟧}}`,
			"An operator is missing before this value: ==, !=, &&, ||, or ? and :.",
		},
		{
			`{{"small" ⟦if⟧ context.resource.properties.size == "S"}}`,
			"To choose a value, write condition ? value : other value.",
		},
		{`{{context.resource.properties.size == "S" ⟦or⟧ context.resource.properties.ha}}`, orHint},
		{`{{context.resource.properties.size ⟦is⟧ "S"}}`, "To compare, write ==."},
		{`{{context.resource.properties.size ⟦not⟧ "S"}}`, "To compare, write !=."},
		{
			"{{context.resource.properties.host ⟦+⟧ context.resource.properties.name}}",
			"Expressions cannot join strings. Put the expressions in one string: a-{{...}}-{{...}}.",
		},
		{
			"{{context.resource.properties.size ⟦-⟧}}",
			"Expressions do not support the trim markers of Helm or Go templates. Remove the dashes.",
		},
		{`{{context.resource.properties.ha ? "a" : "b"⟦;⟧}}`, "Remove this semicolon."},
		{
			"{{(context.resource.properties.ha⟦,⟧ 1)}}",
			"Expressions cannot call functions. Call the function in the module instead.",
		},
		{`{{context.resource.properties.size⟦]⟧ == "S"}}`, "Remove this bracket."},
		{"{{context.resource.properties.config ⟦.⟧tier}}", "A path cannot contain a space."},
		{
			"{{context.resource.properties.size == \"S\"⟦\u00a0⟧? 1 : 2}}",
			"There is an invisible character here, often from a web page. Delete it.",
		},
		{
			"{{⟦- ⟧context.resource.name -}}",
			"Expressions do not support the trim markers of Helm or Go templates. Remove the dashes.",
		},
		{
			`{{context.resource.properties.size ⟦in⟧ ["S", "M"] ? 1 : 2}}`,
			`To compare with several values, write x == "a" || x == "b".`,
		},
	})
}

func TestInvalidOperands(t *testing.T) {
	runErrorTests(t, []errorTest{
		{"{{context.resource.properties.size == ⟦'S'⟧}}", `Strings must use double quotes: "S".`},
		{"{{context.resource.properties.size == ⟦`S`⟧}}", `Strings must use double quotes: "S".`},
		{"{{context.resource.properties.size == ⟦“⟧S”}}", `Strings must use straight double quotes: "text".`},
		{
			`{{context.resource.properties.size == ⟦\"⟧S\"}}`,
			"Remove this backslash: double quotes need no escaping, and a string cannot contain one. " +
				"If a JSON encoder added the backslash, resolve the expression before you encode it.",
		},
		{
			"{{context.resource.properties.size == ⟦S⟧}}",
			`Unknown name "S". For a property, write context.resource.properties.S. ` +
				`If it is literal text, add double quotes: "S".`,
		},
		{
			`{{context.resource.properties.size == ⟦"⟧S ? 1 : 2}}`,
			`This string is never closed. End it with a double quote (").`,
		},
		{
			`{{context.resource.properties.size == ⟦"S ? "small⟧" : "large"}}`,
			"A double quote is missing, or there is one too many. " +
				"Strings must start and end with a double quote, and cannot contain one.",
		},
		{"{{context.resource.properties.ha == ⟦True⟧}}", "Write this word in lower case."},
		{"{{context.resource.properties.size == ⟦nil⟧}}", "Write null."},
		{
			"{{⟦lower(⟧context.resource.properties.size)}}",
			"Expressions cannot call functions. Call the function in the module instead.",
		},
		{"{{context.resource.properties.size == ⟦10Gi⟧}}", `"10Gi" is not a number. Put a string in double quotes.`},
		{
			"{{context.resource.properties.size == ⟦99999999999999999999⟧}}",
			"This number is too large. Write it as a string, in double quotes.",
		},
		{"{{⟦not ⟧context.resource.properties.ha}}", `For "not", write ! before the value.`},
		{
			"{{⟦if ⟧context.resource.properties.ha then 1 else 2}}",
			"To choose a value, write condition ? value : other value.",
		},
		{"{{context.resource.properties.size ⟦==⟧}}", `A value is missing after "==".`},
		{"{{⟦=⟧= context.resource.properties.size}}", "There is a value missing before this operator."},
		{
			`{{context.resource.properties.size == "S" ⟦?⟧ "small"}}`,
			`This "?" needs a ":". Write condition ? value : other value.`,
		},
		{`{{context.resource.properties.size == "S" ? ⟦:⟧ "large"}}`, `A value is missing before ":".`},
		{
			`{{context.resource.properties.size == "S" ⟦:⟧ "small"}}`,
			`This ":" needs a "?" before it. Write condition ? value : other value.`,
		},
		{`{{⟦(⟧context.resource.properties.size == "S"}}`, `This "(" is never closed.`},
		{`{{context.resource.properties.size == "S"⟦)⟧}}`, `This ")" has no matching "(". ` +
			"Remove the extra parenthesis."},
		{
			"{{context.resource.properties.size ⟦//⟧ the size}}",
			"Expressions cannot contain comments. Remove this one.",
		},
		{
			"{{ ⟦{{⟧context.resource.properties.size}} }}",
			"An expression cannot contain another one, not even from a variable. " +
				`Remove the inner braces, or close the first expression with "}}".`,
		},
		{
			"{{⟦{⟧context.resource.properties.size}}}",
			"An expression has two braces on each side, and this is a third. " +
				"For a literal brace, put a space between it and the other two.",
		},
		{
			"{{context.resource.properties.size == ⟦resource.name⟧}}",
			`A path begins with "context.". Did you mean "context.resource.name"?`,
		},
		{
			`{{⟦include⟧ "x" context.resource.properties.size}}`,
			"A Helm or Go template cannot contain a context path. Put the path in braces of its own.",
		},
		{
			"{{ ⟦.V⟧alues.x == context.resource.properties.size }}",
			"A Helm or Go template cannot contain a context path. Put the path in braces of its own.",
		},
		{"⟦{{⟧context.resource.properties.size", `This expression is never closed. End it with "}}".`},
		{
			"{{⟦\u200b⟧context.resource.properties.size}}",
			"There is an invisible character here, often from a web page. Delete it.",
		},
		{"{{context.resource.properties.size == ⟦$⟧size}}", `A path begins with "context.", without a dollar sign.`},
		{
			"{{context.resource.properties.version == ⟦.⟧5}}",
			`A path begins with "context.", and a number with a digit.`,
		},
		{
			"{{⟦-⟧context.resource.properties.port}}",
			"Expressions do not support arithmetic. " +
				`List the result for each case, as in size == "S" ? "small" : "large".`,
		},
		{`{{context.resource.properties.size == ⟦[⟧"S", "M"]}}`, "Expressions have no lists."},
	})
}

func TestMissingDelimiters(t *testing.T) {
	runErrorTests(t, []errorTest{
		{`{{context.resource.properties.size == ⟦S"⟧ ? 1 : 2}}`, "A double quote is missing before this string."},
		{
			`{"sku": "{{context.resource.properties.size == ⟦"⟧S ? 1 : 2}}", "password": "p"}`,
			`This string is never closed. End it with a double quote (").`,
		},
		{
			`{"size": "⟦{{context.resource.properties.size⟧", "password": "p", "name": ` +
				`"{{context.resource.properties.name}}"}`,
			`A double quote or "}}" is missing here, or the next characters are not valid in an expression.`,
		},
		{
			`{"size": "⟦{{⟧context.resource.properties.size", "password": "p"}`,
			`This expression is never closed. End it with "}}".`,
		},
		{
			`{"db": {"url": "postgres://⟦{{context.resource.properties.user⟧}:secret@db"}}`,
			`A double quote or "}}" is missing here, or the next characters are not valid in an expression.`,
		},
		{
			`{"db": {"url": "Server=⟦{{context.resource.properties.user⟧;Password=secret"}}`,
			`A double quote or "}}" is missing here, or the next characters are not valid in an expression.`,
		},
		{
			`{"db": {"url": "postgres://⟦{{context.resource.properties.user⟧:secret@db"}}`,
			`A double quote or "}}" is missing here, or the next characters are not valid in an expression.`,
		},
		{
			`{{context.resource.properties.size == "S" ? "small" : ⟦large"⟧}}`,
			"A double quote is missing before this string.",
		},
		{
			`{{context.resource.properties.size == "S"⟦,⟧ "small", "large"}}`,
			"Expressions cannot call functions. Call the function in the module instead.",
		},
		{
			`{{⟦concat(⟧"a", context.resource.properties.size)}}`,
			"Expressions cannot call functions. Call the function in the module instead.",
		},
		{
			`{{context.resource.properties.size ⟦|⟧ replace: "a", "b"}}`,
			"There are no pipes or filters. " + orHint,
		},
		{
			`{{context.resource.properties.size == "S" ? ⟦"small : "large⟧"}}`,
			"A double quote is missing, or there is one too many. " +
				"Strings must start and end with a double quote, and cannot contain one.",
		},
		{
			`{{context.resource.properties.size == "S" ? "small" : ⟦"⟧large}}`,
			`This string is never closed. End it with a double quote (").`,
		},
		{
			`{{context.resource.properties.size == "{{x}}" ? ⟦lower(⟧context.resource.properties.name) : "}}"}}`,
			"Expressions cannot call functions. Call the function in the module instead.",
		},
	})
}
