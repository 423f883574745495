// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package provider_test

import (
	"encoding/json"
	"math/big"
	"testing"

	"github.com/hashicorp/terraform-plugin-go/tftypes"
)

// A value keeps its type and all of its digits, unless a result does not fit the type.
func TestTypesArePreserved(t *testing.T) {
	const (
		name       = "{{context.resource.name}}"
		port       = "{{context.resource.properties.port}}"
		later      = "{{context.resource.properties.later}}"
		portNumber = json.Number("5432")
	)

	var (
		nullNumber     = tftypes.NewValue(tftypes.Number, nil)
		nullString     = tftypes.NewValue(tftypes.String, nil)
		emptyList      = tftypes.NewValue(tftypes.List{ElementType: tftypes.Bool}, []tftypes.Value{})
		largeInteger   = tftypes.NewValue(tftypes.Number, new(big.Float).SetUint64(18446744073709551557))
		partlyKnown    = mapOf(object{"b": tuple{unknownString}})
		unknownMap     = unknownOf(mapOf(object{"b": portNumber}).Type())
		unknownNumber  = unknownOf(tftypes.Number)
		unknownDynamic = unknownOf(tftypes.DynamicPseudoType)
	)

	nested := func(leaf tftypes.Type) any { return unknownOf(mapOf(object{"b": tuple{unknownOf(leaf)}}).Type()) }
	properties := object{"port": portNumber, "later": unknownDynamic, "map": unknownMap}

	tests := map[string]struct{ parameters, want any }{
		"map of strings":              {mapOf(name), mapOf("orders")},
		"map with another type":       {mapOf(port), object{"a": portNumber}},
		"map without expressions":     {mapOf(json.Number("0.1")), mapOf(json.Number("0.1"))},
		"list of strings":             {stringList(name, "b"), stringList("orders", "b")},
		"list with another type":      {stringList(port, "b"), tuple{portNumber, "b"}},
		"set of strings":              {stringSet(name, "b"), stringSet("orders", "b")},
		"set with another type":       {stringSet("b", port), tuple{"b", portNumber}},
		"null attribute":              {object{"a": nullNumber}, object{"a": nullNumber}},
		"null":                        {nullString, nullString},
		"empty list":                  {emptyList, emptyList},
		"integer with low precision":  {largeInteger, json.Number("18446744073709551557")},
		"unknown string":              {object{"a": unknownString}, object{"a": unknownDynamic}},
		"unknown number":              {object{"a": unknownNumber}, object{"a": unknownNumber}},
		"list with an unknown string": {stringList(unknownString, name), stringList(unknownString, "orders")},
		"set with an unknown string":  {stringSet(unknownString, name), unknownDynamic},

		"unknown strings in elements": {partlyKnown, partlyKnown},
		"map with an unknown result":  {mapOf(later), unknownDynamic},
		"list with an unknown result": {stringList(later), unknownDynamic},
		"mixed set with an unknown":   {stringSet(unknownString, port), unknownDynamic},
		"unknown without strings":     {nested(tftypes.Bool), nested(tftypes.Bool)},
		"unknown with strings":        {nested(tftypes.String), unknownDynamic},
		"element of an unknown":       {"{{context.resource.properties.map.a.b}}", unknownNumber},
	}

	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			got, err := callRaw(t, "resolve", contextWith(properties), test.parameters)
			if err != nil {
				t.Fatal(err.Text)
			}

			if want := toTerraform(test.want); !got.Equal(want) {
				t.Errorf("got %s, want %s", got, want)
			}
		})
	}
}

func stringList(elements ...any) tftypes.Value {
	return tftypes.NewValue(tftypes.List{ElementType: tftypes.String}, toTerraformSlice(elements))
}

func mapOf(element any) tftypes.Value {
	v := toTerraform(element)
	return tftypes.NewValue(tftypes.Map{ElementType: v.Type()}, map[string]tftypes.Value{"a": v})
}
