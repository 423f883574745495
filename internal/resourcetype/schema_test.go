// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package resourcetype_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestSensitivePaths(t *testing.T) {
	const manifest = `{ namespace: A.B, types: { c: { apiVersions: { 2026-01-01: { schema: { properties: {
		password: { type: string, x-radius-sensitive: true },
		public: { type: string, x-radius-sensitive: false },
		login: { properties: { user: {}, key: { type: string, x-radius-sensitive: true } } },
		whole: { type: object, x-radius-sensitive: true, properties: { a: { x-radius-sensitive: true } } },
		data: { additionalProperties: { properties: { value: { type: string, x-radius-sensitive: true } } } },
		users: { properties: { all: { items: { properties: { key: { type: string, x-radius-sensitive: true } } } } } },
	} } } } } } }`

	got := loadType(t, manifest, "a.b/C").Schema.SensitivePaths("p")

	want := []string{"p.data", "p.login.key", "p.password", "p.users.all", "p.whole"}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("paths differ (-want +got):\n%s", diff)
	}
}
