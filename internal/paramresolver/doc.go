// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

// Package paramresolver resolves the expressions in the parameters of Radius recipes:
// {{context.resource.name}} becomes the name of the resource. It follows
// pkg/recipes/paramresolver in Radius 0.62, with two known differences: it does not round the numbers
// of the context and the parameters to 64-bit floats, and it cannot read a connection whose name
// contains a dot.
//
// A [Resolver] resolves parameters against a context. Its stages are also available separately:
// [Scan] finds and parses the expressions in a string, [Evaluate] computes the value of one, and
// [Read] looks up a path.
//
// # Scanning
//
// "{{" opens an expression if a context path follows, outside strings in double quotes or
// backticks, before the first "}}" or before the first "}}" outside double quotes. The expression
// ends at the latter or, if every "}}" is in quotes, at the first one. It is an error if there is
// no "}}" at all. A path starts with "context.", unless an ASCII letter or digit, "_", "." or "$"
// precedes it.
//
// Any other "{{" belongs to a template in another language, and is passed through up to its first
// "}}". Results and object keys are not scanned.
//
// # Grammar
//
//	ternary  := or ( "?" ternary ":" ternary )?
//	or       := and ( "||" and )*
//	and      := equality ( "&&" equality )*
//	equality := unary ( ( "==" | "!=" ) unary )*
//	unary    := "!" unary | primary
//	primary  := STRING | NUMBER | "true" | "false" | "null" | PATH | "(" ternary ")"
//
//	PATH     := "context" ( "." SEGMENT )+
//	STRING   := characters between double quotes, without escape sequences
//	NUMBER   := "-"? digits ( "." digits )?
//
// A SEGMENT consists of any characters except space, tab, CR, LF, dots, double quotes, backticks,
// brackets and !=&|?:<>+*%,. An integer ranges from -2^63 to 2^64-1, and a decimal is a 64-bit
// float. An expression has at most 4,096 bytes between its braces, and at most 64 levels of
// ternaries, "!" and parentheses.
//
// # Evaluation
//
// Evaluation is lazy. In a condition, null, false, "", 0 and empty collections are false, and all
// other values are true.
//
// Two numbers compare numerically, and null equals only null. Collections can be compared only with
// null. All other values compare by their string form (see [value.Format]).
//
// An unset property is null, even below another unset one, and so is every field of a connection
// that the resource does not have. A property whose name is the whole path, including its dots,
// takes precedence over nested keys. Without an application, its name and ID are empty strings. Any
// other path that the context lacks is an error. So is a fixed field, such as context.aws.account,
// that is not a string; Radius cannot have such a context.
//
// # Results
//
// A string that is a single expression, apart from surrounding whitespace, is replaced by the typed
// result. A string result keeps that whitespace, unless the expression is just the path of a
// property. Inside a longer string, a result is converted to a string. A null result is an error.
//
// # Diagnostics
//
// Every diagnostic has an excerpt, which shows the expression and marks the offending part. No
// diagnostic contains a value from the context. If the parameter itself may contain a secret,
// [Redact] hides its text.
package paramresolver
