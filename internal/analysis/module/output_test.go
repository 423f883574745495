// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package module_test

import (
	"testing"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/module"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

func TestShapeOfResult(t *testing.T) {
	terraform := func(v string) string { return `output "result" { value = ` + v + " }" }
	template := func(v string) string { return `{"outputs": {"result": {"value": ` + v + "}}}" }

	// The results say whether the values may have a host, and a port.
	for want, sources := range map[[2]bool][]string{
		{true, false}: {
			terraform("{ Values = { host = var.a } }"), template(`{"values": {"host": "[a()]"}}`),
			"output result object = { values: { host: 'h' } }",
		},
		{true, true}: {
			terraform("local.a"), terraform("{ values = { (var.a) = 1 } }"), terraform("{ (1) = 1 }"),
			terraform(`{ "a${var.a}" = 1 }`), template(`"[a()]"`), template(`{"copy": []}`), template(`{"[a()]": 1}`),
			"param a object = {}\noutput result object = a",
		},
		{false, false}: {terraform("{ secrets = { host = 1 } }"), template("{}"), `output "result" {}`},
	} {
		for _, code := range sources {
			values := parse(t, source.NewFile("", code)).Outputs[module.ResultOutput].Field("values")
			mayHave := func(key string) bool { return !value.IsNull(value.Lookup(values, key)) }

			if got := [2]bool{mayHave("host"), mayHave("port")}; got != want {
				t.Errorf("%s: got %v, want %v", code, got, want)
			}
		}
	}
}

func TestSensitiveInputsAndOutputs(t *testing.T) {
	const definitions = `{"a": {"$ref": "#/definitions/s"}, "b": {"type": "string"}}`

	for _, code := range []string{
		"@secure()\nparam a string\nparam b string\n@secure()\noutput a string = a\noutput b string = b",
		"variable a { sensitive = true }\nvariable b { sensitive = false }\noutput a { sensitive = true }\noutput b {}",
		`{"definitions": {"s": {"type": "SecureString"}}, "parameters": ` + definitions +
			`, "outputs": ` + definitions + "}",
	} {
		m := parse(t, source.NewFile("", code))
		if !m.Inputs["a"].Sensitive || !m.Outputs["a"].Sensitive ||
			m.Inputs["b"].Sensitive || m.Outputs["b"].Sensitive {
			t.Errorf("%s: want only the input a and the output a to be sensitive", code)
		}
	}
}
