// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package source

import (
	"path"
	"strings"
)

// distance returns the step of the search of [Nearest] that finds the file named to, counting from 0.
func distance(from, to string) int {
	up, down := directories(from), directories(to)

	for len(up) > 0 && len(down) > 0 && up[0] == down[0] {
		up, down = up[1:], down[1:]
	}

	// Each ".." in from is a step down on the way back, not a step up.
	back, out := countParents(up), countParents(down)

	levelsUp, levelsDown := len(up)-back+out, len(down)-out+back

	return 2*levelsUp + min(1, levelsDown)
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

// Nearest returns the candidates that a search from the file named from finds first, in their
// original order. The search goes up from the directory of that file. In each directory, it takes two
// steps: the files directly in it, and then everything below it, at any depth.
//
// All names must be the shortest paths from one directory.
func Nearest[T any](from string, candidates []T, fileOf func(T) string) []T {
	var (
		nearest []T
		least   int
	)

	for _, candidate := range candidates {
		switch d := distance(from, fileOf(candidate)); {
		case len(nearest) == 0 || d < least:
			nearest, least = []T{candidate}, d
		case d == least:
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
