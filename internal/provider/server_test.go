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
	"github.com/hashicorp/terraform-plugin-go/tftypes"
)

// Terraform sends requests to one server concurrently, and they share the parsed manifests with
// their diagnostics. .ci/run selects this test by its name, and runs it with the race detector.
func TestConcurrentRequests(t *testing.T) {
	const (
		copies        = 16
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
		send      request
		wantError string
	}{
		{c.call("context", valid), ""},
		{c.call("context", broken), manifestError},
		{c.read("paramresolver_context", valid), ""},
		{c.read("paramresolver_context", broken), manifestError},
		{c.call("resolve", contextOf("a"), "{{context.resource.name}}"), ""},
		{c.call("resolve", contextOf("b"), "{{context.resource.name}}"), ""},
		{c.read("paramresolver_parameters", resolving("c", "{{context.resource.name}}")), ""},
		{c.read("paramresolver_parameters", resolving("d", "{{context.resource.nmae}}")), pathError},
		{c.call("check", object{"pack.bicep": pack, "types.yaml": manifest}), ""},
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
		want := test.send()
		if (want.Error == "") != (test.wantError == "") || !strings.Contains(want.Error, test.wantError) {
			t.Errorf("request %d: got the error %q, want %q", i, want.Error, test.wantError)
		}

		if diff := cmp.Diff(slices.Repeat([]answer{want}, copies), concurrent[i][:]); diff != "" {
			t.Errorf("request %d: answers differ (-sequential +concurrent):\n%s", i, diff)
		}
	}
}

// A request sends itself to a server each time that it is called, from any goroutine.
type request func() answer

// An answer has the encoded result of a request, or the text of its errors and warnings.
type answer struct {
	Result *tfprotov6.DynamicValue
	Error  string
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
	req := &tfprotov6.CallFunctionRequest{Name: name}
	for _, argument := range arguments {
		req.Arguments = append(req.Arguments, encode(c.t, tftypes.DynamicPseudoType, toTerraform(argument)))
	}

	return func() answer {
		switch resp, err := c.server.CallFunction(c.t.Context(), req); {
		case err != nil:
			return answer{Error: err.Error()}
		case resp.Error != nil:
			return answer{Error: resp.Error.Text}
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
			return answer{Error: err.Error()}
		}

		return answer{Result: resp.State, Error: formatDiagnostics(resp.Diagnostics)}
	}
}
