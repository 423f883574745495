// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

// Package render computes what Radius would deploy for the applications in a workspace.
//
// A deployment models one run of rad deploy: one entrypoint, sent to one target environment. It
// evaluates the entrypoint's resources, validates each against its type, finds its recipe, builds
// its recipe context, and resolves the recipe's parameters. The outcome is a module call. Whatever
// only a real deployment knows stays deferred, with a reason.
//
// [Application] runs the one deployment that the user asks for, and [Check] runs all that the files
// allow. Both run the same code, so they find the same problems. Neither decides what a problem
// means for the user: like package workspace, they record it with its owner, and package lint
// decides.
package render
