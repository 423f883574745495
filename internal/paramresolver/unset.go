// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package paramresolver

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/recipecontext"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// This file explains why a path is not set. The value is often in the context under a similar name,
// or at another level.

// maxCompared is the number of keys up to which an unset key is compared with each of them. In a
// larger object only typos are found, through an index, so that the cost stays linear.
const maxCompared = 50

// An advisor finds fixes for the unset paths of one context.
type advisor struct {
	context value.Value
	keys    map[string]*keySet // by the path of the object, filled on demand
}

func newAdvisor(context value.Value) *advisor { return &advisor{context: context} }

// keysOf returns the keys that are set in the object at a path.
func (a *advisor) keysOf(path string, object value.Object) *keySet {
	if a.keys == nil {
		a.keys = map[string]*keySet{}
	}

	if a.keys[path] == nil {
		names := slices.DeleteFunc(object.Keys(), func(key string) bool { return value.IsNull(object.Get(key)) })
		a.keys[path] = &keySet{names: names}
	}

	return a.keys[path]
}

// A keySet holds the keys that are set in an object.
type keySet struct {
	names      []string         // sorted
	dictionary *diag.Dictionary // built on demand
}

func (s *keySet) isSmall() bool { return len(s.names) <= maxCompared }

func (s *keySet) has(key string) bool {
	_, found := slices.BinarySearch(s.names, key)
	return found
}

// misspelled returns the key of which name is a typo, or "".
func (s *keySet) misspelled(name string) string {
	if s.isSmall() {
		return diag.Misspelled(name, s.names)
	}

	if s.dictionary == nil {
		s.dictionary = diag.NewDictionary(s.names)
	}

	return s.dictionary.Misspelled(name)
}

// A deadEnd is the point at which a path leaves the context.
type deadEnd struct {
	parent   string   // the path of the last object that exists
	keys     []string // the rest of the path, starting with the key that is not set
	siblings *keySet  // the keys that are set in the object
	explicit bool     // whether the object has the key, with the value null
}

// findDeadEnd returns where a path leaves the context, or nil if it does not.
func (a *advisor) findDeadEnd(path *Path) *deadEnd {
	v, parent := a.context, "context"

	for keys := path.keys(); len(keys) > 0; keys = keys[1:] {
		object, ok := v.(value.Object)
		if !ok {
			return nil
		}

		v = object.Get(keys[0])
		if value.IsNull(v) {
			return &deadEnd{parent: parent, keys: keys, siblings: a.keysOf(parent, object), explicit: v != nil}
		}

		parent += "." + keys[0]
	}

	return nil
}

// A fix is the likely remedy for an unset path: either advice or a name to use.
type fix struct{ advice, suggestion string }

// diagnostic returns an error about path that states the problem and the fix.
func (f fix) diagnostic(path *Path, problem string) *diag.Diagnostic {
	d := errorAt(path.Span(), "%s", problem)
	d.Advice, d.Suggestion = f.advice, f.suggestion

	return d
}

// hintForRequired looks for a fix for an unset path that must have a value.
func (a *advisor) hintForRequired(path *Path) (fix, bool) {
	end := a.findDeadEnd(path)
	if end == nil {
		return fix{}, false
	}

	similar := end.misspelling()
	if !end.siblings.isSmall() {
		return end.fix(similar)
	}

	f, ok := end.fix(cmp.Or(similar, diag.Closest(end.keys[0], end.siblings.names)))
	if !ok && end.parent == recipecontext.ConnectionsPath && len(end.siblings.names) > 0 {
		names := diag.QuotedList(end.siblings.names, "and")
		return fix{advice: fmt.Sprintf("The connections of the resource are %s.", names)}, true
	}

	return f, ok
}

// hintForOptional looks for a fix for an unset path that may be null on purpose, and so requires
// stronger evidence than [advisor.hintForRequired].
func (a *advisor) hintForOptional(path *Path) (fix, bool) {
	end := a.findDeadEnd(path)
	if end == nil || end.explicit {
		return fix{}, false
	}

	return end.fix(end.misspelling())
}

// misspelling returns the sibling that is very likely meant to be the unset key, or "".
func (e *deadEnd) misspelling() string {
	valid, fixed := recipecontext.Keys(e.parent)

	// A key that Radius does not define is of no use, so less evidence suffices.
	if fixed && e.siblings.isSmall() {
		for _, sibling := range e.siblings.names {
			if !slices.Contains(valid, sibling) && diag.Resembles(sibling, e.keys[0]) {
				return sibling
			}
		}
	}

	return e.siblings.misspelled(e.keys[0])
}

// fix returns the fix, given the sibling that resembles the unset key, if any.
func (e *deadEnd) fix(similar string) (fix, bool) {
	valid, fixed := recipecontext.Keys(e.parent)
	owner, key := subject(e.parent), diag.Quote(e.keys[0])
	skipsLevel := len(e.keys) > 1 && e.siblings.has(e.keys[1]) && !slices.Contains(valid, e.keys[1])

	switch {
	case e.parent == "context" && e.siblings.has("context"):
		return fix{advice: "You passed an object that contains the context. " +
			`Pass its "context" attribute instead.`}, true
	case fixed && similar != "":
		return fix{advice: fmt.Sprintf("%s has %s: rename it to %s.", owner, diag.Quote(similar), key)}, true
	case fixed && skipsLevel:
		return fix{advice: fmt.Sprintf("%s has %s at the wrong level: "+
			"move that key into %s.", owner, diag.Quote(e.keys[1]), key)}, true
	default:
		return fix{suggestion: similar}, similar != ""
	}
}
