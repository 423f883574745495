// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package paramresolver_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/paramresolver"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/testing/fixture"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

func TestAdviceFromContext(t *testing.T) {
	const adviceToQuote = "Put the value in quotes where it is first written, and use the type string " +
		"for each variable that holds it. Use tostring only for a computed value, such as count.index."

	tests := []struct{ name, context, input, want string }{
		{
			"a similar property",
			`{"resource": {"properties": {"size": "S"}}}`,
			"{{context.resource.properties.sise}}",
			`context.resource.properties.sise is not set, and a parameter cannot be null. ` +
				`Set the value, or correct the path. Did you mean "size"?`,
		},
		{
			"a property beside the others",
			`{"resource": {"size": "S"}}`,
			"{{context.resource.properties.size}}",
			"context.resource.properties.size is not set, and a parameter cannot be null. " +
				"context.resource.size is at the wrong level. Move it to context.resource.properties.size.",
		},
		{
			"a property beside the resource",
			`{"size": "S", "resource": {"properties": {}}}`,
			"{{context.resource.properties.size}}",
			"context.resource.properties.size is not set, and a parameter cannot be null. " +
				"context.size is at the wrong level. Move it to context.resource.properties.size.",
		},
		{
			"another connection",
			`{"resource": {"connections": {"db": {}}}}`,
			"{{context.resource.connections.database.id}}",
			"context.resource.connections.database.id is not set, and a parameter cannot be null. " +
				`The connections of the resource are "db".`,
		},
		{
			"a section in upper case",
			`{"Aws": {"region": "x"}}`,
			"{{context.aws.region}}",
			`The context has no aws.region. The context has "Aws": rename it to "aws".`,
		},
		{
			"a list for an object",
			`{"resource": []}`,
			"{{context.resource.properties.size}}",
			"context.resource is a list, but must be an object.",
		},
		{
			"properties with the name of a field",
			`{"resource": {"name": "db"}}`,
			"{{context.resource.properties.name}}",
			"context.resource.properties.name is not set, and a parameter cannot be null. " +
				"Set the value, or write context.resource.properties.name == null ? DEFAULT : " +
				"context.resource.properties.name with your value in place of DEFAULT. " +
				"Never give a secret a usable default.",
		},
		{
			"a list for a string",
			`{"resource": {"name": []}}`,
			"{{context.resource.name}}",
			"context.resource.name is a list in this context, but must be a string.",
		},
		{
			"a number for a string",
			`{"aws": {"account": 123456789012}}`,
			"{{context.aws.account}}",
			"context.aws.account is a number in this context, but must be a string. " + adviceToQuote,
		},
		{
			"a bool for a string",
			`{"environment": {"name": false}}`,
			"{{context.environment.name}}",
			"context.environment.name is a bool in this context, but must be a string. " + adviceToQuote,
		},
		{
			"a field of a connection",
			`{"resource": {"connections": {"db": {"name": "db"}}}}`,
			"{{context.resource.connections.db.id}}",
			"The context has no resource.connections.db.id. Add it to the connection.",
		},
	}

	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			checkDiagnostics(t, fixture.Value(t, test.context), test.input, "error: "+test.want+"\n")
		})
	}
}

// A misspelled path is null, which changes the result of a condition without an error.
func TestMisspelledPaths(t *testing.T) {
	context := fixture.Value(t, `{"resource": {
		"properties": {
			"size": "S", "minReplicas": 1, "subnetId1": "a", "tag": "t", "gpu": 1, "storageGB": 1, "note": null,
			"nite": 1, "httpPort": 80, "sqlMode": "m", "apiKey": "k", "context": "c", "config": {"tier": "t"}
		},
		"connections": {"app": {"name": "app"}}
	}}`)

	suggestions := map[string]string{
		"context.resource.properties.sise":        "size",
		"context.resource.properties.szie":        "size",
		"context.resource.properties.storageGb":   "storageGB",
		"context.resource.properties.config.teir": "tier",
		"context.resource.properties.confg.tier":  "config",
		"context.resource.connections.ap.name":    "app",
		"context.resource.properties.ntoe":        "note",
		"context.resource.properties.note":        "",
		"context.resource.properties.other":       "",
		"context.resource.properties.maxReplicas": "",
		"context.resource.properties.subnetId2":   "",
		"context.resource.properties.subnetId":    "",
		"context.resource.properties.tags":        "",
		"context.resource.properties.cpu":         "",
		"context.resource.properties.config.note": "",
		"context.resource.properties.httpsPort":   "",
		"context.resource.properties.sslMode":     "",
		"context.resource.properties.appKey":      "",
		"context.resource.properties.content":     "",
		"context.resource.connections.db.name":    "",
	}

	for path, suggestion := range suggestions {
		t.Run(path, func(t *testing.T) {
			var want string
			if suggestion != "" {
				noun := "property"
				if strings.Contains(path, ".connections.") {
					noun = "connection"
				}

				want = fmt.Sprintf("warning: %s is not set. If the %s is optional, set it to null in the context. "+
					"Did you mean %q?\n", path, noun, suggestion)
			}

			input := fmt.Sprintf("{{%s == null ? 1 : %[1]s}} {{context.resource.properties.size}}", path)
			checkDiagnostics(t, context, input, want)
		})
	}

	t.Run("an error replaces the warning", func(t *testing.T) {
		checkDiagnostics(t, context, "{{context.resource.properties.sise}}",
			"error: context.resource.properties.sise is not set, and a parameter cannot be null. "+
				"Set the value, or correct the path. Did you mean \"size\"?\n")
	})
}

