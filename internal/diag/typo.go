// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package diag

import (
	"regexp"
	"slices"
	"strings"
	"unicode"
)

// This file compares names that may well be valid, and so requires more evidence than [Closest].

const (
	vowels = "aeiouy"

	// maxAcronymLength is the length up to which any letters make a word, as in "dns" and "dsn".
	maxAcronymLength = 3

	// minDistinctiveLength is the length from which a missing letter or another vowel is a typo. In
	// a shorter word it often makes another one, as in "path" and "patch", or "role" and "rule".
	minDistinctiveLength = 6
)

// wordStart matches the first two letters of nearly all English words.
var wordStart = regexp.MustCompile(`^(.?[aeiouy]|[bcfgps]l|[bcdfgptw]r|[cpstw]h|s[ckmnpqtw]|tw)`)

// Misspelled returns the candidate of which name is a typo, or "" if there is none. "sise",
// "pasword" and "sku_name" for "skuName" are typos, but "tags" beside "tag", "httpsPort" beside
// "httpPort" and "sasl" beside "ssl" are distinct names.
func Misspelled(name string, candidates []string) string {
	words := Words(name)

	for _, candidate := range candidates {
		if candidate != name && isTypo(words, Words(candidate)) {
			return candidate
		}
	}

	return ""
}

// A Dictionary finds typos without comparing a name with every candidate.
type Dictionary struct {
	byVariant map[string][]string
}

// NewDictionary indexes candidates.
func NewDictionary(candidates []string) *Dictionary {
	d := &Dictionary{byVariant: map[string][]string{}}

	for _, candidate := range candidates {
		for _, variant := range variants(candidate) {
			d.byVariant[variant] = append(d.byVariant[variant], candidate)
		}
	}

	return d
}

// Misspelled is like the function [Misspelled], for the candidates in d.
func (d *Dictionary) Misspelled(name string) string {
	for _, variant := range variants(name) {
		if similar := Misspelled(name, d.byVariant[variant]); similar != "" {
			return similar
		}
	}

	return ""
}

// variants returns the joined words of a name, followed by each way to leave out one letter. A name
// and a typo of it have a variant in common.
func variants(name string) []string {
	joined := strings.Join(Words(name), "")

	all := []string{joined}
	if len(joined) > maxCompared {
		return all
	}

	for i, r := range joined {
		if unicode.IsLetter(r) {
			all = append(all, joined[:i]+joined[i+len(string(r)):])
		}
	}

	return all
}

// Resembles reports whether name is a typo or an abbreviation of candidate, word by word. It is
// looser than [Misspelled] and stricter than [Closest]: "passwd" resembles "password", but "token"
// does not resemble "tokenUrl", nor "privateKey" "privateIp".
func Resembles(name, candidate string) bool {
	a, b := Words(name), Words(candidate)
	if len(a) != len(b) {
		return distance(strings.Join(a, ""), strings.Join(b, "")) <= 1
	}

	return slices.EqualFunc(a, b, resemblesWord)
}

// resemblesWord is like [Resembles] for single words. Replacing several letters of a short word
// makes another one, as in "secret" and "secure".
func resemblesWord(word, candidate string) bool {
	isShort := len(word) <= minDistinctiveLength
	isReworded := len(candidate) <= len(word)+1 && distance(word, candidate) > 1

	if isShort && isReworded {
		return false
	}

	return Closest(word, []string{candidate}) != ""
}

// Words splits a name in camel, snake or kebab case into its words, in lower case.
func Words(name string) []string {
	var spaced strings.Builder

	spaced.Grow(2 * len(name)) // at most one space for each letter

	previous := ' '
	for _, r := range name {
		if unicode.IsUpper(r) && !unicode.IsUpper(previous) {
			spaced.WriteByte(' ')
		}

		spaced.WriteRune(unicode.ToLower(r))
		previous = r
	}

	return strings.FieldsFunc(spaced.String(), func(r rune) bool { return r == ' ' || r == '_' || r == '-' })
}

// isTypo reports whether two names, given as words, have the same letters or differ by one slip.
func isTypo(a, b []string) bool {
	if strings.Join(a, "") == strings.Join(b, "") {
		return true
	}

	if len(a) != len(b) {
		return false
	}

	i := commonPrefixLength(a, b)

	return slices.Equal(a[i+1:], b[i+1:]) && isSlip([]rune(a[i]), []rune(b[i]))
}

// isSlip reports whether two distinct words differ by two swapped letters, or by one letter that is
// doubled, is missing inside the word, or sounds like the other.
func isSlip(long, short []rune) bool {
	if len(long) < len(short) {
		long, short = short, long
	}

	i := commonPrefixLength(long, short)
	if !unicode.IsLetter(long[i]) || distance(string(long), string(short)) != 1 {
		return false
	}

	isInside := i > 0 && i+1 < len(long) && unicode.IsLetter(long[i+1])
	isDistinctive := isInside && len(long) >= minDistinctiveLength

	if len(long) > len(short) {
		isDoubled := i > 0 && long[i] == long[i-1]
		return isDoubled || isDistinctive || isInside && isUnpronounceable(short, i)
	}

	isSwapped := !slices.Equal(long[i+1:], short[i+1:])
	if isSwapped {
		return len(long) > maxAcronymLength
	}

	areAmong := func(letters string) bool {
		return strings.ContainsRune(letters, long[i]) && strings.ContainsRune(letters, short[i])
	}

	return isInside && areAmong("sz") || isDistinctive && areAmong(vowels)
}

// isUnpronounceable reports whether a word that has lost the letter at index i is unlikely to be
// another word or an acronym: "clss" has no vowel, and no word starts like "sze".
func isUnpronounceable(word []rune, i int) bool {
	if !strings.ContainsAny(string(word), vowels) {
		return len(word) > maxAcronymLength
	}

	return i == 1 && !wordStart.MatchString(string(word))
}

func commonPrefixLength[T comparable](a, b []T) int {
	i := 0
	for i < min(len(a), len(b)) && a[i] == b[i] {
		i++
	}

	return i
}
