// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package value_test

import (
	"errors"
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
