// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package value_test

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

func TestPartialString(t *testing.T) {
	reason := errors.New("not deployed")
	host := &value.Deferred{Source: "${host}", Reason: reason}
	url := value.Concat(value.String("https://"), value.Concat(host, value.String("/db")))

	text, _ := value.TextOf(url)
	if got, want := text.Masked(), "https://_______/db"; got != want {
		t.Fatalf("Masked() = %q, want %q", got, want)
	}

	tests := []struct {
		name      string
		got, want value.Value
	}{
		{"slice without a gap", text.Slice(value.SpanOf("https")).Value(), value.String("https")},
		{
			"slice with a gap",
			text.Slice(value.Span{Start: 7, End: 16}).Value(),
			&value.Deferred{
				Source: "/${host}/",
				Gaps:   []value.Gap{{Span: value.Span{Start: 1, End: 8}, Reason: reason}},
				Type:   value.KindString,
				Reason: reason,
			},
		},
		{"unknown part", value.Concat(url, value.UnknownOf(value.KindAny)), value.UnknownOf(value.KindString)},
	}

	for _, test := range tests {
		if diff := cmp.Diff(test.want, test.got, cmpopts.EquateErrors()); diff != "" {
			t.Errorf("%s differs (-want +got):\n%s", test.name, diff)
		}
	}
}

func TestSpanRelations(t *testing.T) {
	const text, middle = "abcde", "bcd"
	span := value.SpanOf(middle).Shift(1)

	for end := range len(text) + 1 {
		for start := range end {
			other, part := value.Span{Start: start, End: end}, text[start:end]
			overlaps, contains := span.Overlaps(other), span.Contains(other)
			if overlaps != strings.ContainsAny(middle, part) || contains != strings.Contains(middle, part) {
				t.Errorf("%q and %q: Overlaps() = %t, Contains() = %t", middle, part, overlaps, contains)
			}
		}
	}
}

func TestConcatHasEachReasonOnce(t *testing.T) {
	a, b := &value.Deferred{Reason: errors.New("a")}, &value.Deferred{Reason: errors.New("b")}
	root := value.Map{"first": value.Concat(a, value.Concat(b, a)), "second": b}

	if got := value.Reasons(value.FirstReason(root)); !slices.Equal(got, []error{a.Reason, b.Reason}) {
		t.Errorf("reasons = %q, want a and b", got)
	}
}
