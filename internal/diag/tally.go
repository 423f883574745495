// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package diag

import (
	"maps"
	"slices"
)

// A Tally records in which environments each diagnostic occurs. Diagnostics that print the same
// line count as one. The zero Tally is empty.
type Tally struct {
	diags        Diagnostics
	environments map[string]map[string]bool // by line
}

// Add records that d occurs in the environment with the given name. The name "" means that d occurs
// regardless of the environment.
func (t *Tally) Add(d *Diagnostic, environment string) {
	if t.environments == nil {
		t.environments = map[string]map[string]bool{}
	}

	line := d.Error()
	if t.environments[line] == nil {
		t.environments[line] = map[string]bool{}
		t.diags = append(t.diags, d)
	}

	t.environments[line][environment] = true
}

// Diagnostics returns the distinct diagnostics, in the order in which they were added.
func (t *Tally) Diagnostics() Diagnostics { return t.diags }

// Qualify returns a copy of d that names its environments if they are fewer than total, and
// otherwise d itself.
func (t *Tally) Qualify(d *Diagnostic, total int) *Diagnostic {
	environments := t.environments[d.Error()]
	if environments[""] || len(environments) >= total {
		return d
	}

	d = d.Clone()
	d.Environments = slices.Sorted(maps.Keys(environments))

	return d
}
