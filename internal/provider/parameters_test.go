// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package provider_test

import (
	"testing"
)

func TestResolveOptions(t *testing.T) {
	const suspicious, absent = "{context.resource.properties.n}", "{{context.resource.properties.other == 1}}"

	strict := object{"strict": true}

	for _, test := range []struct {
		parameter string
		options   tuple
		fails     bool
	}{
		{suspicious, tuple{strict}, true},
		{suspicious, tuple{strict, object{}}, true},
		{suspicious, tuple{strict, object{"strict": false}}, false},
		{suspicious, tuple{object{"strict": object{unknownKey: "dynamic"}}}, false},
		{absent, nil, false},
		{absent, tuple{object{"strict_paths": true}}, true},
		{"a", tuple{object{"strict": "true"}}, true},
		{"a", tuple{object{"other": true}}, true},
	} {
		arguments := append(tuple{contextWith(object{"n": true}), object{"p": test.parameter}}, test.options...)
		if _, err := callRaw(t, "resolve", arguments...); (err != nil) != test.fails {
			t.Errorf("%+v: error = %v", test, err)
		}
	}
}