func checkDiagnostics(t *testing.T, context value.Value, input, want string) {
	t.Helper()

	_, diags := paramresolver.Resolver{Context: context}.Resolve(value.String(input))
	if diff := cmp.Diff(want, fixture.Lines(diags...)); diff != "" {
		t.Errorf("diagnostics differ (-want +got):\n%s", diff)
	}
}

func TestMisspelledApplication(t *testing.T) {
	const input = "{{context.application.name}}-web"

	for _, key := range []string{"aplication", "Application", "applications", "app"} {
		checkDiagnostics(t, value.Map{key: value.Map{"name": value.String("shop")}}, input, fmt.Sprintf(
			"warning: context.application.name is not set. The context has %q: rename it to \"application\".\n", key))
	}

	checkDiagnostics(t, value.Map{"resource": value.Map{}}, input, "")
}

func TestMisspelledPathAmongManyProperties(t *testing.T) {
	properties := value.Map{"high_availability": value.Bool(true)}
	for i := range 1000 {
		properties[fmt.Sprint("property", i)] = value.Bool(true)
	}

	checkDiagnostics(t, value.Map{"resource": value.Map{"properties": properties}},
		"{{context.resource.properties.property1000 || context.resource.properties.highAvailability}}",
		"warning: context.resource.properties.highAvailability is not set. "+
			"If the property is optional, set it to null in the context. Did you mean \"high_availability\"?\n")
}

func TestMisplacedPropertyInCondition(t *testing.T) {
	checkDiagnostics(t, fixture.Value(t, `{"resource": {"public": true}}`),
		"{{context.resource.properties.public ? 1 : 2}}",
		"warning: context.resource.properties.public is not set. "+
			"context.resource.public is at the wrong level. Move it to context.resource.properties.public.\n")
}

func TestStrictPaths(t *testing.T) {
	properties := value.MapOf(fixture.Value(t, `{"size": "S", "note": null, "config": {"tier": null}, "a.b": null}`))
	properties["later"] = value.UnknownOf(value.KindObject)

	resolver := paramresolver.Resolver{StrictPaths: true, Context: value.Map{"resource": value.Map{
		"properties":  properties,
		"connections": fixture.Value(t, `{"db": {"properties": {"host": "h"}}, "cache": null}`),
	}}}

	// An empty message means that the path is accepted.
	tests := map[string]string{
		"resource.properties.size":                   "",
		"resource.properties.note.below":             "",
		"resource.properties.later.below":            "",
		"resource.properties.config.tier":            "",
		"resource.properties.a.b":                    "",
		"resource.connections.db.id":                 "",
		"resource.connections.cache.properties.host": "",
		"azure.resourceGroup.name":                   "",

		"resource.properties.siz":                 `set it to null in the context. Did you mean "size"?`,
		"resource.properties.other":               `context.resource.properties has no key "other",`,
		"resource.properties.config.size":         `context.resource.properties.config has no key "size",`,
		"resource.properties.config.owner":        `in the context. If its type forbids null, turn off strict_paths.`,
		"resource.properties.a":                   `has no key "a",`,
		"resource.properties.size.below":          `"size" is a string`,
		"resource.connections.queue.name":         `"queue", which strict_paths requires. If the connection is`,
		"resource.connections.db.properties.port": `has no key "port",`,
		"resource.connections.cache.host":         `has no "host".`,
		"resource.propertis.size":                 `has no "propertis".`,
	}

	for path, want := range tests {
		_, diags := resolver.Resolve(value.String(fmt.Sprintf("{{true ? 1 : context.%s || context.%[1]s}}", path)))

		got := fixture.Lines(diags...)
		if want == "" && got != "" || want != "" && (len(diags.Errors()) != 1 || !strings.Contains(got, want)) {
			t.Errorf("%s: got %q, want %q", path, got, want)
		}
	}
}

