// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package recipecontext_test

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/recipecontext"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

const (
	subscriptionID = "00000000-0000-0000-0000-000000000000"
	subscription   = "/subscriptions/" + subscriptionID
	azureGroup     = subscription + "/resourceGroups/shop"
	awsRegion      = "/planes/aws/aws/accounts/123456789012/regions/us-west-2"

	group       = "/planes/radius/local/resourceGroups/shop/providers/"
	cache       = group + "Radius.Data/redisCaches/cache"
	database    = group + "Radius.Data/postgreSqlDatabases/orders-db"
	environment = group + "Radius.Core/environments/production"
	application = group + "Radius.Core/applications/shop"
)

var unknown = value.UnknownOf(value.KindAny)

func validInputs() recipecontext.Inputs {
	return recipecontext.Inputs{Sections: map[*recipecontext.Section]value.Value{
		recipecontext.Resource:    value.String(database),
		recipecontext.Environment: value.String(environment),
		recipecontext.Application: value.String(application),
		recipecontext.Runtime:     value.String("prod"),
		recipecontext.Azure:       value.String(azureGroup),
		recipecontext.AWS:         value.String(awsRegion),
	}}
}

func mustBuild(t *testing.T, inputs recipecontext.Inputs) value.Value {
	t.Helper()

	context, malformed := recipecontext.Build(inputs)
	for _, m := range malformed {
		t.Error(m.Describe(m.Section.Name))
	}

	return context
}

// leaves maps paths to the values that have no elements.
type leaves map[string]any

// leavesOf flattens root. It unwraps strings, and ignores the kinds of unknown values.
func leavesOf(root value.Value) leaves {
	result := leaves{}

	for path, v := range value.Walk(root) {
		switch v := v.(type) {
		case value.String:
			result[path.String()] = string(v)
		case value.Unknown:
			result[path.String()] = unknown
		case value.Collection:
			if v.Len() == 0 {
				result[path.String()] = v
			}
		default:
			result[path.String()] = v
		}
	}

	return result
}

