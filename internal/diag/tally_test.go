// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package diag_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
)

func TestTally(t *testing.T) {
	var tally diag.Tally
	for i, environments := range []string{"a,a", "b,a", "c,a,b", "a,b,c,d", "a,"} {
		for environment := range strings.SplitSeq(environments, ",") {
			tally.Add(diag.Newf("%d.", i), environment)
		}
	}

	const only = " This applies only in "
	want := []string{only + `"a".`, only + `"a" and "b".`, only + `"a", "b" and "c".`, "", ""}

	var got []string
	for _, d := range tally.Diagnostics() {
		got = append(got, strings.TrimPrefix(tally.Qualify(d, 4).Text(), d.Text()))
	}

	if !slices.Equal(got, want) {
		t.Errorf("Qualify() adds %q, want %q", got, want)
	}
}
