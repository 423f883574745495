// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package provider_test

import (
	"encoding/json"
	"fmt"
	"math/big"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/hashicorp/terraform-plugin-go/tfprotov6"
	"github.com/hashicorp/terraform-plugin-go/tftypes"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/provider"
)

// This file has helpers that call the provider as a CLI does, but in process. Values are as
// encoding/json decodes them. An unknown value is {"$unknown": TYPE} in an argument, and
// {"$unknown": true} in a result.

type (
	object = map[string]any
	tuple  = []any
)

const unknownKey = "$unknown"

var (
	unknownString = object{unknownKey: "string"}
	unknownResult = object{unknownKey: true}

	unknownTypes = map[any]tftypes.Type{
		"string":  tftypes.String,
		"number":  tftypes.Number,
		"bool":    tftypes.Bool,
		"dynamic": tftypes.DynamicPseudoType,
	}
)

var newServer = provider.NewServer("test")

// functionRequest encodes a call of a function.
func functionRequest(t *testing.T, name string, arguments ...any) *tfprotov6.CallFunctionRequest {
	t.Helper()

	request := &tfprotov6.CallFunctionRequest{Name: name}
	for _, argument := range arguments {
		request.Arguments = append(request.Arguments, encode(t, tftypes.DynamicPseudoType, toTerraform(argument)))
	}

	return request
}

// callRaw returns the result of a function, or its error.
func callRaw(t *testing.T, name string, arguments ...any) (tftypes.Value, *tfprotov6.FunctionError) {
	t.Helper()

	server := newServer()

	functions, err := server.GetFunctions(t.Context(), &tfprotov6.GetFunctionsRequest{})
	noError(t, err)

	response, err := server.CallFunction(t.Context(), functionRequest(t, name, arguments...))
	noError(t, err)

	if response.Error != nil {
		return tftypes.Value{}, response.Error
	}

	result, err := response.Result.Unmarshal(functions.Functions[name].Return.Type)
	noError(t, err)

	return result, nil
}

// call returns the result of a function that must succeed.
func call(t *testing.T, name string, arguments ...any) any {
	t.Helper()

	result, err := callRaw(t, name, arguments...)
	if err != nil {
		t.Fatalf("%s: %s", name, err.Text)
	}

	return fromTerraform(t, result)
}

// callError returns the error of a function that must fail.
func callError(t *testing.T, name string, arguments ...any) *tfprotov6.FunctionError {
	t.Helper()

	result, err := callRaw(t, name, arguments...)
	if err == nil {
		t.Fatalf("%s = %s, want an error", name, result)
	}

	return err
}

// read validates and reads a data source. It returns the state, which is nil if the read fails, and
// the diagnostics of both steps.
func read(t *testing.T, name string, arguments object) (object, []*tfprotov6.Diagnostic) {
	t.Helper()

	server := newServer()

	schema, err := server.GetProviderSchema(t.Context(), &tfprotov6.GetProviderSchemaRequest{})
	noError(t, err)

	typ := schema.DataSourceSchemas[name].ValueType()
	config := encode(t, typ, configOf(typ, arguments))

	validation, err := server.ValidateDataResourceConfig(t.Context(),
		&tfprotov6.ValidateDataResourceConfigRequest{TypeName: name, Config: config})
	noError(t, err)

	response, err := server.ReadDataSource(t.Context(),
		&tfprotov6.ReadDataSourceRequest{TypeName: name, Config: config})
	noError(t, err)

	diags := slices.Concat(validation.Diagnostics, response.Diagnostics)
	if slices.ContainsFunc(response.Diagnostics, isError) {
		return nil, diags
	}

	state, err := response.State.Unmarshal(typ)
	noError(t, err)

	return fromTerraform(t, state).(object), diags
}

// configOf returns the configuration of a block of the given type, in which all other arguments are
// null.
func configOf(typ tftypes.Type, arguments object) tftypes.Value {
	attributes := map[string]tftypes.Value{}
	for key, attributeType := range typ.(tftypes.Object).AttributeTypes {
		attributes[key] = tftypes.NewValue(attributeType, nil)
	}

	for key, argument := range arguments {
		attributes[key] = toTerraform(argument)
	}

	return tftypes.NewValue(typ, attributes)
}

func isError(d *tfprotov6.Diagnostic) bool { return d.Severity == tfprotov6.DiagnosticSeverityError }

