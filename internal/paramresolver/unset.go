// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package paramresolver

import (
	"fmt"
	"slices"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/recipecontext"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// This file explains why a path is not set. The value is often in the context under a similar name,
// or at another level.

// A deadEnd is the point at which a path leaves the context.
type deadEnd struct {
	parent   string   // the path of the last object that exists
	keys     []string // the rest of the path, starting with the key that is not set
	siblings []string // the keys that are set in the object
	explicit bool     // whether the object has the key, with the value null
}

// findDeadEnd returns where a path leaves the context, or nil if it does not.
func findDeadEnd(context value.Value, path *Path) *deadEnd {
	v, parent := context, "context"

	for keys := path.keys(); len(keys) > 0; keys = keys[1:] {
		object, ok := v.(value.Object)
		if !ok {
			return nil
		}

		v = object.Get(keys[0])
		if value.IsNull(v) {
			siblings := slices.DeleteFunc(object.Keys(), func(key string) bool { return value.IsNull(object.Get(key)) })
			return &deadEnd{parent: parent, keys: keys, siblings: siblings, explicit: v != nil}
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
func hintForRequired(context value.Value, path *Path) (fix, bool) {
	end := findDeadEnd(context, path)
	if end == nil {
		return fix{}, false
	}

	f, ok := end.fix(diag.Closest(end.keys[0], end.siblings))
	if !ok && end.parent == recipecontext.ConnectionsPath && len(end.siblings) > 0 {
		names := diag.QuotedList(end.siblings, "and")
		return fix{advice: fmt.Sprintf("The connections of the resource are %s.", names)}, true
	}

	return f, ok
}

// hintForOptional looks for a fix for an unset path that may be null on purpose, and so requires
// stronger evidence than [hintForRequired].
func hintForOptional(context value.Value, path *Path) (fix, bool) {
	end := findDeadEnd(context, path)
	if end == nil || end.explicit {
		return fix{}, false
	}

	return end.fix(diag.Misspelled(end.keys[0], end.siblings))
}

// fix returns the fix, given the sibling that resembles the unset key, if any.
func (e *deadEnd) fix(similar string) (fix, bool) {
	valid, fixed := recipecontext.Keys(e.parent)
	owner, key := subject(e.parent), diag.Quote(e.keys[0])
	skipsLevel := len(e.keys) > 1 && slices.Contains(e.siblings, e.keys[1]) && !slices.Contains(valid, e.keys[1])

	switch {
	case e.parent == "context" && slices.Contains(e.siblings, "context"):
		return fix{advice: `You passed an object with the context in it: pass its attribute "context".`}, true
	case fixed && similar != "":
		return fix{advice: fmt.Sprintf("%s has %s: rename it to %s.", owner, diag.Quote(similar), key)}, true
	case fixed && skipsLevel:
		return fix{advice: fmt.Sprintf("%s has %s itself: move it into %s.", owner, diag.Quote(e.keys[1]), key)}, true
	default:
		return fix{suggestion: similar}, similar != ""
	}
}
