// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package render

import (
	"slices"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/resourcetype"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/paramresolver"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// mayBeSensitive reports whether the value at a path of the properties may be or contain a secret.
func (r *resource) mayBeSensitive(path *value.Path) bool {
	if r.schema == nil {
		return !resourcetype.IsCommon(path.Root())
	}

	return r.schema.At(path).HasSensitive()
}

// readsSensitive reports whether a secret property may end up in a parameter. Those of connected
// resources cannot, because Radius does not store them.
func (c call) readsSensitive(written source.Node) bool {
	return slices.ContainsFunc(c.resultPaths(written), c.isSensitivePath)
}

func (c call) isSensitivePath(path *paramresolver.Path) bool {
	return path.Property != "" && path.Connection == "" && c.mayBeSensitive(c.propertyPath(path))
}

// markSensitiveLines marks the problems that are on a line with a sensitive value.
func (d *deployment) markSensitiveLines() {
	if len(d.problems) == 0 {
		return
	}

	type line struct {
		file   string
		number int
	}

	isSensitive := map[line]bool{}
	mark := func(rng diag.Range) {
		for number := rng.Start.Line; number <= rng.End.Line; number++ {
			isSensitive[line{rng.File, number}] = true
		}
	}

	for _, r := range d.resources {
		if !r.schema.HasSensitive() {
			continue
		}

		for path, n := range r.Body().Get("properties").Walk() {
			if n.Exists() && !n.IsObject() && !n.IsArray() && r.mayBeSensitive(path) {
				mark(n.Range)
			}
		}
	}

	for _, p := range d.problems {
		if p.Sensitive {
			isSensitive[line{p.Range.File, p.Range.Start.Line}] = true
		}
	}

	for i, p := range d.problems {
		if isSensitive[line{p.Range.File, p.Range.Start.Line}] {
			marked := p.Clone()
			marked.Sensitive, marked.Excerpt = true, diag.Excerpt{}
			d.problems[i].Diagnostic = marked
		}
	}
}
