// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package source

import (
	"path"
	"strings"
)

// stepUp is the distance to a parent directory. It exceeds the depth of any directory tree.
const stepUp = 1 << 15

// Distance measures how far the file named to is from the file named from. It is 0 within one
// directory, and is meant only to be compared with other distances from the same file. Both names
// must be the shortest paths from one directory.
//
// Everything below a directory is nearer than anything outside it, so that a project prefers its
// own files to those of its neighbors. Below a directory, a shallower file is nearer.
func Distance(from, to string) int {
	up, down := directories(from), directories(to)

	for len(up) > 0 && len(down) > 0 && up[0] == down[0] {
		up, down = up[1:], down[1:]
	}

	// Each ".." in from is a step down on the way back, not a step up.
	back, out := countParents(up), countParents(down)

	return (len(up)-back+out)*stepUp + len(down) - out + back
}

func countParents(elements []string) int {
	count := 0

	for _, element := range elements {
		if element == ".." {
			count++
		}
	}

	return count
}

// Nearest returns the candidates whose files have the least [Distance] from the file named from, in
// their original order.
func Nearest[T any](from string, candidates []T, fileOf func(T) string) []T {
	var (
		nearest []T
		least   int
	)

	for _, candidate := range candidates {
		distance := Distance(from, fileOf(candidate))

		switch {
		case len(nearest) == 0 || distance < least:
			nearest, least = []T{candidate}, distance
		case distance == least:
			nearest = append(nearest, candidate)
		}
	}

	return nearest
}

// directories returns the elements of a file name without the last one.
func directories(name string) []string {
	elements := strings.Split(path.Clean(name), "/")
	return elements[:len(elements)-1]
}
