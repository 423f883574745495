// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package value_test

import (
	"testing"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

func TestPath(t *testing.T) {
	database := value.PathOf("databases").Item(0)

	tests := []struct {
		path *value.Path
		want string
	}{
		{nil, ""},
		{database.Child("name"), "databases[0].name"},
		{value.PathOf("tags", "a.b", "c-d"), `tags["a.b"].c-d`},
		{value.PathOf("a b", "1", "größe"), `"a b"["1"].größe`},
		{value.PathOf("a").Join(database).Join(value.PathOf("tags", "b")), "a.databases[0].tags.b"},
		{value.PathOf("a").Join(database).Tail(), "databases[0]"},
		{value.PathOf(database.Root(), value.PathOf().Tail().Root()), `databases[""]`},
	}

	for _, test := range tests {
		if got := test.path.String(); got != test.want {
			t.Errorf("String() = %q, want %q", got, test.want)
		}
	}
}
