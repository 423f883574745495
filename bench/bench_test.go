// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

// Package bench_test compares the resolver with other expression engines, and measures how its cost
// grows. README.md explains why the comparison is fair.
package bench_test

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/paramresolver"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// Several languages share these expressions.
const (
	path        = `context.resource.properties.storage.tier`
	conditional = `context.resource.properties.size == "S" ? "B1ms" : ` +
		`context.resource.properties.size == "M" ? "D2ds_v5" : "D4ds_v5"`
	concatenation = `"psql-" + context.application.name + "-" + context.environment.name`
)

// A workload is a path, a conditional and a concatenation in one language.
type workload [3]string

var ours = workload{
	"{{" + path + "}}",
	"{{" + conditional + "}}",
	"psql-{{context.application.name}}-{{context.environment.name}}",
}

// parameters returns n parameters that cycle through the workload.
func (w workload) parameters(n int) map[string]string {
	parameters := make(map[string]string, n)
	for i := range n {
		parameters[fmt.Sprint("parameter", i)] = w[i%len(w)]
	}

	return parameters
}

func newContext(extraProperties int) map[string]any {
	properties := map[string]any{"size": "L", "storage": map[string]any{"tier": "P15"}}
	for i := range extraProperties {
		properties[fmt.Sprint("property", i)] = "a value"
	}

	return map[string]any{
		"resource":    map[string]any{"name": "orders", "properties": properties},
		"application": map[string]any{"name": "shop"},
		"environment": map[string]any{"name": "production"},
	}
}

// A job is the input of the resolver, converted before the clock starts.
type job struct {
	resolver   paramresolver.Resolver
	parameters value.Map
}

func newJob(parameters map[string]string, extraProperties int) job {
	values := value.Map{}
	for name, source := range parameters {
		values[name] = value.String(source)
	}

	return job{resolver: paramresolver.Resolver{Context: value.From(newContext(extraProperties))}, parameters: values}
}

func (j job) run() error {
	_, diags := j.resolver.Resolve(j.parameters)
	if len(diags) > 0 {
		return diags[0]
	}

	return nil
}

func TestSameResults(t *testing.T) {
	want := map[string]any{"parameter0": "P15", "parameter1": "D4ds_v5", "parameter2": "psql-shop-production"}
	j := newJob(ours.parameters(len(want)), 0)

	resolved, diags := j.resolver.Resolve(j.parameters)
	if len(diags) > 0 || !value.Equal(resolved, value.From(want)) {
		t.Errorf("paramresolver returns %v, %v, want %v", resolved, diags, want)
	}

	for _, e := range engines(t) {
		got, err := e.resolve(e.workload.parameters(len(want)))
		if err != nil || fmt.Sprint(got) != fmt.Sprint(want) {
			t.Errorf("%s returns %v, %v, want %v", e.name, got, err, want)
		}
	}
}

// measure runs a sub-benchmark and returns its nanoseconds per operation. Unless baseline is 0, it
// also reports them as a multiple of baseline, in the given unit.
func measure(b *testing.B, name string, baseline float64, unit string, run func() error) float64 {
	b.Helper()

	var nanoseconds float64

	b.Run(name, func(b *testing.B) {
		b.ReportAllocs()

		for b.Loop() {
			if err := run(); err != nil {
				b.Fatal(err)
			}
		}

		nanoseconds = float64(b.Elapsed()) / float64(b.N)
		if baseline > 0 {
			b.ReportMetric(nanoseconds/baseline, unit)
		}
	})

	return nanoseconds
}

func BenchmarkPeers(b *testing.B) {
	for _, n := range []int{10, 1000} {
		prefix := fmt.Sprintf("parameters=%d/", n)
		baseline := measure(b, prefix+"paramresolver", 0, "", newJob(ours.parameters(n), 0).run)

		for _, e := range engines(b) {
			parameters := e.workload.parameters(n)

			measure(b, prefix+e.name, baseline, "times-ours", func() error {
				_, err := e.resolve(parameters)
				return err
			})
		}
	}
}

// BenchmarkGrowth scales one dimension of the input at a time by factors of ten.
func BenchmarkGrowth(b *testing.B) {
	dimensions := map[string]func(n int) job{
		"parameters":  func(n int) job { return newJob(ours.parameters(n), 0) },
		"properties":  func(n int) job { return newJob(ours.parameters(10), n) },
		"expressions": func(n int) job { return newJob(map[string]string{"a": strings.Repeat(ours[0]+" ", n)}, 0) },
		"unset":       func(n int) job { return newJob(unsetTests(n), n) },
	}

	for _, name := range slices.Sorted(maps.Keys(dimensions)) {
		var previous float64
		for _, n := range []int{100, 1000, 10000} {
			previous = measure(b, fmt.Sprintf("%s=%d", name, n), previous, "times-previous", dimensions[name](n).run)
		}
	}
}

// unsetTests returns n parameters, each of which tests another property that is not set.
func unsetTests(n int) map[string]string {
	parameters := make(map[string]string, n)
	for i := range n {
		parameters[fmt.Sprint("parameter", i)] = fmt.Sprintf("{{context.resource.properties.property%d == null}}", n+i)
	}

	return parameters
}

// BenchmarkLongExpression measures the error for an expression that is far over Radius's limit.
func BenchmarkLongExpression(b *testing.B) {
	const operand = path + ` == "S" || `

	var previous float64

	for _, size := range []int{50_000, 500_000, 5_000_000} {
		j := newJob(map[string]string{"a": "{{" + strings.Repeat(operand, size/len(operand)) + "true}}"}, 0)

		previous = measure(b, fmt.Sprint("bytes=", size), previous, "times-previous", func() error {
			if j.run() == nil {
				return errors.New("the expression was accepted")
			}

			return nil
		})
	}
}
