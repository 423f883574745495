// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package workspace

import (
	"maps"
	"slices"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/module"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
)

// attachModules sets the module of each recipe, and reports each of the given modules that has no
// effect or is in the wrong language.
func (l *loader) attachModules(options Options) {
	isUsed := map[string]bool{}

	var sources []string

	for _, pack := range l.Packs {
		for _, recipe := range pack.Recipes {
			sources = append(sources, recipe.Source)

			if address, ok := options.addressFor(recipe.Source); ok {
				isUsed[address] = true
				l.attachModule(recipe, address, options.Modules[address])
			} else if options.FindModule != nil {
				recipe.Module = options.FindModule(recipe.Kind, recipe.Source)
			}
		}
	}

	if len(l.Unreadable) > 0 {
		return // any module may be for a pack that cannot be read
	}

	for _, address := range slices.Sorted(maps.Keys(options.Modules)) {
		isOptional := slices.Contains(options.OptionalModules, address)
		matches := slices.ContainsFunc(sources, func(s string) bool { return module.MatchSource(address, s) })

		if !matches {
			unused := OptionErrorf("No recipe has the source %s.", diag.Quote(address)).Suggest(address, sources)
			l.addProblem(Problem{Diagnostic: unused, Blocking: !isOptional})
		} else if !isUsed[address] && !isOptional {
			l.block(nil, OptionErrorf("The module for %s has no effect, because another one is given for "+
				"that source with its version. Pass only one of them.", diag.Quote(address)))
		}
	}
}

// addressFor returns the key of Modules that applies to a source, and reports whether there is one.
// A module that is not optional takes precedence, and then an address with a version.
func (o Options) addressFor(source string) (string, bool) {
	var optional, chosen []string

	for address := range o.Modules {
		switch {
		case !module.MatchSource(address, source):
		case slices.Contains(o.OptionalModules, address):
			optional = append(optional, address)
		default:
			chosen = append(chosen, address)
		}
	}

	for _, addresses := range [][]string{chosen, optional} {
		if len(addresses) > 0 {
			return slices.Max(addresses), true // an address sorts after its prefixes
		}
	}

	return "", false
}

func (l *loader) attachModule(recipe *Recipe, address string, m *module.Module) {
	isValidKind := recipe.Kind == module.Bicep || recipe.Kind == module.Terraform
	if !isValidKind || recipe.Kind == m.Language {
		recipe.Module = m
		return
	}

	l.block(recipe.Owner, diag.Errorf(ErrOption, recipe.Definition.Get("kind").Range,
		"The kind of this recipe is %q, but the module for %s is written in %s. "+
			"Correct the kind, or pass the module's %[1]s files alone.", recipe.Kind, diag.Quote(address), m.Language))
}
