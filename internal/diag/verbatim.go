// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package diag

import (
	"fmt"
	"slices"
)

// Mask is shown in place of text that may be a secret.
const Mask = "***"

// Verbatim is an argument of a message that repeats the text of a parameter, and so may be a secret.
// In the diagnostics of the resolver, all such text must have this type, except for context paths
// and operators.
type Verbatim string

// redactf formats a message with [Mask] in place of each [Verbatim] argument. It returns "" if there
// is no such argument.
func redactf(format string, args []any) string {
	var masked []any

	for i, arg := range args {
		if _, ok := arg.(Verbatim); !ok {
			continue
		}

		if masked == nil {
			masked = slices.Clone(args)
		}

		masked[i] = Mask
	}

	if masked == nil {
		return ""
	}

	return fmt.Sprintf(format, masked...)
}
