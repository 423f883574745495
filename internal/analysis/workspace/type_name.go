// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package workspace

import (
	"regexp"
	"slices"
	"strings"
)

// The resource types of Radius itself that this package and its callers interpret.
const (
	PackType        = "Radius.Core/recipePacks"
	EnvironmentType = "Radius.Core/environments"
	ApplicationType = "Radius.Core/applications"

	legacyEnvironmentType = "Applications.Core/environments"
)

// IsCoreType reports whether a resource type is in the namespace Radius.Core.
func IsCoreType(name string) bool { return strings.HasPrefix(strings.ToLower(name), "radius.core/") }

// IsLegacyType reports whether a resource type is in one of the namespaces Applications.*, which
// predate recipe packs.
func IsLegacyType(name string) bool { return strings.HasPrefix(strings.ToLower(name), "applications.") }

// IsOfficialType reports whether a resource type is in a namespace of the Radius project.
func IsOfficialType(name string) bool {
	return IsLegacyType(name) || strings.HasPrefix(strings.ToLower(name), "radius.")
}

// IsPlatformType reports whether a resource type is that of a pack or an environment.
func IsPlatformType(name string) bool {
	return strings.EqualFold(name, PackType) || strings.EqualFold(name, EnvironmentType)
}

// IsEnvironmentType reports whether a resource type is that of an environment, in Radius.Core or in
// Applications.Core.
func IsEnvironmentType(name string) bool {
	return strings.EqualFold(name, EnvironmentType) || strings.EqualFold(name, legacyEnvironmentType)
}

// foreignType matches the resource types of Azure, AWS and Kubernetes, and those of other Bicep
// extensions, which have no namespace.
var foreignType = regexp.MustCompile(`^(?i:Microsoft\.|AWS\.)|^[a-z0-9.-]*(?:/|$)|^\w+$`)

// azurePartners lists, in lower case, the namespaces of Azure that do not start with "Microsoft.".
// Nothing else tells them from those of custom Radius types.
var azurePartners = []string{
	"arizeai.observabilityeval", "astronomer.astro", "commvault.contentstore", "dell.storage",
	"dynatrace.observability", "github.network", "informatica.datamanagement", "lambdatest.hyperexecute",
	"mongodb.atlas", "napster.companionapi", "newrelic.observability", "nginx.nginxplus", "oracle.database",
	"paloaltonetworks.cloudngfw", "pinecone.vectordb", "purestorage.block", "qumulo.storage", "sendgrid.email",
	"splitio.experimentation",
}

// isForeignName reports whether a type has a name that belongs to something other than Radius.
func isForeignName(name string) bool {
	namespace, _, _ := strings.Cut(strings.ToLower(name), "/")
	return foreignType.MatchString(name) || slices.Contains(azurePartners, namespace)
}

// IsForeignType reports whether a resource type belongs to Azure, AWS, Kubernetes or another
// extension. One that has a manifest or a recipe belongs to Radius, whatever its name.
func (w *Workspace) IsForeignType(name string) bool {
	return isForeignName(name) && !w.Types.Has(name) && !w.HasRecipe(name)
}
