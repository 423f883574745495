// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package e2e_test

import (
	"os"
	"os/exec"
	"runtime"
	"testing"
)

// A maintainer's keyring often has a personal key of the default type beside the release key.
func TestReleaseNeedsAnRSASignature(t *testing.T) {
	t.Parallel()

	if _, err := exec.LookPath("gpg"); err != nil || runtime.GOOS != "linux" {
		t.Skip("This needs GnuPG on Linux, where releases are made.")
	}

	w := workstation{dir: ".", env: append(os.Environ(),
		"LC_ALL=C", "GNUPGHOME="+t.TempDir(), "RELEASE="+t.TempDir())}
	defer w.mustRun(t, "gpgconf --kill all")

	w.mustRun(t, `gpg --batch --passphrase '' --quick-generate-key personal@example.com ed25519
gpg --batch --passphrase '' --quick-generate-key release@example.com rsa2048
echo checksums >"$RELEASE/a_SHA256SUMS"`)

	const check = `scripts/check-signature "$RELEASE"`

	signWith := func(key string) string {
		return "gpg --batch --yes --local-user " + key + ` --detach-sign "$RELEASE/a_SHA256SUMS"` + "\n"
	}

	w.mustFail(t, signWith("personal@example.com")+check, "The signature is not RSA")
	w.mustRun(t, signWith("release@example.com")+check)
	w.mustFail(t, `echo changed >"$RELEASE/a_SHA256SUMS"`+"\n"+check, "BAD signature")
}
