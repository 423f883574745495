// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package syntax

import (
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
)

// A token is a lexical element of a Bicep file.
type token struct {
	kind tokenKind

	// start and end are byte offsets in the file.
	start, end int

	// text is the source code of the token.
	text string

	// startsLine reports whether a line break precedes the token. Bicep uses line breaks as
	// separators.
	startsLine bool

	// chunks is the decoded text of a string token, and raw reports whether the string supports
	// neither escapes nor interpolation.
	chunks []Chunk
	raw    bool

	// opener is the offset of the "${" that ends a string head or middle.
	opener int

	// err describes an illegal token.
	err *diag.Diagnostic
}

type tokenKind int

const (
	tokenEOF          tokenKind = iota
	tokenIllegal                // an unterminated string or comment, or an invalid escape
	tokenName                   // an identifier or a keyword; Bicep reserves almost no words
	tokenInteger                // 42
	tokenSymbol                 // punctuation, or any character that starts no other token
	tokenString                 // 'text'
	tokenStringHead             // 'text${
	tokenStringMiddle           // }text${
	tokenStringTail             // }text'
)

// longSymbols lists the symbols of more than one character.
var longSymbols = []string{"...", "==", "!=", "=~", "!~", "<=", ">=", "&&", "||", "??", "=>", "::"}

// startsString reports whether t is the first token of a string literal.
func (t *token) startsString() bool { return t.kind == tokenString || t.kind == tokenStringHead }

// is reports whether t is the given symbol or keyword.
func (t *token) is(text string) bool {
	return t.text == text && (t.kind == tokenSymbol || t.kind == tokenName)
}
