// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package lint

import (
	"cmp"
	"errors"
	"maps"
	"slices"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
)

// A Rule detects one type of mistake.
type Rule struct {
	// ID names the rule in findings and in #disable-next-line directives.
	ID string

	// Severity is the severity of all its findings.
	Severity diag.Severity

	// Doc says what the rule reports and why that matters, in Markdown. The rule reference shows
	// all of it, and its first sentence in the index.
	Doc string

	// Run reports the findings. It may be nil if the rule has Causes.
	Run func(*Pass)

	// Causes lists sentinel errors. The rule reports each diagnostic from loading and rendering
	// that has one of them as its cause.
	Causes []error

	// Supersedes lists the IDs of the rules whose findings about the same expression merely restate
	// a warning of this rule. An error that is not suppressed hides every warning without listing it.
	Supersedes []string

	// Symptom marks a rule that sees only the effect of a mistake. Its finding is dropped if
	// another rule reports an error about the same parameter or resource.
	Symptom bool

	// PerType marks a rule whose finding is dropped if the recipes of several types share the
	// expression through a variable, and the finding does not hold for all of them.
	PerType bool
}

// claims reports whether the cause of d is one of the rule's causes.
func (r *Rule) claims(d *diag.Diagnostic) bool {
	return slices.ContainsFunc(r.Causes, func(cause error) bool { return errors.Is(d, cause) })
}

// label returns a copy of d with the ID and the severity of the rule.
func (r *Rule) label(d *diag.Diagnostic) *diag.Diagnostic {
	labeled := d.Clone()
	labeled.Rule, labeled.Severity = r.ID, r.Severity

	return labeled
}

// ruleFor returns the rule that claims d, or nil.
func ruleFor(d *diag.Diagnostic) *Rule {
	for _, rule := range registry {
		if rule.claims(d) {
			return rule
		}
	}

	return nil
}

var registry = map[string]*Rule{}

// register adds rules to the registry. It panics if an ID is taken.
func register(rules ...*Rule) {
	for _, rule := range rules {
		if registry[rule.ID] != nil {
			panic("lint: duplicate rule " + rule.ID)
		}

		registry[rule.ID] = rule
	}
}

// Rules returns all rules, sorted by ID.
func Rules() []*Rule {
	return slices.SortedFunc(maps.Values(registry), func(a, b *Rule) int { return cmp.Compare(a.ID, b.ID) })
}

// RuleIDs returns the IDs of all rules, sorted.
func RuleIDs() []string { return slices.Sorted(maps.Keys(registry)) }

// A Pass gives one rule access to the workspace, and collects its findings.
type Pass struct {
	*model

	rule     *Rule
	findings []finding
}

// reportf reports a finding at a site. The rule may add advice or a suggestion to the result.
func (p *Pass) reportf(at site, format string, args ...any) *diag.Diagnostic {
	return p.report(at, diag.Newf(format, args...))
}

// report reports a copy of a diagnostic as a finding at a site, and returns the copy.
func (p *Pass) report(at site, d *diag.Diagnostic) *diag.Diagnostic {
	d = p.rule.label(d)
	d.Range, d.Key, d.ResourceType, d.Path = at.rng, at.key, at.resourceType, at.path

	p.findings = append(p.findings, finding{Diagnostic: d, rule: p.rule, site: at})

	return d
}

// eachRecipe returns a [Rule.Run] that calls check for every recipe.
func eachRecipe(check func(*Pass, *recipe)) func(*Pass) {
	return func(pass *Pass) {
		for _, r := range pass.recipes {
			check(pass, r)
		}
	}
}

// eachExpression returns a [Rule.Run] that calls check for every well-formed expression that is
// resolved.
func eachExpression(check func(*Pass, *expression)) func(*Pass) {
	return func(pass *Pass) {
		for _, e := range pass.expressions {
			check(pass, e)
		}
	}
}

// inSequence returns a [Rule.Run] that calls each of the given ones.
func inSequence(runs ...func(*Pass)) func(*Pass) {
	return func(pass *Pass) {
		for _, run := range runs {
			run(pass)
		}
	}
}