func TestStrictPathsOfApplication(t *testing.T) {
	const advice = " which strict_paths requires. " +
		"Add it or, if the resource has no application, set application = null in the context.\n"

	for context, want := range map[string]string{
		`{}`:                                      `error: The context has no key "application",` + advice,
		`{"application": {"id": "/a"}}`:           `error: context.application has no key "name",` + advice,
		`{"application": null}`:                   "",
		`{"application": {"name": null}}`:         "",
		`{"application": {"name": ""}}`:           "",
		`{"application": {"$unknown": "string"}}`: "",
	} {
		resolver := paramresolver.Resolver{Context: fixture.Value(t, context), StrictPaths: true}

		for _, input := range []string{"{{context.application.name}}", "{{true ? 1 : context.application.name}}"} {
			_, diags := resolver.Resolve(value.String(input))
			if got := fixture.Lines(diags...); got != want {
				t.Errorf("%s with %s: got %q, want %q", input, context, got, want)
			}
		}
	}
}

func TestKeyWithDot(t *testing.T) {
	tests := []struct {
		properties, path string
		key              string // that the advice names, or "" if the path is right
	}{
		{`{"tags": {"example.com/tier": "gold"}}`, "tags.example.com/tier", "example.com/tier"},
		{`{"labels": {"app": "a", "app.k8s.io/name": "b"}}`, "labels.app.k8s.io/name", "app.k8s.io/name"},
		{`{"labels": {"app": null, "app.k8s.io/name": "b"}}`, "labels.app.k8s.io/name", "app.k8s.io/name"},
		{`{"labels": {"app": {}, "app.k8s.io/name": "b"}}`, "labels.app.k8s.io/name", "app.k8s.io/name"},
		{`{"hosts": {"example.com": {"tls": true}}}`, "hosts.example.com.tls", "example.com"},
		{`{"example.com": {"tls": true}}`, "example.com.tls", "example.com"},

		{`{"a.b": 1}`, "a.b", ""},
		{`{"a.b": null}`, "a.b", ""},
		{`{"a.b.c": null, "a": {"b.c": 1}}`, "a.b.c", ""},
		{`{"tags": {"a.b": 1, "a": {"b": 2}}}`, "tags.a.b", ""},
		{`{"tags": {"a.b": 1, "a": {"$unknown": "any"}}}`, "tags.a.b", ""},
		{`{"tags": {"a.c": 1, "a": null}}`, "tags.a.b", ""},
	}

	for _, test := range tests {
		context := fixture.Value(t, fmt.Sprintf(
			`{"resource": {"properties": %s, "connections": {"db": {"properties": %[1]s}}}}`, test.properties))

		advice := fmt.Sprintf("The context has the key %q, but the path cannot read it, "+
			"because the key contains a dot. Copy the value to a key without dots.", test.key)

		for _, owner := range []string{"context.resource", "context.resource.connections.db"} {
			path := owner + ".properties." + test.path

			inputs := []string{"{{" + path + " ? 1 : 2}}"}
			if test.key != "" {
				inputs = append(inputs, "{{"+path+"}}")
			}

			for _, input := range inputs {
				for _, strictPaths := range []bool{false, true} {
					resolver := paramresolver.Resolver{Context: context, StrictPaths: strictPaths}
					_, diags := resolver.Resolve(value.String(input))

					hasOnlyAdvice := len(diags) == 1 && diags[0].Advice == advice && diags[0].Suggestion == "" &&
						!strings.Contains(diags[0].Message, "set it to null")
					if test.key == "" && len(diags) > 0 || test.key != "" && !hasOnlyAdvice {
						t.Errorf("%s with %s, StrictPaths %t: got %v", input, test.properties, strictPaths, diags)
					}
				}
			}
		}
	}
}
