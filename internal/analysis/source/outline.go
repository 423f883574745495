// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package source

import (
	"iter"
	"strings"
	"text/scanner"
)

// KeyPaths yields each key of a JSON document, after the keys of the objects around it. The slice
// is valid until the next one is yielded.
//
// KeyPaths serves to recognize a document even if it is invalid, so it tolerates comments, unquoted
// keys and misplaced commas.
func KeyPaths(document string) iter.Seq[[]string] {
	return func(yield func([]string) bool) {
		tokens := new(scanner.Scanner).Init(strings.NewReader(document))
		tokens.Mode = scanner.ScanIdents | scanner.ScanStrings | scanner.ScanChars |
			scanner.ScanComments | scanner.SkipComments
		tokens.Error = func(*scanner.Scanner, string) {}

		var (
			keys     []string
			previous string
		)

		for token := tokens.Scan(); token != scanner.EOF; token = tokens.Scan() {
			switch {
			case token == '{':
				keys = append(keys, "")
			case token == '}' && len(keys) > 0:
				keys = keys[:len(keys)-1]
			case token == ':' && len(keys) > 0:
				keys[len(keys)-1] = strings.Trim(previous, `"'`)
				if !yield(keys) {
					return
				}
			}

			previous = document[tokens.Offset:tokens.Pos().Offset]
		}
	}
}
