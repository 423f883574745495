// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

// Download writes the OpenTofu executable for this platform to standard output, after it has
// verified the checksum of the release and OpenTofu's signature on that checksum.
//
// Usage:
//
//	download VERSION
package main

import (
	"context"
	"fmt"
	"log"
	"net"
	"net/http"
	"os"
	"time"

	"github.com/opentofu/tofudl"
)

// idleTimeout limits how long a server may be silent. There is no limit on the whole download, so
// that a slow network succeeds while a blocked one fails quickly.
const idleTimeout = 5 * time.Second

func main() {
	log.SetFlags(0)

	if len(os.Args) != 2 {
		log.Fatal("usage: download VERSION")
	}

	executable, err := download(context.Background(), os.Args[1], tofudl.ConfigHTTPClient(newClient(idleTimeout)))
	if err != nil {
		log.Fatal(err)
	}

	if _, err := os.Stdout.Write(executable); err != nil {
		log.Fatal(err)
	}
}

// download returns the executable of an OpenTofu version such as "1.12.6". It returns an error if
// the release is unavailable, or if its checksum or signature does not match.
func download(ctx context.Context, version string, config ...tofudl.ConfigOpt) ([]byte, error) {
	downloader, err := tofudl.New(config...)
	if err != nil {
		return nil, fmt.Errorf("configuring the download: %w", err)
	}

	executable, err := downloader.Download(ctx, tofudl.DownloadOptVersion(tofudl.Version(version)))
	if err != nil {
		return nil, fmt.Errorf("downloading OpenTofu %s: %w", version, err)
	}

	return executable, nil
}

// newClient returns a client whose requests fail if connecting, or any single read, takes longer
// than timeout.
func newClient(timeout time.Duration) *http.Client {
	dialer := net.Dialer{Timeout: timeout}

	dial := func(ctx context.Context, network, address string) (net.Conn, error) {
		conn, err := dialer.DialContext(ctx, network, address)
		if err != nil {
			return nil, err
		}

		return timeoutConn{Conn: conn, timeout: timeout}, nil
	}

	return &http.Client{Transport: &http.Transport{
		Proxy:             http.ProxyFromEnvironment,
		DialContext:       dial,
		DisableKeepAlives: true, // the time between two requests must not count as silence
	}}
}

// A timeoutConn is a connection on which each read has a time limit.
type timeoutConn struct {
	net.Conn

	timeout time.Duration
}

// Read implements [net.Conn].
func (c timeoutConn) Read(p []byte) (int, error) {
	if err := c.SetReadDeadline(time.Now().Add(c.timeout)); err != nil {
		return 0, err
	}

	return c.Conn.Read(p)
}
