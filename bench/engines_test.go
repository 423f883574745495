// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package bench_test

import (
	"fmt"
	"strings"
	"testing"
	"text/template"

	"cel.dev/cel-go/cel"
	"github.com/expr-lang/expr"
	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/itchyny/gojq"
	"github.com/zclconf/go-cty/cty"
)

// An engine is another expression language.
type engine struct {
	name     string
	workload workload

	// evaluate compiles an expression and evaluates it once.
	evaluate func(source string) (any, error)
}

func (e engine) resolve(parameters map[string]string) (map[string]any, error) {
	results := make(map[string]any, len(parameters))

	for name, source := range parameters {
		result, err := e.evaluate(source)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", source, err)
		}

		results[name] = result
	}

	return results, nil
}

func engines(tb testing.TB) []engine {
	tb.Helper()

	data := map[string]any{"context": newContext(0)}

	return []engine{templateEngine(data), jqEngine(data), exprEngine(data), hclEngine(data), celEngine(tb, data)}
}

func templateEngine(data map[string]any) engine {
	return engine{
		name: "text-template",
		workload: workload{
			`{{.context.resource.properties.storage.tier}}`,
			`{{if eq .context.resource.properties.size "S"}}B1ms` +
				`{{else if eq .context.resource.properties.size "M"}}D2ds_v5{{else}}D4ds_v5{{end}}`,
			`psql-{{.context.application.name}}-{{.context.environment.name}}`,
		},
		evaluate: func(source string) (any, error) {
			parsed, err := template.New("").Parse(source)
			if err != nil {
				return nil, err
			}

			var b strings.Builder
			err = parsed.Execute(&b, data)

			return b.String(), err
		},
	}
}

func jqEngine(data map[string]any) engine {
	return engine{
		name: "gojq",
		workload: workload{
			`.context.resource.properties.storage.tier`,
			`if .context.resource.properties.size == "S" then "B1ms" ` +
				`elif .context.resource.properties.size == "M" then "D2ds_v5" else "D4ds_v5" end`,
			`"psql-\(.context.application.name)-\(.context.environment.name)"`,
		},
		evaluate: func(source string) (any, error) {
			query, err := gojq.Parse(source)
			if err != nil {
				return nil, err
			}

			result, _ := query.Run(data).Next()
			if err, ok := result.(error); ok {
				return nil, err
			}

			return result, nil
		},
	}
}

func exprEngine(data map[string]any) engine {
	return engine{
		name:     "expr",
		workload: workload{path, conditional, concatenation},
		evaluate: func(source string) (any, error) { return expr.Eval(source, data) },
	}
}

func hclEngine(data map[string]any) engine {
	scope := &hcl.EvalContext{Variables: toCty(data).AsValueMap()}

	return engine{
		name:     "hcl",
		workload: workload{path, conditional, `"psql-${context.application.name}-${context.environment.name}"`},
		evaluate: func(source string) (any, error) {
			expression, diags := hclsyntax.ParseExpression([]byte(source), "", hcl.InitialPos)
			if diags.HasErrors() {
				return nil, diags
			}

			result, diags := expression.Value(scope)
			if diags.HasErrors() {
				return nil, diags
			}

			return result.AsString(), nil
		},
	}
}

func toCty(v any) cty.Value {
	object, ok := v.(map[string]any)
	if !ok {
		return cty.StringVal(fmt.Sprint(v))
	}

	attributes := map[string]cty.Value{}
	for name, element := range object {
		attributes[name] = toCty(element)
	}

	return cty.ObjectVal(attributes)
}

func celEngine(tb testing.TB, data map[string]any) engine {
	tb.Helper()

	environment, err := cel.NewEnv(cel.Variable("context", cel.DynType))
	if err != nil {
		tb.Fatal(err)
	}

	return engine{
		name:     "cel",
		workload: workload{path, conditional, concatenation},
		evaluate: func(source string) (any, error) {
			ast, issues := environment.Parse(source)
			if issues.Err() != nil {
				return nil, issues.Err()
			}

			program, err := environment.Program(ast)
			if err != nil {
				return nil, err
			}

			result, _, err := program.Eval(data)

			return result, err
		},
	}
}
