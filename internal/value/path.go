// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package value

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
)

// A Path is the sequence of keys and indexes that leads from a value to one nested in it. The nil
// Path refers to the value itself. Paths are immutable and share their prefixes.
type Path struct {
	// Parent is the path without its last step.
	Parent *Path

	// Step is the last step.
	Step
}

// A Step selects an element of a collection.
type Step struct {
	IsIndex bool
	Key     string // the object key, unless IsIndex
	Index   int    // the array index, if IsIndex
}

// PathOf returns the path that consists of the given object keys.
func PathOf(keys ...string) *Path {
	var p *Path
	for _, key := range keys {
		p = p.Child(key)
	}

	return p
}

// Child returns p extended by an object key.
func (p *Path) Child(key string) *Path { return &Path{p, Step{Key: key}} }

// Item returns p extended by an array index.
func (p *Path) Item(index int) *Path { return &Path{p, Step{IsIndex: true, Index: index}} }

// Join returns p extended by all steps of other.
func (p *Path) Join(other *Path) *Path {
	for _, step := range other.Steps() {
		p = &Path{p, step}
	}

	return p
}

// Steps returns the steps of p, outermost first.
func (p *Path) Steps() []Step {
	var steps []Step
	for ; p != nil; p = p.Parent {
		steps = append(steps, p.Step)
	}

	slices.Reverse(steps)

	return steps
}

// Root returns the key of the first step, or "" for the nil path.
func (p *Path) Root() string {
	if p == nil {
		return ""
	}

	return p.Steps()[0].Key
}

// Tail returns p without its first step.
func (p *Path) Tail() *Path {
	if p == nil || p.Parent == nil {
		return nil
	}

	return &Path{p.Parent.Tail(), p.Step}
}

var identifier = regexp.MustCompile(`^[\pL_][\pL\pN_-]*$`)

// String formats p in Terraform syntax, as in databases[0].name or tags["a.b"].
func (p *Path) String() string {
	var b strings.Builder

	for i, step := range p.Steps() {
		switch {
		case step.IsIndex:
			fmt.Fprintf(&b, "[%d]", step.Index)
		case identifier.MatchString(step.Key):
			if i > 0 {
				b.WriteByte('.')
			}
			b.WriteString(step.Key)
		case i == 0:
			fmt.Fprintf(&b, "%q", step.Key)
		default:
			fmt.Fprintf(&b, "[%q]", step.Key)
		}
	}

	return b.String()
}
