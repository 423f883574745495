// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package provider

import (
	"slices"
	"strings"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/paramresolver"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/recipecontext"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// secrets decides which parameters of the data source are sensitive, and checks the arguments that
// say so.
type secrets struct {
	context, parameters value.Value

	// paths and names are the known elements of "sensitive_paths" and "sensitive_parameters".
	// complete reports whether there are no others.
	paths, names []string
	complete     bool

	// isSensitive has the top-level parameters that are listed or have read a listed path.
	isSensitive map[string]bool
}

func newSecrets(config parametersDataSourceModel) *secrets {
	paths, names := fromTerraform(config.SensitivePaths), fromTerraform(config.SensitiveParameters)

	s := &secrets{
		context:     fromTerraform(config.Context),
		parameters:  fromTerraform(config.Parameters),
		paths:       knownStrings(paths),
		names:       knownStrings(names),
		complete:    value.IsWhollyKnown(paths) && value.IsWhollyKnown(names),
		isSensitive: map[string]bool{},
	}

	for _, name := range s.names {
		s.isSensitive[name] = true
	}

	return s
}

// knownStrings returns the strings in v that are neither null nor unknown.
func knownStrings(v value.Value) []string {
	var known []string

	for _, element := range value.Walk(v) {
		if s, ok := element.(value.String); ok {
			known = append(known, string(s))
		}
	}

	return known
}

// recordRead makes a parameter sensitive if the path that it reads reveals any part of a secret.
func (s *secrets) recordRead(parameter *value.Path, path string) {
	if slices.ContainsFunc(s.paths, func(secret string) bool { return overlap(secret, path) }) {
		s.isSensitive[parameter.Root()] = true
	}
}

// assumeAllReads records every read that the parameters may make, for when they cannot be resolved.
// Those that are not sensitive afterwards are certain to be in "resolved".
func (s *secrets) assumeAllReads() {
	if len(s.paths) == 0 {
		return // without parsing every expression again
	}

	for name, parameter := range value.MapOf(s.parameters) {
		references, complete, _ := paramresolver.References(parameter)
		if !complete {
			s.isSensitive[name] = true
		}

		for _, reference := range references {
			s.recordRead(value.PathOf(name), reference)
		}
	}
}

// overlap reports whether two context paths are equal, or one lies below the other.
func overlap(a, b string) bool { return recipecontext.IsWithin(a, b) || recipecontext.IsWithin(b, a) }

// An exposure is a path whose value ends up in a parameter that is not sensitive.
type exposure struct {
	parameter *value.Path
	path      *paramresolver.Path
}

// exposures returns the exposures that are certain. A path in a condition is not one.
func (s *secrets) exposures() []exposure {
	var all []exposure

	for parameter, v := range value.Walk(s.parameters) {
		text, ok := v.(value.String)
		if !ok || s.isSensitive[parameter.Root()] {
			continue
		}

		for _, e := range paramresolver.Scan(string(text)).Expressions {
			branches := paramresolver.Select(e.Root, s.read)
			if path, ok := branches[0].(*paramresolver.Path); ok && len(branches) == 1 {
				all = append(all, exposure{parameter: parameter, path: path})
			}
		}
	}

	return all
}

func (s *secrets) read(path *paramresolver.Path) (value.Value, *diag.Diagnostic) {
	return paramresolver.Read(s.context, path)
}

// validate returns an error for each listed path or name that is malformed or misspelled, and so
// protects nothing. An optional secret that is not set is fine.
func (s *secrets) validate() diag.Diagnostics {
	var (
		errs   diag.Diagnostics
		absent []string
	)

	for _, path := range s.paths {
		isAbsent := !mayHavePath(s.context, strings.Split(path, ".")[1:])

		if err := validateSensitivePath(path, isAbsent); err != nil {
			err.Path = value.PathOf("sensitive_paths")
			errs = append(errs, err)
		} else if isAbsent {
			absent = append(absent, path)
		}
	}

	if !s.complete {
		return errs // an unknown element may protect what a misspelled one does not
	}

	return slices.Concat(errs, s.misspelledPaths(absent), s.misspelledNames())
}

// validateSensitivePath returns an error if a string is not a path that a context can have. Any key
// of a property is accepted, unless the path is known to be absent from the context.
func validateSensitivePath(path string, isAbsent bool) *diag.Diagnostic {
	if !strings.HasPrefix(path, "context.") {
		if suggestion := paramresolver.SuggestPath(path); suggestion != "" {
			return &diag.Diagnostic{Message: `A path begins with "context.".`, Suggestion: suggestion}
		}

		// The message must not quote the string, which may be the secret.
		return diag.Newf("A path such as context.resource.properties.password is needed here, not the secret itself.")
	}

	parsed := paramresolver.ParsePath(path)
	keys, fixed := recipecontext.Keys(path)

	// Unlike an expression, the argument may name one of the context's own objects.
	mustBeField := fixed && len(keys) == 0
	looksMalformed := strings.ContainsAny(path, "[]{}*,\"") || strings.Contains(path+".", "..") ||
		strings.TrimSpace(path) != path

	switch {
	case mustBeField && parsed != nil:
		return parsed.Validate()
	case mustBeField, isAbsent && looksMalformed:
		return diag.Newf("A path has only keys and dots, as in context.resource.properties.password. " +
			"To protect the elements of a list or an object, use the path of that list or object.")
	default:
		return nil
	}
}

// mayHavePath reports whether v has a value at the given segments, even a null one, or may turn out
// to have one. A key with dots spans several segments.
func mayHavePath(v value.Value, segments []string) bool {
	if len(segments) == 0 || !value.IsKnown(v) {
		return true
	}

	parent, ok := v.(value.Object)
	if !ok {
		return false
	}

	for i := range segments {
		child := parent.Get(strings.Join(segments[:i+1], "."))
		if child != nil && mayHavePath(child, segments[i+1:]) {
			return true
		}
	}

	return false
}

// misspelledPaths returns an error for each of the absent paths that no parameter reads, if a
// similar one ends up in "resolved".
func (s *secrets) misspelledPaths(absent []string) diag.Diagnostics {
	if len(absent) == 0 {
		return nil // without parsing every expression again
	}

	references, complete, malformed := paramresolver.References(s.parameters)
	if !complete || len(malformed) > 0 {
		return nil
	}

	exposures := s.exposures()
	isExposed := func(path string) bool {
		return slices.ContainsFunc(exposures, func(e exposure) bool { return overlap(e.path.Text, path) })
	}

	var errs diag.Diagnostics

	for _, path := range absent {
		isRead := slices.ContainsFunc(references, func(read string) bool { return recipecontext.IsWithin(read, path) })
		if isRead {
			continue
		}

		similar := similarPaths(s.context, "context", strings.Split(path, ".")[1:])
		if i := slices.IndexFunc(similar, isExposed); i >= 0 {
			err := argumentErrorf("sensitive_paths", "%s is not set and no parameter reads it, "+
				"so this entry protects nothing. If the secret is optional, set it to null in the context.", path)
			err.Suggestion = similar[i]
			errs = append(errs, err)
		}
	}

	return errs
}

// similarPaths returns the paths of the values below v, which is at the given path, whose keys
// equal or resemble the segments. A segment that exists is taken to be right.
func similarPaths(v value.Value, path string, segments []string) []string {
	if value.IsNull(v) {
		return nil
	}

	if len(segments) == 0 || v.Kind() == value.KindArray {
		return []string{path}
	}

	parent, ok := v.(value.Object)
	if !ok {
		return nil
	}

	if child := parent.Get(segments[0]); child != nil {
		return similarPaths(child, path+"."+segments[0], segments[1:])
	}

	var similar []string

	for _, key := range parent.Keys() {
		parts := strings.Split(key, ".")
		if len(parts) <= len(segments) && slices.EqualFunc(segments[:len(parts)], parts, diag.Resembles) {
			similar = append(similar, similarPaths(parent.Get(key), path+"."+key, segments[len(parts):])...)
		}
	}

	return similar
}

// misspelledNames returns an error for each listed name that is not a parameter, if it resembles or
// leads into one that is in "resolved".
func (s *secrets) misspelledNames() diag.Diagnostics {
	parameters, ok := s.parameters.(value.Object)
	if !ok {
		return nil
	}

	plain := slices.DeleteFunc(parameters.Keys(), func(name string) bool { return s.isSensitive[name] })

	var errs diag.Diagnostics

	for _, name := range s.names {
		if parameters.Get(name) != nil {
			continue
		}

		isSimilar := func(other string) bool {
			isNested := strings.HasPrefix(name, other+".") || strings.HasPrefix(name, other+"[")
			return isNested || diag.Resembles(name, other)
		}

		if i := slices.IndexFunc(plain, isSimilar); i >= 0 {
			err := argumentErrorf("sensitive_parameters",
				"There is no top-level parameter %s, so this entry protects nothing.", diag.Quote(name))
			err.Suggestion = plain[i]
			errs = append(errs, err)
		}
	}

	return errs
}

// splitSensitive separates the resolved parameters with the given names from the others. If the
// parameters are a map, both parts keep that type.
func splitSensitive(resolved value.Value, names map[string]bool) (plain, sensitive value.Value) {
	all, ok := resolved.(*object)
	if !ok || len(names) == 0 {
		return resolved, value.Map{}
	}

	plainElements, sensitiveElements := value.Map{}, value.Map{}

	for name, element := range all.Map {
		if names[name] {
			sensitiveElements[name] = element
		} else {
			plainElements[name] = element
		}
	}

	return all.replace(plainElements), all.replace(sensitiveElements)
}