func formatDiagnostics(diags []*tfprotov6.Diagnostic) string {
	var lines []string
	for _, d := range diags {
		lines = append(lines, fmt.Sprintf("%s: %s", d.Severity, d.Summary), d.Detail)
	}

	return strings.Join(lines, "\n")
}

func encode(t *testing.T, typ tftypes.Type, v tftypes.Value) *tfprotov6.DynamicValue {
	t.Helper()

	encoded, err := tfprotov6.NewDynamicValue(typ, v)
	noError(t, err)

	return &encoded
}

// toTerraform converts a value. Any part of it may be a Terraform value already.
func toTerraform(v any) tftypes.Value {
	switch v := v.(type) {
	case tftypes.Value:
		return v
	case nil:
		return tftypes.NewValue(tftypes.DynamicPseudoType, nil)
	case string:
		return tftypes.NewValue(tftypes.String, v)
	case bool:
		return tftypes.NewValue(tftypes.Bool, v)
	case json.Number:
		return tftypes.NewValue(tftypes.Number, parseNumber(v))

	case tuple:
		elements := toTerraformSlice(v)

		types := make([]tftypes.Type, len(v))
		for i, element := range elements {
			types[i] = element.Type()
		}

		return tftypes.NewValue(tftypes.Tuple{ElementTypes: types}, elements)

	case object:
		if isUnknown(v) {
			return unknownOf(unknownTypes[v[unknownKey]])
		}

		types, attributes := map[string]tftypes.Type{}, map[string]tftypes.Value{}
		for key, element := range v {
			attributes[key] = toTerraform(element)
			types[key] = attributes[key].Type()
		}

		return tftypes.NewValue(tftypes.Object{AttributeTypes: types}, attributes)

	default:
		panic(fmt.Sprintf("unexpected value of type %T", v))
	}
}

func toTerraformSlice(elements []any) []tftypes.Value {
	converted := make([]tftypes.Value, len(elements))
	for i, element := range elements {
		converted[i] = toTerraform(element)
	}

	return converted
}

func stringSet(elements ...any) tftypes.Value {
	return tftypes.NewValue(tftypes.Set{ElementType: tftypes.String}, toTerraformSlice(elements))
}

func unknownOf(typ tftypes.Type) tftypes.Value { return tftypes.NewValue(typ, tftypes.UnknownValue) }

func isUnknown(v any) bool { return lookup(v, unknownKey) != nil }

func fromTerraform(t *testing.T, v tftypes.Value) any {
	t.Helper()

	switch typ := v.Type(); {
	case !v.IsKnown():
		return unknownResult
	case v.IsNull():
		return nil
	case typ.Is(tftypes.String):
		return as[string](t, v)
	case typ.Is(tftypes.Bool):
		return as[bool](t, v)
	case typ.Is(tftypes.Number):
		n := as[big.Float](t, v)
		return json.Number(n.Text('f', -1))

	case typ.Is(tftypes.Object{}), typ.Is(tftypes.Map{}):
		attributes := object{}
		for key, element := range as[map[string]tftypes.Value](t, v) {
			attributes[key] = fromTerraform(t, element)
		}

		return attributes

	default:
		elements := tuple{}
		for _, element := range as[[]tftypes.Value](t, v) {
			elements = append(elements, fromTerraform(t, element))
		}

		return elements
	}
}

func as[T any](t *testing.T, v tftypes.Value) T {
	t.Helper()

	var result T
	noError(t, v.As(&result))

	return result
}

// parseNumber parses a number as Terraform does.
func parseNumber(n json.Number) *big.Float {
	f, _, err := big.ParseFloat(string(n), 10, 512, big.ToNearestEven)
	if err != nil {
		panic(err)
	}

	return f
}

// lookup returns the value below a sequence of keys, or nil.
func lookup(v any, keys ...string) any {
	for _, key := range keys {
		attributes, _ := v.(object)
		v = attributes[key]
	}

	return v
}

// equateNumbers ignores the notation of numbers.
var equateNumbers = cmp.Comparer(func(a, b json.Number) bool { return parseNumber(a).Cmp(parseNumber(b)) == 0 })

func checkEqual(t *testing.T, got, want any) {
	t.Helper()

	if diff := cmp.Diff(want, got, equateNumbers); diff != "" {
		t.Errorf("mismatch (-want +got):\n%s", diff)
	}
}

func noError(t *testing.T, err error) {
	t.Helper()

	if err != nil {
		t.Fatal(err)
	}
}