// Each input affects only the fields that depend on it.
func TestBuildSections(t *testing.T) {
	unknownString := value.UnknownOf(value.KindString)
	baseline := leaves{
		"resource.id":                                   database,
		"resource.name":                                 "orders-db",
		"resource.type":                                 "Radius.Data/postgreSqlDatabases",
		"resource.properties.size":                      "S",
		"resource.properties.environment":               environment,
		"resource.properties.application":               application,
		"resource.properties.connections.c.source":      cache,
		"resource.connections.c.id":                     cache,
		"resource.connections.c.name":                   "cache",
		"resource.connections.c.type":                   "Radius.Data/redisCaches",
		"resource.connections.c.properties.host":        "h",
		"resource.connections.c.properties.environment": environment,
		"environment.id":                                environment,
		"environment.name":                              "production",
		"application.id":                                application,
		"application.name":                              "shop",
		"runtime.kubernetes.namespace":                  "prod",
		"runtime.kubernetes.environmentNamespace":       "prod",
		"azure.subscription.subscriptionId":             "00000000-0000-0000-0000-000000000000",
		"azure.subscription.id":                         subscription,
		"azure.resourceGroup.name":                      "shop",
		"azure.resourceGroup.id":                        azureGroup,
		"azure.resourceNameHash":                        "49dafd2f355624f4",
		"aws.account":                                   "123456789012",
		"aws.region":                                    "us-west-2",
		"aws.resourceNameHash":                          "10c9d99cd26f31e1",
	}

	tests := []struct {
		name    string
		section *recipecontext.Section
		input   value.Value
		changes leaves // each replaces everything at or below its path
	}{
		{
			name:    "all inputs",
			section: recipecontext.Resource,
			input:   value.String(database),
		},
		{
			name:    "no application",
			section: recipecontext.Application,
			changes: leaves{
				"application.id":                  "",
				"application.name":                "",
				"resource.properties.application": value.Null{},
				"azure.resourceNameHash":          "382f35401e647e5f",
				"aws.resourceNameHash":            "e099ba224ab07e9d",
			},
		},
		{
			name:    "subscription as the scope",
			section: recipecontext.Azure,
			input:   value.String(subscription),
			changes: leaves{
				"azure.resourceGroup.name": "",
				"azure.resourceGroup.id":   subscription + "/resourceGroups/",
				"azure.resourceNameHash":   "30424d34c0525f63",
			},
		},
		{
			name:    "scope with a plane and in another case",
			section: recipecontext.Azure,
			input:   value.String("/planes/azure/azurecloud/Subscriptions/" + subscriptionID + "/resourcegroups/shop"),
		},
		{
			name:    "no Azure scope",
			section: recipecontext.Azure,
			changes: leaves{"azure": value.Null{}},
		},
		{
			name:    "no namespace",
			section: recipecontext.Runtime,
			changes: leaves{
				"runtime.kubernetes.namespace":            "",
				"runtime.kubernetes.environmentNamespace": "",
			},
		},
		{
			name:    "child resource",
			section: recipecontext.Resource,
			input:   value.String(database + "/roles/r"),
			changes: leaves{
				"resource.id":            database + "/roles/r",
				"resource.name":          "r",
				"resource.type":          "Radius.Data/postgreSqlDatabases/roles",
				"azure.resourceNameHash": "f9852b58db7b1985",
				"aws.resourceNameHash":   "702d0e7793c0901a",
			},
		},
		{
			name:    "unknown resource",
			section: recipecontext.Resource,
			input:   unknownString,
			changes: leaves{
				"resource.id":            unknown,
				"resource.name":          unknown,
				"resource.type":          unknown,
				"azure.resourceNameHash": unknown,
				"aws.resourceNameHash":   unknown,
			},
		},
		{
			name:    "unknown environment",
			section: recipecontext.Environment,
			input:   unknownString,
			changes: leaves{
				"environment.id":                                unknown,
				"environment.name":                              unknown,
				"resource.properties.environment":               unknown,
				"resource.connections.c.properties.environment": unknown,
				"azure.resourceNameHash":                        unknown,
				"aws.resourceNameHash":                          unknown,
			},
		},
		{
			name:    "unknown namespace",
			section: recipecontext.Runtime,
			input:   unknownString,
			changes: leaves{
				"runtime.kubernetes.namespace":            unknown,
				"runtime.kubernetes.environmentNamespace": unknown,
			},
		},
		{
			name:    "unknown scope may become null",
			section: recipecontext.AWS,
			input:   unknownString,
			changes: leaves{"aws": unknown},
		},
	}

	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			inputs := validInputs()
			inputs.Sections[test.section] = test.input
			inputs.Properties = value.Map{"size": value.String("S")}
			inputs.Connections = value.Map{
				"c": value.Map{"id": value.String(cache), "properties": value.Map{"host": value.String("h")}},
			}

			want := maps.Clone(baseline)
			for changed, v := range test.changes {
				maps.DeleteFunc(want, func(path string, _ any) bool { return recipecontext.IsWithin(path, changed) })
				want[changed] = v
			}

			if diff := cmp.Diff(want, leavesOf(mustBuild(t, inputs))); diff != "" {
				t.Errorf("context differs (-want +got):\n%s", diff)
			}
		})
	}
}

