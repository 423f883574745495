// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

// Package yaml parses YAML into values with positions.
//
// It uses the same library as Radius, so that both accept the same files and give scalars the same
// types. It adds what that library lacks for a linter of untrusted files: exact ranges, which it
// recomputes from the tokens; a budget for depth and aliases; and messages that name the likely
// cause of a syntax error.
package yaml
