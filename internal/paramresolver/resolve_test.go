// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package paramresolver_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/exprcheck"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/paramresolver"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// An errorTest is an input that fails in an empty context, with ⟦ and ⟧ around the offending part.
type errorTest struct{ input, want string }

func runErrorTests(t *testing.T, tests []errorTest) {
	t.Helper()

	for _, test := range tests {
		t.Run(test.input, func(t *testing.T) {
			input := strings.NewReplacer("⟦", "", "⟧", "").Replace(test.input)

			_, diags := paramresolver.Resolver{Context: value.Map{}}.Resolve(value.String(input))
			if len(diags) != 1 || diags[0].Severity != diag.Error {
				t.Fatalf("got %v, want one error", diags)
			}

			span := diags[0].Excerpt.Span.Shift(diags[0].Excerpt.Offset)
			marked := input[:span.Start] + "⟦" + span.Of(input) + "⟧" + input[span.End:]

			if diff := cmp.Diff([]string{test.input, test.want}, []string{marked, diags[0].Text()}); diff != "" {
				t.Errorf("error differs (-want +got):\n%s", diff)
			}
		})
	}
}

func TestReferences(t *testing.T) {
	parameters := value.Map{
		"a": value.String("{{context.resource.name}}-{{$.size}}"),
		"b": value.List{value.String(`{{context.aws.region == "x" ? context.resource.name : 1}}`)},
	}
	want := []string{"context.aws.region", "context.resource.name"}

	paths, complete, diags := paramresolver.References(parameters)
	if !slices.Equal(paths, want) || !complete || diags != nil {
		t.Errorf("References() = %q, %t, %v, want %q, true and no errors", paths, complete, diags, want)
	}

	parameters["c"] = value.UnknownOf(value.KindString)
	parameters["d"] = value.String("{{context.}}")

	paths, complete, diags = paramresolver.References(parameters)
	if !slices.Equal(paths, want) || complete || len(diags) != 1 {
		t.Errorf("References() = %q, %t, %v, want %q, false and one error", paths, complete, diags, want)
	}
}

// FuzzResolve looks for inputs that cause a panic or a misplaced excerpt.
func FuzzResolve(f *testing.F) {
	f.Add(`a {{context.resource.properties.size == "S" ? context.a : !(1.5 || "}}")}} {{ .Values }} {`)

	f.Fuzz(func(t *testing.T, input string) {
		resolver := paramresolver.Resolver{Context: value.Map{}}
		_, diags := resolver.Resolve(value.String(input))

		resolver.StrictPaths = true
		_, strictDiags := resolver.Resolve(value.String(input))

		for _, d := range slices.Concat(diags, strictDiags, exprcheck.All(value.String(input), resolver.Read)) {
			excerpt := d.Excerpt
			isInInput := strings.HasPrefix(input[excerpt.Offset:], excerpt.Text)
			hasValidSpan := excerpt.Span.Start <= excerpt.Span.End && value.SpanOf(excerpt.Text).Contains(excerpt.Span)

			if !isInInput || !hasValidSpan {
				t.Fatalf("%q has the misplaced excerpt %#v", input, excerpt)
			}

			if d.Message == "" || excerpt.String() == "" {
				t.Errorf("%q has the incomplete diagnostic %#v", input, d)
			}
		}
	})
}

func TestIsReplacedByString(t *testing.T) {
	for text, want := range map[string]bool{
		"{{context.resource.id}}": true, " {{context.resource.id}}": false, " {{context.resource.properties.a}}": true,
	} {
		if got := paramresolver.Scan(text).IsReplacedBy(value.String("a")); got != want {
			t.Errorf("%q: IsReplacedBy() = %t, want %t", text, got, want)
		}
	}
}

func TestKindOfAnUnknownResult(t *testing.T) {
	properties := value.Map{"later": value.UnknownOf(value.KindBool)}
	resolver := paramresolver.Resolver{Context: value.Map{"resource": value.Map{"properties": properties}}}

	for branches, want := range map[string]value.Kind{
		`1 : 2`:                  value.KindNumber,
		`1 : null`:               value.KindNumber,
		`1 : context.aws.region`: value.KindNumber,
		`1 : "a"`:                value.KindAny,
	} {
		got, diags := resolver.Resolve(value.String("{{context.resource.properties.later ? " + branches + "}}"))
		if !value.IsUnknown(got) || got.Kind() != want {
			t.Errorf("%s: got %v with %v, want an unknown %v", branches, got, diags, want)
		}
	}
}

func TestNullEqualsOnlyNull(t *testing.T) {
	null := value.Null{}

	for _, other := range []value.Value{value.String(value.Format(null)), value.String(""), value.Bool(false)} {
		if paramresolver.LooseEqual(other, null) || paramresolver.LooseEqual(null, other) {
			t.Errorf("%#v equals null", other)
		}
	}
}
