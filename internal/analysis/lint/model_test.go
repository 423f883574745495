// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package lint_test

import (
	"fmt"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/matrix"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/schema"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/paramresolver"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/recipecontext"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// The rules and the matrix try only a few values for each property. The tests in this file compare
// their conclusions with what the resolver returns for every resource of a much larger, independent
// set.

// omitted stands for a property that a resource does not set.
var omitted value.Value

func stringList(all ...string) value.List {
	var list value.List
	for _, s := range all {
		list = append(list, value.String(s))
	}

	return list
}

func plus(list value.List, more ...value.Value) value.List { return slices.Concat(list, more) }

var (
	someStrings = stringList("x", "5432", "", "y")
	someNumbers = value.List{value.Int(5432), value.Int(0), value.Int(1), omitted}
	someBools   = value.List{value.Bool(true), value.Bool(false), omitted}

	// Radius accepts undeclared properties, so an object can be true in a condition although it has
	// none of the declared ones.
	someObjects = value.List{value.Map{}, value.Map{"undeclared": value.Bool(true)}, omitted}

	// propertyValues lists values for some properties of the type in testdata/stores.json.
	propertyValues = map[string]value.List{
		"size":               plus(stringList("S", "M", "L"), omitted),
		"edition":            stringList("basic", "full"),
		"region":             stringList("eu", "us"),
		"tier":               plus(stringList("free", "pro"), omitted),
		"memory":             {value.Int(512000), value.Int(1048576), omitted},
		"public":             someBools,
		"ha":                 someBools,
		"tls":                plus(someStrings, omitted),
		"port":               someNumbers,
		"database":           plus(someStrings, omitted),
		"label":              plus(someStrings, value.Null{}, omitted),
		"app.tier":           plus(someStrings, omitted),
		"tags.owner":         plus(someStrings, omitted),
		"config":             {value.Map{"limit": value.Int(1)}, omitted},
		"config.plan":        plus(stringList("low", "high"), omitted),
		"config.zone":        plus(someStrings, omitted),
		"network.cidr":       someStrings,
		"network.mtu":        someNumbers,
		"cache":              plus(someObjects, value.Null{}),
		"cache.ttl":          plus(someNumbers, value.Int(5)),
		"backup":             someObjects,
		"backup.enabled":     someBools,
		"backup.days":        plus(someNumbers, value.Int(7)),
		"backup.target":      someObjects,
		"backup.target.zone": plus(someStrings, value.String("a"), omitted),

		// These paths are invalid.
		"sise":         {omitted},
		"config.plam":  {omitted},
		"size.tier":    {omitted},
		"name.first.x": {omitted},
	}

	minimalResource = value.Map{
		"environment": value.String("e"),
		"note":        value.Null{}, "edition": value.String("full"),
		"mixed":        value.String("x"),
		"name":         value.String("n"),
		"region":       value.String("us"),
		"network":      value.Map{"cidr": value.String("x")},
		"service.name": value.String("s"),
		"password":     value.String("p"),
	}
)

func TestAllResources(t *testing.T) {
	// Random expressions rarely have these shapes.
	for _, expression := range []string{
		`$.cache.ttl == 1 ? 1 : $.cache`,
		`!$.backup.target && !$.backup.target ? "x" : $.backup.target.zone`,
	} {
		compareWithAllResources(t, expression)
	}

	rapid.Check(t, func(t *rapid.T) {
		names := rapid.SliceOfN(rapid.SampledFrom(slices.Sorted(maps.Keys(propertyValues))), 1, 3).Draw(t, "names")
		compareWithAllResources(t, drawExpression(t, names, 2))
	})
}

func compareWithAllResources(t rapid.TB, expression string) {
	parameter := "{{" + expand(expression) + "}}"

	references, _, _ := paramresolver.References(value.String(parameter))
	if len(references) == 0 {
		return
	}

	ws, offset := loadParameter(t, storesType, parameter)
	findings := lintParameter(t, ws)
	rows := value.MapOf(value.Lookup(matrix.Table(ws.Packs[0].Recipes, ws.Types), storesType))

	resources := allResources(ws.Types.Find(storesType, "").Schema, references)
	failures := 0

	for _, resource := range resources {
		want := resolve(resource, value.String(parameter))
		if value.IsNull(want) {
			failures++
		}

		for _, d := range findings {
			simplified := withoutDeadCode(parameter, d.Rule, spanOf(d, offset))
			if got := resolve(resource, value.String(simplified)); !value.Equal(got, want) {
				t.Fatalf("%s: %s\nbut without that code, %v gets %v instead of %v", expression, d, resource, got, want)
			}
		}

		cell := matrixCell(rows, resource)
		if got := resolve(resource, cell); cell == nil || !value.Equal(got, want) {
			t.Fatalf("%s: %v gets %v, but its cell is %v in %v", expression, resource, want, cell, rows)
		}
	}

	checkNullFindings(t, expression, findings, failures, len(resources))
}

func checkNullFindings(t rapid.TB, expression string, findings diag.Diagnostics, failures, total int) {
	reported := map[string]bool{}

	for _, d := range findings {
		if d.Severity == diag.Error && d.Rule != "always-null" {
			return // it supersedes the findings about null
		}

		reported[d.Rule] = true
	}

	saysNull := reported["always-null"] || reported["may-be-null"]
	overstates := reported["always-null"] && failures < total

	if saysNull != (failures > 0) || overstates {
		t.Fatalf("%s: null for %d of %d resources, but the findings are %v", expression, failures, total, findings)
	}
}

// resolve returns the resolved parameter for a resource, or null if resolving fails.
func resolve(resource, parameter value.Value) value.Value {
	resolver := paramresolver.Resolver{Context: value.Map{"resource": value.Map{"properties": resource}}}
	resolved, _ := resolver.Resolve(parameter)

	return resolved
}

// withoutDeadCode replaces the code that a finding calls useless. That must not change any result.
func withoutDeadCode(parameter, rule string, span value.Span) string {
	replacement := span.Of(parameter)

	switch rule {
	case "unreachable-branch":
		// A span may start or end inside parentheses.
		open := strings.Count(replacement, "(") - strings.Count(replacement, ")")
		replacement = strings.Repeat("(", max(open, 0)) + `"unreachable"` + strings.Repeat(")", max(-open, 0))
	case "never-null":
		replacement = strconv.FormatBool(strings.Contains(replacement, "!="))
	}

	// The condition keeps the string an expression if the last path is gone.
	body := parameter[len("{{"):span.Start] + replacement + parameter[span.End:]

	return "{{" + properties + "name == null ? null : " + body
}

func drawExpression(t *rapid.T, names []string, depth int) string {
	shape := rapid.IntRange(0, 3).Draw(t, "shape")
	if depth == 0 || shape == 0 {
		path := "$." + rapid.SampledFrom(names).Draw(t, "name")
		return rapid.SampledFrom([]string{`"x"`, `"a"`, "null", "5432", "true", path, path}).Draw(t, "result")
	}

	condition := drawCondition(t, names)
	if shape == 3 {
		condition += rapid.SampledFrom([]string{" && ", " || "}).Draw(t, "operator") + drawCondition(t, names)
	}

	return fmt.Sprintf("(%s ? %s : %s)",
		condition, drawExpression(t, names, depth-1), drawExpression(t, names, depth-1))
}

func drawCondition(t *rapid.T, names []string) string {
	name := rapid.SampledFrom(names).Draw(t, "name")
	path := "$." + name

	conditions := []string{path, "!" + path, path + " == null", path + " != null"}

	if _, isObject := propertyValues[name][0].(value.Object); !isObject {
		for _, v := range plus(propertyValues[name], value.String("x"), value.Int(5432)) {
			switch v.(type) {
			case value.String:
				conditions = append(conditions, fmt.Sprintf("%s == %q", path, v), fmt.Sprintf("%s != %q", path, v))
			case value.Number:
				conditions = append(conditions, path+" == "+value.Display(v), path+" != "+value.Display(v))
			}
		}
	}

	return rapid.SampledFrom(conditions).Draw(t, "condition")
}

// allResources returns the properties, with defaults, of every valid resource that varies in the
// given context paths and in the objects around them.
func allResources(s *schema.Schema, references []string) []value.Value {
	resources := []value.Value{minimalResource}

	for _, name := range slices.Sorted(maps.Keys(propertyValues)) {
		isAffected := func(reference string) bool { return recipecontext.IsWithin(reference, properties+name) }
		if !slices.ContainsFunc(references, isAffected) {
			continue
		}

		var varied []value.Value
		for _, resource := range resources {
			for _, v := range propertyValues[name] {
				varied = append(varied, withProperty(resource, keysOf(name), v))
			}
		}

		resources = varied
	}

	var valid []value.Value

	for _, resource := range resources {
		resource = s.ApplyDefaults(resource, schema.NullIsValue)
		violations := s.Validate(resource, schema.NullIsValue)
		if !slices.ContainsFunc(violations, schema.Violation.IsRejected) {
			valid = append(valid, resource)
		}
	}

	return valid
}

func keysOf(name string) []string {
	if name == "app.tier" { // the type declares it with the dot
		return []string{name}
	}

	return strings.Split(name, ".")
}

func withProperty(object value.Value, keys []string, v value.Value) value.Value {
	if v == nil {
		return object
	}

	if len(keys) > 1 {
		v = withProperty(value.Lookup(object, keys[0]), keys[1:], v)
	}

	return value.MapOf(object).With(value.Map{keys[0]: v})
}

// matrixCell returns the parameter in the most specific row whose label matches a resource, or nil.
func matrixCell(rows value.Map, resource value.Value) value.Value {
	var cell value.Value

	best := math.MaxInt
	for _, label := range rows.Keys() {
		if vagueness, ok := matchLabel(label, resource); ok && vagueness < best {
			cell, best = value.Lookup(rows[label], "p"), vagueness
		}
	}

	return cell
}

func matchLabel(label string, resource value.Value) (vagueness int, ok bool) {
	if label == "" {
		return 0, true
	}

	for part := range strings.SplitSeq(label, ", ") {
		name, want, _ := strings.Cut(part, " = ")
		v := value.Lookup(resource, keysOf(name)...)

		switch {
		case value.IsNull(v):
			if want != "null" {
				return 0, false
			}
		case want == "(other)" && paramresolver.Truthy(v):
			vagueness++
		case want == "(other)": // a false value may have a row of its own
			vagueness += 2
		case strings.Trim(want, `"`) != value.Display(v):
			return 0, false
		}
	}

	return vagueness, true
}

// TestAnyPath combines valid and invalid paths that the model above does not cover. Every finding
// must point into the parameter, and the matrix must have a row.
func TestAnyPath(t *testing.T) {
	operand := rapid.SampledFrom([]string{
		"$", "$.size", "$.size.tier.x", "$.sise.x", "$.service", "$.service.name", "$.service.name.x", "$.any",
		"$.any.x", "$.mixed", "$.mixed.x", "$.zones", "$.zones.x", "$.tags", "$.data.a.value", "$.data.a.b", "$.host",
		"$.secrets.url", "$.connections.db.source.x", "$.recipe.name", "$.status",
		"context.x", "context.resource.type", "context.environment.name", "context.resource.connections.db.id",
		"context.resource.connections.db.properties.x",
		"null", "true", `"S"`, `"${small}"`, "1", "1048576",
	})
	operator := rapid.SampledFrom([]string{
		" == ", " != ", " && ", " || ", " ? 1 : ", " ? null : ", " == null ? $.service.name : ", ` == "x" ? $.any.x : `,
	})
	negation := rapid.SampledFrom([]string{"", "!"})

	rapid.Check(t, func(t *rapid.T) {
		parts := []string{"{{", operand.Draw(t, "operand")}
		for range rapid.IntRange(0, 4).Draw(t, "operators") {
			parts = append(parts,
				operator.Draw(t, "operator"), negation.Draw(t, "negation"), operand.Draw(t, "operand"))
		}

		parameter := expand(strings.Join(parts, "")) + rapid.SampledFrom([]string{"}}", "}}B"}).Draw(t, "end")

		for _, resourceType := range []string{storesType, "Acme.Data/unknown"} {
			ws, offset := loadParameter(t, resourceType, parameter)

			for _, d := range lintParameter(t, ws) {
				if d.Rule != "unknown-type" && !value.SpanOf(parameter).Contains(spanOf(d, offset)) {
					t.Fatalf("%s: finding is outside the parameter: %s", parameter, d)
				}
			}

			if len(value.MapOf(value.Lookup(matrix.Table(ws.Packs[0].Recipes, ws.Types), resourceType))) == 0 {
				t.Fatalf("%s: the matrix is empty", parameter)
			}
		}
	})
}
