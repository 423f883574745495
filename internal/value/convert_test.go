// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package value_test

import (
	"encoding/json"
	"fmt"
	"math/big"
	"strings"
	"testing"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// Radius decodes values from JSON, and prints them with package fmt.
func TestFormat(t *testing.T) {
	documents := []string{
		`""`, `"a b"`, "true", "null",
		"0", "-1", "999999", "1000000", "1048576", "20971520", "0.1", "-0.000001", "8.0", "1e21",
		"9007199254740993", "123456789012345678901234567890",
		"[]", `["a", 1, null, [true]]`, "{}", `{"b": 1000000, "a": {"": []}}`,
	}

	for _, document := range documents {
		var rounded, exact any
		if err := json.Unmarshal([]byte(document), &rounded); err != nil {
			t.Fatal(err)
		}

		decoder := json.NewDecoder(strings.NewReader(document))
		decoder.UseNumber()

		if err := decoder.Decode(&exact); err != nil {
			t.Fatal(err)
		}

		for _, v := range []any{rounded, exact} {
			if got, want := value.Format(value.From(v)), fmt.Sprint(rounded); got != want {
				t.Errorf("Format(From(%#v)) = %q, want %q", v, got, want)
			}
		}
	}
}

func TestFormatIntLiteral(t *testing.T) {
	if got, want := value.Format(value.IntLiteral(big.NewInt(1000000))), "1000000"; got != want {
		t.Errorf("Format() = %q, want %q", got, want)
	}
}

func TestFromRejectsOtherTypes(t *testing.T) {
	defer func() {
		if recover() == nil {
			t.Error("From did not panic")
		}
	}()

	value.From(map[string]any{"a": []map[string]any{}})
}
