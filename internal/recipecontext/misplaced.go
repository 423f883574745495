// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package recipecontext

import (
	"fmt"
	"slices"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// A MisplacedKey is a key at the wrong level of a context, where no expression can read it.
type MisplacedKey struct {
	Key string

	// Parent is the path of the object that has the key, and Home of the one where it belongs.
	Parent, Home string

	// WrapsContext reports whether the key holds the whole context. It then has no Home.
	WrapsContext bool
}

// String returns a message that says where to move the key.
func (m MisplacedKey) String() string {
	if m.WrapsContext {
		return `You passed an object that contains the context. Pass its "context" attribute instead.`
	}

	return fmt.Sprintf("%s.%s is at the wrong level. Move it to %s.%[2]s.", m.Parent, m.Key, m.Home)
}

// Misplaced returns the context's own objects, such as "properties", that are at the wrong level.
// It ignores all other undefined keys, because a later version of Radius may add some.
func Misplaced(context value.Value) []MisplacedKey {
	if _, isWrapped := value.Lookup(context, "context").(value.Object); isWrapped {
		return []MisplacedKey{{Key: "context", Parent: "context", WrapsContext: true}}
	}

	return misplacedIn(context, "context")
}

func misplacedIn(v value.Value, path string) []MisplacedKey {
	object, ok := v.(value.Object)
	if !ok || keysByPath[path] == nil {
		return nil
	}

	var misplaced []MisplacedKey

	for _, key := range object.Keys() {
		element := object.Get(key)

		if !IsUndefined(path, key) {
			misplaced = append(misplaced, misplacedIn(element, path+"."+key)...)
		} else if home := homeOf(key); home != "" && !value.IsNull(element) && value.IsKnown(element) {
			misplaced = append(misplaced, MisplacedKey{Key: key, Parent: path, Home: home})
		}
	}

	return misplaced
}

// homeOf returns the path below which a context has an object with the given key, or "".
func homeOf(key string) string {
	for path, keys := range keysByPath {
		if slices.Contains(keys, key) && SectionOf(path+"."+key) == nil {
			return path
		}
	}

	return ""
}

// IsUndefined reports whether Radius defines the keys directly below a path, and key is not one of
// them.
func IsUndefined(path, key string) bool {
	// Radius passes the secrets of a connection to recipes, although expressions cannot read them.
	if key == "secrets" && IsWithin(path, ConnectionsPath) {
		return false
	}

	keys, fixed := Keys(path)

	return fixed && !slices.Contains(keys, key)
}