func TestBuildPropertiesAndConnections(t *testing.T) {
	id := value.String(cache)

	tests := []struct {
		name                    string
		properties, connections value.Value
		want                    leaves
	}{
		{
			name: "neither",
			want: leaves{
				"connections":            value.Map{},
				"properties.connections": value.Null{},
			},
		},
		{
			name:       "unknown properties",
			properties: unknown,
			want: leaves{
				"connections": value.UnknownOf(value.KindAny),
				"properties":  unknown,
			},
		},
		{
			name:       "unknown property and explicit environment",
			properties: value.Map{"size": unknown, "environment": value.String("e")},
			want: leaves{
				"connections":            value.Map{},
				"properties.connections": value.Null{},
				"properties.environment": "e",
				"properties.size":        unknown,
			},
		},
		{
			name:        "unknown connections",
			connections: unknown,
			want: leaves{
				"connections":            unknown,
				"properties.connections": unknown,
			},
		},
		{
			name:        "unknown connection",
			connections: value.Map{"c": unknown},
			want: leaves{
				"connections.c":          unknown,
				"properties.connections": unknown,
			},
		},
		{
			name:        "unknown properties of a connection",
			connections: value.Map{"c": value.Map{"id": id, "properties": unknown}},
			want: leaves{
				"connections.c.id":                cache,
				"connections.c.name":              "cache",
				"connections.c.type":              "Radius.Data/redisCaches",
				"connections.c.properties":        unknown,
				"properties.connections.c.source": cache,
			},
		},
		{
			name: "secrets keep only their name",
			connections: value.Map{"c": value.Map{
				"id":         id,
				"properties": value.Map{"secrets": value.Map{"name": id, "key": id}},
			}},
			want: leaves{
				"connections.c.id":                      cache,
				"connections.c.name":                    "cache",
				"connections.c.type":                    "Radius.Data/redisCaches",
				"connections.c.properties.secrets.name": cache,
				"connections.c.properties.secrets.key":  value.Null{},
				"properties.connections.c.source":       cache,
			},
		},
		{
			name: "explicit source is kept",
			properties: value.Map{"connections": value.Map{
				"c": value.Map{"source": value.String("s"), "a": unknown},
				"d": value.Map{},
			}},
			connections: value.Map{"c": value.Map{"id": id}},
			want: leaves{
				"connections.c.id":                cache,
				"connections.c.name":              "cache",
				"connections.c.type":              "Radius.Data/redisCaches",
				"properties.connections.c.a":      unknown,
				"properties.connections.c.source": "s",
				"properties.connections.d":        value.Map{},
			},
		},
		{
			name:       "connections are inferred from properties",
			properties: value.Map{"connections": value.Map{"c": value.Map{"source": id}}},
			want: leaves{
				"connections.c.id":                cache,
				"connections.c.name":              "cache",
				"connections.c.type":              "Radius.Data/redisCaches",
				"properties.connections.c.source": cache,
			},
		},
	}

	// TestBuildSections covers these.
	ignoreCommon := cmpopts.IgnoreMapEntries(func(path string, v any) bool {
		isEnvironment := strings.HasSuffix(path, ".environment") && v == environment
		isApplication := strings.HasSuffix(path, ".application") && v == application

		return isEnvironment || isApplication || slices.Contains(recipecontext.Resource.Fields, path)
	})

	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			inputs := validInputs()
			inputs.Properties, inputs.Connections = test.properties, test.connections

			got := leavesOf(value.Lookup(mustBuild(t, inputs), "resource"))
			if diff := cmp.Diff(test.want, got, ignoreCommon); diff != "" {
				t.Errorf("resource differs (-want +got):\n%s", diff)
			}
		})
	}
}

func TestBuildInfersApplication(t *testing.T) {
	withOtherSections := validInputs()
	delete(withOtherSections.Sections, recipecontext.Application)

	for _, inputs := range []recipecontext.Inputs{withOtherSections, {}} {
		inputs.Properties = value.Map{"application": value.String(application)}

		got := value.Lookup(mustBuild(t, inputs), "application", "name")
		if got != value.String("shop") {
			t.Errorf("application.name = %v, want shop", got)
		}
	}
}

