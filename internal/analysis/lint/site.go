// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package lint

import (
	"cmp"
	"sort"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/render"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/workspace"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/paramresolver"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// A site is what a finding is about, and where that is written.
type site struct {
	rng, key     diag.Range // as in [diag.Diagnostic]
	resourceType string
	path         *value.Path

	owner    *workspace.Owner
	scenario render.Scenario

	// These are nil where they do not apply.
	recipe     *workspace.Recipe
	template   *template
	expression *expression

	span value.Span // in the source of the expression
}

// atValue returns the site of a value outside any recipe.
func atValue(owner *workspace.Owner, n source.Node) site {
	return site{rng: n.Range, key: n.Key, owner: owner}
}

// atKey returns the site of the key of an element outside any recipe.
func atKey(owner *workspace.Owner, n source.Node) site { return site{rng: n.Key, owner: owner} }

// siteOf returns the site that a problem has already.
func siteOf(p render.Problem) site {
	return site{
		rng: p.Range, key: p.Key, resourceType: p.ResourceType, path: p.Path,
		owner: p.Owner, scenario: p.Scenario, recipe: p.Recipe,
	}
}

// ownerOf returns the owner of the findings about a recipe as one environment uses it.
func ownerOf(r *workspace.Recipe) *workspace.Owner {
	return cmp.Or(r.Environment.OwnerFor(r.Type), r.Owner)
}

// atValue returns the site of a value in the recipe. path names the parameter or output, and is nil
// for a field.
func (r *recipe) atValue(n source.Node, path *value.Path) site {
	return site{
		rng: n.Range, key: n.Key, resourceType: r.Type, path: path,
		owner: ownerOf(r.Recipe), scenario: r.scenario, recipe: r.Recipe,
	}
}

// atKey is like [recipe.atValue] for the key of an element.
func (r *recipe) atKey(n source.Node, path *value.Path) site {
	return r.atValue(source.Node{Range: n.Key}, path)
}

// atType returns the site of the recipe as a whole.
func (r *recipe) atType() site { return r.atKey(r.Definition, nil) }

// at returns the site of a span of the string.
func (t *template) at(span value.Span) site {
	at := t.recipe.atValue(t.node, t.path)
	at.rng, at.template = t.node.RangeOf(span), t

	i := sort.Search(len(t.expressions), func(i int) bool { return t.expressions[i].Span().End >= span.End })
	if i < len(t.expressions) && t.expressions[i].Span().Contains(span) {
		at.expression = t.expressions[i]
		at.span = span.Shift(-at.expression.Offset)
	}

	return at
}

// atWithin returns the site of a span of an expression that does not parse. If a variable supplies
// that span, the site is its interpolation, because the variable may be valid on its own.
func (t *template) atWithin(e paramresolver.Expression, span value.Span) site {
	span = span.Shift(e.Offset)

	at := t.at(span)
	at.rng = t.node.RangeWithin(e.Span(), span)

	return at
}

// atExcerpt returns the site that the excerpt of a diagnostic marks in the string.
func (t *template) atExcerpt(d *diag.Diagnostic) site {
	return t.at(d.Excerpt.Span.Shift(d.Excerpt.Offset))
}

// at returns the site of a span of the expression.
func (e *expression) at(span value.Span) site { return e.template.at(span.Shift(e.Offset)) }

// suppressionPoints returns the positions above which a directive suppresses a finding: its own,
// and the start of its string, its keys and its recipe.
func (s site) suppressionPoints() []diag.Range {
	points := []diag.Range{s.rng, s.key}

	if s.template != nil {
		points = append(points, s.template.node.Range)

		for path := s.path; path != nil; path = path.Parent {
			points = append(points, s.recipe.Parameters.At(path).Key)
		}
	}

	if s.recipe != nil {
		points = append(points, s.recipe.Definition.Key)
	}

	return points
}
