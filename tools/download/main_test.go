// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package main

import (
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"strings"
	"testing"
	"time"

	"github.com/opentofu/tofudl"
	"github.com/opentofu/tofudl/mockmirror"
)

// The mock mirror has a single release.
const (
	mirrorVersion    = "1.0.0"
	mirrorExecutable = "executable"
)

func TestDownload(t *testing.T) {
	mirror := mockmirror.NewFromBinary(t, []byte(mirrorExecutable))

	got, err := download(t.Context(), mirrorVersion, intercept(t, mirror, ".unused", http.NotFound)...)
	if err != nil || string(got) != mirrorExecutable {
		t.Errorf("download() = %q, %v, want %q", got, err, mirrorExecutable)
	}
}

func TestDownloadFails(t *testing.T) {
	mirror := mockmirror.NewFromBinary(t, []byte(mirrorExecutable))

	respond := func(body string) http.HandlerFunc {
		return func(w http.ResponseWriter, _ *http.Request) { _, _ = w.Write([]byte(body)) }
	}
	hang := func(_ http.ResponseWriter, r *http.Request) { <-r.Context().Done() }
	stall := func(w http.ResponseWriter, r *http.Request) {
		_ = http.NewResponseController(w).Flush()

		hang(w, r)
	}

	tests := map[string]struct {
		suffix  string
		handler http.HandlerFunc
		want    string
	}{
		"altered archive":      {".tar.gz", respond("altered"), "invalid checksum"},
		"altered checksums":    {"SHA256SUMS", respond("altered"), "Signature verification failed"},
		"only another version": {"api.json", respond(`{"versions": [{"id": "1.1.0"}]}`), "No such version"},
		"no response":          {"api.json", hang, "timeout"},
		"stalled response":     {"SHA256SUMS", stall, "timeout"},
	}

	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			t.Parallel()

			got, err := download(t.Context(), mirrorVersion, intercept(t, mirror, test.suffix, test.handler)...)
			if err == nil || !strings.Contains(err.Error(), test.want) {
				t.Errorf("download() = %q, %v, want an error that contains %q", got, err, test.want)
			}
		})
	}
}

// intercept returns the configuration for a server that forwards requests to mirror, except that
// handler serves the paths that end in suffix.
func intercept(t *testing.T, mirror mockmirror.Mirror, suffix string, handler http.HandlerFunc) []tofudl.ConfigOpt {
	t.Helper()

	target, err := url.Parse(strings.TrimSuffix(mirror.APIURL(), "/api.json"))
	if err != nil {
		t.Fatal(err)
	}

	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if strings.HasSuffix(r.URL.Path, suffix) {
			handler(w, r)
		} else {
			httputil.NewSingleHostReverseProxy(target).ServeHTTP(w, r)
		}
	}))
	t.Cleanup(server.Close)

	return []tofudl.ConfigOpt{
		tofudl.ConfigGPGKey(mirror.GPGKey()),
		tofudl.ConfigAPIURL(server.URL + "/api.json"),
		tofudl.ConfigDownloadMirrorURLTemplate(server.URL + "/v{{ .Version }}/{{ .Artifact }}"),
		tofudl.ConfigHTTPClient(newClient(2 * time.Second)),
	}
}
