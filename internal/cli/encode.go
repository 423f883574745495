// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package cli

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"regexp"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf16"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// Everything that a command prints from a file or its name passes through this file, so that it
// cannot act as a terminal escape or as a command to a CI system. The script of the command
// "modules" relies on [plainSource] instead.

// logCommand matches the start of ##[error], ##vso[...] and the like, which CI systems recognize
// anywhere in a line.
var logCommand = regexp.MustCompile(`##(\w*\[)`)

// sanitize returns s as one line that is safe to print.
func sanitize(s string) string {
	s = diag.Printable(strings.ReplaceAll(s, "\r", " ")) // Printable would drop a carriage return

	// GitHub recognizes ::command at the start of a line, even after spaces.
	if strings.HasPrefix(strings.TrimSpace(s), "::") {
		s = strings.Replace(s, ":", "\ufffd", 1)
	}

	return logCommand.ReplaceAllString(s, "#\ufffd$1")
}

// escapeLogCommands defuses log commands in the quoted strings of JSON or YAML, without changing
// their values.
func escapeLogCommands(encoded string) string {
	return logCommand.ReplaceAllString(encoded, `#\u0023$1`)
}

// writeJSON writes a known value as indented JSON with sorted keys.
func writeJSON(w io.Writer, v value.Value) error {
	var encoded bytes.Buffer

	encoder := json.NewEncoder(&encoded)
	encoder.SetEscapeHTML(false)
	encoder.SetIndent("", "  ")

	if err := encoder.Encode(value.Native(v, jsonNumber)); err != nil {
		return err
	}

	// The encoder escapes the control characters of ASCII, but not those of Unicode.
	var escaped strings.Builder

	for _, r := range encoded.String() {
		if r == '\n' || unicode.IsPrint(r) {
			escaped.WriteRune(r)
			continue
		}

		for _, unit := range utf16.AppendRune(nil, r) {
			fmt.Fprintf(&escaped, `\u%04x`, unit)
		}
	}

	_, err := io.WriteString(w, escapeLogCommands(escaped.String()))

	return err
}

// jsonNumber converts a number for encoding/json. An integer keeps all of its digits.
func jsonNumber(n value.Number) any { return json.Number(value.Display(n)) }

// yamlLines formats a known value as YAML with sorted keys. It does not use the YAML library, which
// writes the lines of a string as they are.
func yamlLines(v value.Value) []string {
	if !isBlock(v) {
		return []string{yamlScalar(v)}
	}

	var lines []string

	switch v := v.(type) {
	case value.Object:
		for _, key := range v.Keys() {
			if element := v.Get(key); isBlock(element) {
				lines = append(lines, yamlString(key)+":")
				lines = append(lines, indent("  ", yamlLines(element))...)
			} else {
				lines = append(lines, yamlString(key)+": "+yamlScalar(element))
			}
		}

	case value.Array:
		for i := range v.Len() {
			lines = append(lines, indent("- ", yamlLines(v.Index(i)))...)
		}
	}

	return lines
}

// isBlock reports whether a value takes lines of its own.
func isBlock(v value.Value) bool {
	collection, ok := v.(value.Collection)
	return ok && collection.Len() > 0
}

// indent puts prefix before the first line and two spaces before the others, and returns lines.
func indent(prefix string, lines []string) []string {
	for i, line := range lines {
		lines[i] = prefix + line
		prefix = "  "
	}

	return lines
}

// yamlScalar formats a scalar or an empty collection.
func yamlScalar(v value.Value) string {
	switch v := v.(type) {
	case value.String:
		return yamlString(string(v))
	case value.Bool, value.Number:
		return value.Display(v)
	case value.Object:
		return "{}"
	case value.Array:
		return "[]"
	default:
		return "null"
	}
}

var (
	// plainString matches strings that need no quotes, unless they are keywords of YAML 1.1.
	plainString = regexp.MustCompile(`^[A-Za-z](?:[: ]?[\w./@-])*$`)
	yamlKeyword = regexp.MustCompile(`^(?i:true|false|null|yes|no|on|off|y|n)$`)
)

func yamlString(s string) string {
	if plainString.MatchString(s) && !yamlKeyword.MatchString(s) {
		return s
	}

	// Single quotes spare sentences and expressions their backslashes.
	if strings.Contains(s, `"`) && !strings.Contains(s, "'") && sanitize(s) == s {
		return "'" + s + "'"
	}

	return escapeLogCommands(strconv.Quote(s)) // YAML has all of Go's escape sequences
}
