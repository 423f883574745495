// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

// Package schema validates values against the types of resource properties and of Bicep parameters.
//
// A [Schema] is the one model for both: manifests, Bicep files and ARM templates are translated
// into it, so that each constraint is implemented once. Validation returns each [Violation] as data
// with a path, and leaves its position, severity and subject to the caller.
//
// Unlike a general validator, this one takes values that are known only in part: deferred values,
// strings with gaps, and objects that may have more keys. It reports only what is invalid however
// those turn out.
package schema
