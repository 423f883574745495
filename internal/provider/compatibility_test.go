// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package provider_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/hashicorp/terraform-plugin-go/tfprotov6"
)

// stableSchema is what the compatibility policy in templates/index.md.tmpl covers. An optional
// argument or a computed attribute can be added. No line may change or disappear.
const stableSchema = `
data paramresolver_context api_version String optional
data paramresolver_context application_id String optional
data paramresolver_context aws_scope String optional
data paramresolver_context azure_scope String optional
data paramresolver_context connections Dynamic optional
data paramresolver_context context Dynamic computed sensitive
data paramresolver_context environment_id String required
data paramresolver_context kubernetes_namespace String optional
data paramresolver_context properties Dynamic optional
data paramresolver_context resource_id String required
data paramresolver_context resource_types Dynamic optional
data paramresolver_context sensitive_paths Set[String] computed
data paramresolver_parameters context Dynamic required sensitive
data paramresolver_parameters nonsensitive_parameters Set[String] optional
data paramresolver_parameters parameters Dynamic required
data paramresolver_parameters resolved Dynamic computed
data paramresolver_parameters sensitive_parameters Set[String] optional
data paramresolver_parameters sensitive_paths Set[String] optional
data paramresolver_parameters sensitive_resolved Dynamic computed sensitive
data paramresolver_parameters strict Bool optional
data paramresolver_parameters strict_paths Bool optional
ephemeral paramresolver_parameters context Dynamic required
ephemeral paramresolver_parameters parameters Dynamic required
ephemeral paramresolver_parameters resolved Dynamic computed
ephemeral paramresolver_parameters strict Bool optional
ephemeral paramresolver_parameters strict_paths Bool optional
function context(Dynamic unknown) Dynamic
function references(Dynamic null unknown) List[String]
function resolve(Dynamic unknown, Dynamic null unknown, ...Dynamic unknown) Dynamic`

func TestStableSchema(t *testing.T) {
	schema, err := newServer().GetProviderSchema(t.Context(), &tfprotov6.GetProviderSchemaRequest{})
	noError(t, err)

	lines := slices.Concat(
		describeSchemas("data", schema.DataSourceSchemas),
		describeSchemas("ephemeral", schema.EphemeralResourceSchemas),
	)

	for _, name := range []string{"context", "references", "resolve"} {
		lines = append(lines, describeFunction(name, schema.Functions[name]))
	}

	slices.Sort(lines)

	got := strings.NewReplacer("tftypes.", "", "PseudoType", "").Replace(strings.Join(lines, "\n"))
	checkEqual(t, "\n"+got, stableSchema)
}

func describeSchemas(kind string, schemas map[string]*tfprotov6.Schema) []string {
	var lines []string

	for name, schema := range schemas {
		for _, a := range schema.Block.Attributes {
			lines = append(lines, fmt.Sprintf("%s %s %s %s", kind, name, a.Name, a.Type)+
				wordIf(a.Required, "required")+wordIf(a.Optional, "optional")+
				wordIf(a.Computed, "computed")+wordIf(a.Sensitive, "sensitive"))
		}
	}

	return lines
}

func describeFunction(name string, f *tfprotov6.Function) string {
	describe := func(p *tfprotov6.FunctionParameter) string {
		return p.Type.String() + wordIf(p.AllowNullValue, "null") + wordIf(p.AllowUnknownValues, "unknown")
	}

	var parameters []string
	for _, p := range f.Parameters {
		parameters = append(parameters, describe(p))
	}

	if f.VariadicParameter != nil {
		parameters = append(parameters, "..."+describe(f.VariadicParameter))
	}

	return fmt.Sprintf("function %s(%s) %s", name, strings.Join(parameters, ", "), f.Return.Type)
}

func wordIf(condition bool, word string) string {
	if condition {
		return " " + word
	}

	return ""
}
