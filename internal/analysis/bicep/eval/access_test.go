// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package eval_test

import (
	"testing"
)

var accessTests = []exprTest{
	{"object.a", "1"},
	{"object['c-d'].e[1]", "2"},
	{"settings.zones[0]", `"1"`},
	{"object.?a", "1"},
	{"object.?x", "null"},
	{"object[?'x']", "null"},
	{"array[?9]", "null"},
	{"array.?x", "null"},
	{"object.?x.?y ?? 'z'", `"z"`},
	{"object!.a", "1"},
	{"object.?x.y", "null"},
}

func TestAccess(t *testing.T) { runExprTests(t, accessTests) }
