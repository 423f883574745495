// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

// Package matrix computes the values that an expression can take, given only the schema of a
// resource type.
//
// Conditions are not analyzed but tried. Each path that they read is a [Variable], with one sample
// for each class of values that they can tell apart: the members of an enum, the literals that it
// is compared with, any other value, and none. An [Assignment] picks one sample per variable, and a
// [Space] lists the assignments that a resource can have. The real evaluator runs on each, so the
// answers cannot differ from those of the resolver.
//
// The rules of package lint ask questions about a space, and [Table] prints it. A [Template]
// extends the scanner to strings of which Bicep knows only a part.
package matrix
