// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package cli

import (
	"runtime/metrics"
	"sync/atomic"
	"time"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
)

// limits lists how far metrics of the Go runtime may grow during a command. The total of all
// allocations stands in for time, so that a slow or busy machine does not fail a check.
var limits = []struct {
	metric        string
	base, perByte uint64
}{
	{metric: "/gc/heap/allocs:bytes", base: 384 << 20, perByte: 32 << 10},
	{metric: "/gc/heap/live:bytes", base: 60 << 20, perByte: 2 << 10},
	{metric: "/memory/classes/heap/stacks:bytes", base: 120 << 20},
}

const pollInterval = 5 * time.Millisecond

// A watchdog limits the work of a whole command, in proportion to the size of its files.
//
// The budgets of Bicep and YAML are exact and report a position, but each covers one evaluation.
// They see neither the product of resources, environments and recipes, nor the HCL library, which
// cannot be interrupted.
type watchdog struct {
	size atomic.Uint64 // of the files, in bytes
}

// fund raises the limits for files that have been read. It may be called during [watchdog.run].
func (w *watchdog) fund(files ...*source.File) {
	for _, file := range files {
		w.size.Add(uint64(len(file.Text)))
	}
}

// run returns the results of command, or an error as soon as a limit is exceeded. In that case the
// command keeps running until the process exits.
func (w *watchdog) run(command func() (int, error)) (int, error) {
	var (
		status int
		err    error
	)

	start, done := sampleMetrics(), make(chan struct{})

	go func() {
		status, err = command()

		close(done)
	}()

	for !w.isExceeded(start) {
		select {
		case <-done:
			return status, err
		case <-time.After(pollInterval):
		}
	}

	return exitFailure, diag.Newf("The files are too complex: they take far more work or memory than their size " +
		"accounts for. Use smaller loops, select an environment with -environment, " +
		"or simplify the variables of Terraform modules.")
}

// isExceeded reports whether a metric has grown beyond its limit since start.
func (w *watchdog) isExceeded(start []metrics.Sample) bool {
	for i, sample := range sampleMetrics() {
		allowance := limits[i].base + limits[i].perByte*w.size.Load()
		if sample.Value.Uint64() > start[i].Value.Uint64()+allowance {
			return true
		}
	}

	return false
}

// sampleMetrics returns the current value for each of [limits].
func sampleMetrics() []metrics.Sample {
	samples := make([]metrics.Sample, len(limits))
	for i, limit := range limits {
		samples[i].Name = limit.metric
	}

	metrics.Read(samples)

	return samples
}
