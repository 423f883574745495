// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

// Package analysis is the root of everything that reads files: the commands check and render, and
// the provider functions that take files. It has no code of its own, and resolving parameters needs
// none of it.
//
// The packages form a pipeline, in which each stage only reads the results of the earlier ones:
//
//	source -> yaml, bicep -> resourcetype, module -> workspace -> render -> lint
//
// The readers (source, yaml and bicep) turn files into values that know their positions. Packages
// resourcetype and module interpret some of those values as interfaces, both in terms of package
// schema. Package workspace links all declarations of a repository.
//
// Two packages then ask what a recipe yields: render for the resources that an application has, and
// matrix for all that a type allows. Package lint turns the answers into findings, and decides what
// fails which operation.
//
// No stage stops at a mistake or at a value that only a deployment knows. It defers the value with
// a reason, so that everything around it is still checked, and nothing is guessed.
package analysis
