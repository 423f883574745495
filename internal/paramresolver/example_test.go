// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package paramresolver_test

import (
	"fmt"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/paramresolver"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

func ExampleResolver() {
	resolver := paramresolver.Resolver{Context: value.Map{
		"resource": value.Map{
			"name":       value.String("orders"),
			"properties": value.Map{"size": value.String("L")},
		},
	}}

	resolved, diags := resolver.Resolve(value.Map{
		"name":     value.String("db-{{context.resource.name}}"),
		"replicas": value.String(`{{context.resource.properties.size == "S" ? 1 : 3}}`),
	})
	if diags.HasErrors() {
		fmt.Println(diags)
		return
	}

	fmt.Println(value.Format(resolved))
	// Output: map[name:db-orders replicas:3]
}

func ExampleResolver_diagnostics() {
	resolver := paramresolver.Resolver{Context: value.Map{}}

	_, diags := resolver.Resolve(value.Map{"server": value.String("db-{{context.resource.nmae}}")})
	for _, d := range diags {
		fmt.Printf("%s\n%s", d, d.Excerpt)
	}

	// Output:
	// server: context.resource has no "nmae". Did you mean "name"?
	//   {{context.resource.nmae}}
	//                      ^^^^
}
