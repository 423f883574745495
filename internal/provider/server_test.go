// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package provider_test

import (
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/hashicorp/terraform-plugin-go/tfprotov6"
)

// Terraform sends requests to one server concurrently, and they share the parsed manifests with
// their diagnostics. .ci/run selects this test by its name, and runs it with the race detector.
func TestConcurrentRequests(t *testing.T) {
	const (
		copies        = 16
		expression    = "{{context.resource.name}}"
		misspelled    = "{{context.resource.nmae}}"
		manifestError = `not "map".`
		pathError     = `context.resource has no "nmae".`
	)

	c := newClient(t)

	valid := withIDs(object{"resource_types": manifest})
	broken := withIDs(object{"resource_types": strings.Replace(manifest, "object", "map", 1)})

	contextOf := func(name string) object { return object{"resource": object{"name": name}} }
	resolving := func(name, parameter string) object {
		return object{"context": contextOf(name), "parameters": object{"p": parameter}}
	}

	tests := []struct {
		name      string
		send      request
		wantError string
	}{
		{"function with a manifest", c.call("context", valid), ""},
		{"function with a broken manifest", c.call("context", broken), manifestError},
		{"data source with a manifest", c.read("paramresolver_context", valid), ""},
		{"data source with a broken manifest", c.read("paramresolver_context", broken), manifestError},
		{"resolve", c.call("resolve", contextOf("a"), expression), ""},
		{"resolve in another context", c.call("resolve", contextOf("b"), expression), ""},
		{"parameters", c.read("paramresolver_parameters", resolving("c", expression)), ""},
		{"misspelled path", c.read("paramresolver_parameters", resolving("d", misspelled)), pathError},
		{"check", c.call("check", object{"pack.bicep": pack, "types.yaml": manifest}), ""},
	}

	var wg sync.WaitGroup

	concurrent := make([][copies]answer, len(tests))
	for n := range copies {
		for i, test := range tests {
			wg.Go(func() { concurrent[i][n] = test.send() })
		}
	}

	wg.Wait()

	for i, test := range tests {
		sequential := test.send()

		if got := sequential.Diagnostics; test.wantError == "" && got != "" {
			t.Errorf("%s: got %q, want no diagnostics", test.name, got)
		} else if !strings.Contains(got, test.wantError) {
			t.Errorf("%s: got %q, want an error with %q", test.name, got, test.wantError)
		}

		if diff := cmp.Diff(slices.Repeat([]answer{sequential}, copies), concurrent[i][:]); diff != "" {
			t.Errorf("%s: answers differ (-sequential +concurrent):\n%s", test.name, diff)
		}
	}
}

// A request calls the server. It is safe for concurrent use.
type request func() answer

// An answer is the response to a request. Results are compared in their encoded form, so they must
// not contain a Terraform map: unlike those of an object, its keys are encoded in any order.
type answer struct {
	Result      *tfprotov6.DynamicValue
	Diagnostics string
}

// A client prepares requests that all go to the same server.
type client struct {
	t      *testing.T
	server tfprotov6.ProviderServer
	schema *tfprotov6.GetProviderSchemaResponse
}

func newClient(t *testing.T) client {
	t.Helper()

	server := newServer()

	schema, err := server.GetProviderSchema(t.Context(), &tfprotov6.GetProviderSchemaRequest{})
	noError(t, err)

	return client{t: t, server: server, schema: schema}
}

// call returns a request that calls a function.
func (c client) call(name string, arguments ...any) request {
	req := functionRequest(c.t, name, arguments...)

	return func() answer {
		switch resp, err := c.server.CallFunction(c.t.Context(), req); {
		case err != nil:
			return answer{Diagnostics: err.Error()}
		case resp.Error != nil:
			return answer{Diagnostics: resp.Error.Text}
		default:
			return answer{Result: resp.Result}
		}
	}
}

// read returns a request that reads a data source.
func (c client) read(name string, arguments object) request {
	typ := c.schema.DataSourceSchemas[name].ValueType()
	req := &tfprotov6.ReadDataSourceRequest{TypeName: name, Config: encode(c.t, typ, configOf(typ, arguments))}

	return func() answer {
		resp, err := c.server.ReadDataSource(c.t.Context(), req)
		if err != nil {
			return answer{Diagnostics: err.Error()}
		}

		return answer{Result: resp.State, Diagnostics: formatDiagnostics(resp.Diagnostics)}
	}
}
