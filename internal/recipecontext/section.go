// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

// Package recipecontext defines the shape of the context that Radius passes to a recipe, and builds
// one from resource IDs.
//
// It follows pkg/recipes/recipecontext/context.go in Radius.
package recipecontext

import (
	"regexp"
	"slices"
	"strings"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// The paths of the parts of a context in which users choose the keys.
const (
	PropertiesPath  = "context.resource.properties"
	ConnectionsPath = "context.resource.connections"
)

// A Section is a top-level element of the context. Its fields are derived from one string, its
// input, which is usually an ID.
type Section struct {
	// Name is the key of the section in the context.
	Name string

	// Fields lists the dotted paths of its fields, all of which are strings.
	Fields []string

	// Provider names the cloud for which the environment must have a provider, or else the section
	// is null. It is empty if the section always exists.
	Provider string

	// Example is a valid input.
	Example string

	description string         // what the input must be
	pattern     *regexp.Regexp // matches a valid input

	// build returns the values of Fields, given the submatches of pattern.
	build func(match []value.Value, hash hashFunc) []value.Value
}

// A hashFunc returns the hash that makes resource names unique in a cloud scope.
type hashFunc func(scope ...value.Value) value.Value

const examplePrefix = "/planes/radius/local/resourceGroups/shop/providers/"

// The sections of a context.
var (
	Resource = &Section{
		Name:        "resource",
		Fields:      []string{"name", "id", "type"},
		Example:     examplePrefix + "Radius.Data/redisCaches/cache",
		description: "the ID of a resource",
		pattern:     regexp.MustCompile(`^/\S+/(?i:providers)/((?:[^/@\s]+/[^/@\s]+/)+)([^/@\s]+)$`),
		build:       buildResource,
	}

	Application = &Section{
		Name:        "application",
		Fields:      []string{"name", "id"},
		Example:     examplePrefix + "Radius.Core/applications/shop",
		description: "the ID of an application",
		pattern:     regexp.MustCompile(`(?i)^/planes/\S+/providers/[^/\s]+\.Core/applications/([^/\s]+)$`),
		build:       buildNameAndID,
	}

	Environment = &Section{
		Name:        "environment",
		Fields:      []string{"name", "id"},
		Example:     examplePrefix + "Radius.Core/environments/dev",
		description: "the ID of an environment",
		pattern:     regexp.MustCompile(`(?i)^/planes/\S+/providers/[^/\s]+\.Core/environments/([^/\s]+)$`),
		build:       buildNameAndID,
	}

	Runtime = &Section{
		Name:    "runtime",
		Fields:  []string{"kubernetes.namespace", "kubernetes.environmentNamespace"},
		pattern: regexp.MustCompile(`(?s).*`),
		build:   buildRuntime,
	}

	Azure = &Section{
		Name: "azure",
		Fields: []string{
			"resourceGroup.name", "resourceGroup.id", "subscription.subscriptionId", "subscription.id",
			"resourceNameHash",
		},
		Provider:    "Azure",
		Example:     "/subscriptions/00000000-0000-0000-0000-000000000000/resourceGroups/shop",
		description: "an Azure resource group",
		pattern: regexp.MustCompile(
			`(?i)^(?:/planes/azure/[^/]+)?/subscriptions/([^/\s]+)(?:/resourceGroups/([^/\s]+))?$`),
		build: buildAzure,
	}

	AWS = &Section{
		Name:        "aws",
		Fields:      []string{"region", "account", "resourceNameHash"},
		Provider:    "AWS",
		Example:     "/planes/aws/aws/accounts/123456789012/regions/us-west-2",
		description: "an AWS account and region",
		pattern:     regexp.MustCompile(`(?i)^/planes/aws/[^/]+/accounts/([^/\s]+)/regions/([^/\s]+)$`),
		build:       buildAWS,
	}
)

// Sections lists all sections. Together with properties and connections, their fields are
// everything that an expression can read.
var Sections = []*Section{Resource, Application, Environment, Runtime, Azure, AWS}

func buildResource(match []value.Value, _ hashFunc) []value.Value {
	id, qualifier, name := match[0], match[1], match[2]
	if !value.IsKnown(qualifier) {
		return []value.Value{name, id, value.Derive(value.KindString, qualifier)}
	}

	// After the namespace, types alternate with the names of parent resources.
	segments := strings.Split(value.Format(qualifier), "/")

	types := []string{segments[0]}
	for i := 1; i < len(segments); i += 2 {
		types = append(types, segments[i])
	}

	return []value.Value{name, id, value.String(strings.Join(types, "/"))}
}

func buildNameAndID(match []value.Value, _ hashFunc) []value.Value {
	return []value.Value{match[1], match[0]}
}

// buildRuntime uses one namespace for both fields, as Radius does for Radius.Core/environments in
// pkg/recipes/configloader/environment.go.
func buildRuntime(match []value.Value, _ hashFunc) []value.Value {
	return []value.Value{match[0], match[0]}
}

func buildAzure(match []value.Value, hash hashFunc) []value.Value {
	subscription, group := match[1], match[2]
	subscriptionID := value.Concat(value.String("/subscriptions/"), subscription)
	groupID := value.Concat(subscriptionID, value.String("/resourceGroups/"), group)

	scope := groupID
	if group == value.String("") {
		scope = subscriptionID
	}

	return []value.Value{group, groupID, subscription, subscriptionID, hash(scope)}
}

func buildAWS(match []value.Value, hash hashFunc) []value.Value {
	account, region := match[1], match[2]
	return []value.Value{region, account, hash(account, region)}
}

// sectionByField maps the path of each field to its section. keysByPath maps the path of each
// object to its keys.
var sectionByField, keysByPath = indexSections()

func indexSections() (map[string]*Section, map[string][]string) {
	sections, keys := map[string]*Section{}, map[string][]string{}

	for _, section := range Sections {
		for _, field := range section.Fields {
			path := "context"
			for key := range strings.SplitSeq(section.Name+"."+field, ".") {
				if !slices.Contains(keys[path], key) {
					keys[path] = append(keys[path], key)
				}
				path += "." + key
			}

			sections[path] = section
		}
	}

	keys["context.resource"] = append(keys["context.resource"], "properties", "connections")

	return sections, keys
}

// SectionOf returns the section that has a field at the given path, such as "context.aws.region",
// or nil if there is no such field.
func SectionOf(path string) *Section { return sectionByField[path] }

// Keys returns the keys that a context can have directly below a path, such as "context" or
// "context.azure". If users choose the keys, fixed is false. The caller must not modify the result.
func Keys(path string) (keys []string, fixed bool) {
	if rest, ok := strings.CutPrefix(path, ConnectionsPath+"."); ok {
		_, field, hasField := strings.Cut(rest, ".")
		if !hasField {
			return []string{"id", "name", "type", "properties"}, true
		}

		return nil, !IsWithin(field, "properties")
	}

	if path == ConnectionsPath || IsWithin(path, PropertiesPath) {
		return nil, false
	}

	return keysByPath[path], true
}

// IsWithin reports whether a dotted path equals ancestor or lies below it.
func IsWithin(path, ancestor string) bool {
	rest, ok := strings.CutPrefix(path, ancestor)
	return ok && (rest == "" || rest[0] == '.')
}

// ExampleHash stands for a resourceNameHash. No user chooses the hash, so a module must accept any.
// Like most hashes it starts with a digit, which many naming rules forbid.
const ExampleHash = value.String("1a2b3c4d5e6f7089")
