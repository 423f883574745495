// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package resourcetype

import (
	"regexp"
	"slices"
	"strings"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/source"
)

// A manifest has to be recognized even if it is not valid YAML, so this file works on text. It
// decides only what a file is, never where anything is in it.

var (
	// topLevelKey matches a top-level key of a manifest, in block style or in JSON.
	topLevelKey = regexp.MustCompile(`(?m)^["']?(?:namespace|types)["']?\s*:|^\s*\{(?s:.*)"(?:namespace|types)"\s*:`)

	// versionMapping matches an apiVersions key with a mapping. Kustomizations and other Kubernetes
	// files have a list there.
	versionMapping = regexp.MustCompile(
		`\bapiVersions["']?\s*:[ \t]*(?:&\S+[ \t]*)?(?:#.*)?(?:\{|\n\s*(?:#.*\s*)*[^\s#-])`)

	// radiusNamespace matches a namespace such as Acme.Data, which Kubernetes would reject.
	radiusNamespace = regexp.MustCompile(`(?m)^namespace\s*:\s*["']?([A-Z]\w*\.[A-Z][\w.]*)`)

	// indentedKey captures the indentation and the name of a nested key.
	indentedKey = regexp.MustCompile(`(?m)^([ \t]+)(\w+):`)
)

// IsManifest reports whether a file is meant to be a manifest, valid or not.
func IsManifest(file *source.File) bool {
	text := strings.TrimSpace(file.Text)
	hasVersions := strings.Contains(text, "apiVersions") && versionMapping.MatchString(text)
	hasNamespace := strings.Contains(text, "namespace") && radiusNamespace.MatchString(text)

	return hasNamespace || hasVersions && topLevelKey.MatchString(text)
}

// salvageTypeNames returns the qualified names of the types in a manifest that is not valid YAML,
// so that they are not also reported as missing.
func salvageTypeNames(file *source.File) []string {
	namespace := radiusNamespace.FindStringSubmatch(file.Text)
	if namespace == nil {
		return nil
	}

	_, types, _ := strings.Cut("\n"+file.Text, "\ntypes:")
	keys := indentedKey.FindAllStringSubmatch(types, -1)

	var names []string

	for _, key := range keys {
		if indentation, name := key[1], key[2]; indentation == keys[0][1] {
			names = append(names, namespace[1]+"/"+name)
		}
	}

	slices.Sort(names)

	return slices.Compact(names)
}