func TestBuildRejectsMalformedInputs(t *testing.T) {
	tests := []struct {
		section *recipecontext.Section
		inputs  []string
		want    string
	}{
		{
			recipecontext.Resource,
			[]string{
				"cache", environment, application, cache + "/",
				group + "Radius.Data/redisCaches", group + "Radius.Data/redisCaches@2025-08-01/cache",
			},
			`resource must be the ID of a resource, such as "` + cache + `".`,
		},
		{
			recipecontext.Environment,
			[]string{"production", application, cache},
			`environment must be the ID of an environment, such as "` + group + `Radius.Core/environments/dev".`,
		},
		{
			recipecontext.Application,
			[]string{"shop", environment},
			`application must be the ID of an application, such as "` + application + `".`,
		},
		{
			recipecontext.Azure,
			[]string{subscriptionID, subscription + "/resourceGroups/", azureGroup + "/providers/A.B/c/d"},
			`azure must be an Azure resource group, such as "` + azureGroup + `".`,
		},
		{
			recipecontext.AWS,
			[]string{"123456789012", "/planes/aws/aws/accounts/123456789012"},
			`aws must be an AWS account and region, such as "` + awsRegion + `".`,
		},
	}

	for _, test := range tests {
		for _, input := range test.inputs {
			t.Run(test.section.Name+"="+input, func(t *testing.T) {
				inputs := validInputs()
				inputs.Sections[test.section] = value.String(input)

				checkMalformed(t, inputs, test.want)
			})
		}
	}

	t.Run("connection", func(t *testing.T) {
		inputs := validInputs()
		inputs.Connections = value.Map{"db": value.Map{"id": value.String("cache")}}

		checkMalformed(t, inputs, `connections.db.id must be the ID of a resource, such as "`+cache+`".`)
	})
}

func checkMalformed(t *testing.T, inputs recipecontext.Inputs, want string) {
	t.Helper()

	_, malformed := recipecontext.Build(inputs)
	if len(malformed) != 1 {
		t.Fatalf("got %d malformed inputs, want 1", len(malformed))
	}

	name := malformed[0].Section.Name
	if malformed[0].Path != nil {
		name = malformed[0].Path.String()
	}

	if got := malformed[0].Describe(name); got != want {
		t.Errorf("Describe() = %q, want %q", got, want)
	}
}

func TestBuildInfersNothingFromUnknownProperties(t *testing.T) {
	unknown := value.UnknownOf(value.KindAny)

	for _, properties := range []value.Value{unknown, value.Map{"application": unknown, "connections": unknown}} {
		context, _ := recipecontext.Build(recipecontext.Inputs{Properties: properties})

		for _, path := range [][]string{{"application", "name"}, {"resource", "connections"}} {
			if got := value.Lookup(context, path...); !value.IsUnknown(got) {
				t.Errorf("with the properties %v, %v = %v, want an unknown value", properties, path, got)
			}
		}
	}
}

func TestRejects(t *testing.T) {
	gap := func(segment bool) value.Value {
		return &value.Deferred{Source: "x", Gaps: []value.Gap{{Span: value.SpanOf("x"), Segment: segment}}}
	}

	for input, want := range map[value.Value]bool{
		value.String(cache): false, value.String(application): true, unknown: false, gap(false): false, gap(true): true,
	} {
		if got := recipecontext.Resource.Rejects(input); got != want {
			t.Errorf("Rejects(%v) = %t, want %t", input, got, want)
		}
	}
}

// echoTypes replaces properties with the name of their type.
type echoTypes struct{}

func (echoTypes) OwnProperties(name string, _ value.Value) value.Value {
	return value.String("own " + name)
}

func (echoTypes) ConnectedProperties(name string, _ value.Value) value.Value {
	return value.String(name)
}

func TestBuildAppliesTypes(t *testing.T) {
	inputs := validInputs()
	inputs.Types, inputs.ResourceType = echoTypes{}, "Acme.Data/queues"
	inputs.Connections = value.Map{
		"a": value.Map{"id": value.String(cache)},
		"b": value.Map{"id": value.String(cache), "properties": unknown},
		"c": value.Map{"id": unknown},
		"d": value.Null{},
		"e": value.Map{"id": value.Concat(value.String("/"), &value.Deferred{Source: "${id}"})},
	}

	got := leavesOf(value.Lookup(mustBuild(t, inputs), "resource"))
	for path, want := range (leaves{
		"properties": "own Acme.Data/queues", "connections.a.properties": "Radius.Data/redisCaches",
		"connections.b.properties": unknown, "connections.c.properties": unknown, "connections.d": value.Null{},
	}) {
		if got[path] != want {
			t.Errorf("%s = %v, want %v", path, got[path], want)
		}
	}
}
