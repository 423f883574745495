// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

// Package resourcetype reads the manifests of Radius resource types.
//
// A [Manifest] defines types, and a [Type] has a schema for each API version. Parsing reports
// whatever Radius would reject, but still returns every type that it can name, with the unreadable
// parts accepting any value. One mistake in a manifest thus causes no others in the recipes and
// resources of its type.
//
// A [Registry] finds a type by name. A repository may define one several times, so each lookup
// names the file that asks, and gets the nearest definition.
package resourcetype
