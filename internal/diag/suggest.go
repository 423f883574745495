// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package diag

import (
	"cmp"
	"slices"
	"strings"
	"unicode/utf8"
)

// Closest returns the candidate that an invalid name was probably meant to be, or "" if none is
// close. In order of preference, it picks a candidate that differs at most in case, one within one
// edit per three characters, and one that name abbreviates.
func Closest(name string, candidates []string) string {
	for _, candidate := range candidates {
		if strings.EqualFold(candidate, name) {
			return candidate
		}
	}

	// Resource types share their namespace, so it must not raise the tolerance.
	base := name[strings.LastIndexByte(name, '/')+1:]
	best, limit := "", utf8.RuneCountInString(base)/3+1

	for _, candidate := range candidates {
		if d := distance(name, candidate); d < limit {
			best, limit = candidate, d
		}
	}

	if best != "" {
		return best
	}

	for _, candidate := range candidates {
		if abbreviates(name, candidate) {
			return candidate
		}
	}

	return ""
}

// abbreviates reports whether short is the start or the last word of long.
func abbreviates(short, long string) bool {
	isPrefix := len(short) > 2 && strings.HasPrefix(long, strings.TrimSuffix(short, "s"))
	isLastWord := strings.HasSuffix(long, "/"+short) || strings.HasSuffix(long, "-"+short)

	return isPrefix || isLastWord
}

// Nearest returns up to n candidates in order of their edit distance from name.
func Nearest(n int, name string, candidates []string) []string {
	sorted := slices.SortedStableFunc(slices.Values(candidates), func(a, b string) int {
		return cmp.Compare(distance(name, a), distance(name, b))
	})

	return sorted[:min(n, len(sorted))]
}

// maxCompared is the length of the longest name whose spelling is compared, which takes quadratic
// time.
const maxCompared = 256

// distance returns the optimal string alignment distance: the number of insertions, deletions,
// substitutions and transpositions between two strings. For a very long one, it returns an upper
// bound.
func distance(from, to string) int {
	if longest := max(len(from), len(to)); longest > maxCompared {
		return longest
	}

	a, b := []rune(from), []rune(to)

	// Three rows of the matrix suffice, since a transposition looks back by two.
	width := len(b) + 1
	older, previous, row := make([]int, width), make([]int, width), make([]int, width)

	for j := range previous {
		previous[j] = j
	}

	for i := range a {
		row[0] = i + 1

		for j := range b {
			substitution := previous[j]
			if a[i] != b[j] {
				substitution++
			}

			row[j+1] = min(row[j]+1, previous[j+1]+1, substitution)

			if min(i, j) > 0 && a[i] == b[j-1] && a[i-1] == b[j] {
				row[j+1] = min(row[j+1], older[j-1]+1)
			}
		}

		older, previous, row = previous, row, older
	}

	return previous[len(b)]
}
