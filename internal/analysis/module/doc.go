// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

// Package module reads the interfaces of the Bicep and Terraform modules that recipes deploy.
//
// A [Module] has inputs and outputs, and hides which language declares them. An [Input] validates a
// value as its engine would. For Bicep, that is a schema. For Terraform, which converts values and
// runs validation blocks, it is Terraform's own libraries, with deferred values passed as unknown
// ones.
//
// The resources of a module are never evaluated, and a condition that cannot be decided accepts the
// value.
package module
