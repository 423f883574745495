// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package render

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/bicep/eval"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/schema"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/workspace"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/recipecontext"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// validate records the problems of a resource.
func (d *deployment) validate(r *resource) {
	if r.tie != nil {
		d.block(r.owner, r.tie)
	}

	d.report(r.owner, slices.Concat(r.validateType(), r.validateBody(), d.validateIDs(r), d.validateUnique(r))...)
}

func (r *resource) validateType() diag.Diagnostics {
	if r.manifest == nil || r.schema != nil || r.tie != nil {
		return nil
	}

	return diag.Diagnostics{r.typeErrorf(ErrInvalidResource, "The type has no API version %s. Available versions: %s.",
		diag.Quote(r.Resource.Type.Version), diag.QuotedList(r.manifest.VersionNames(), "and"))}
}

func (r *resource) validateBody() diag.Diagnostics {
	var diags diag.Diagnostics

	for _, err := range eval.Diagnostics(r.Body()) {
		// Whoever enables an optional resource may also replace the defaults that it fails on.
		dependsOnValues := errors.Is(err, eval.ErrFailingCall) || errors.Is(err, eval.ErrNoElement)
		if dependsOnValues && value.IsDeferred(r.Condition) {
			err = err.Clone()
			err.Cause = eval.ErrSkipped
		}

		diags = append(diags, err)
	}

	for _, key := range []string{"name", "properties"} {
		if value.IsNull(value.Lookup(r.Body().Value, key)) {
			diags = append(diags, r.errorf("The resource needs %q.", key))
		}
	}

	s := cmp.Or(r.schema, &schema.Schema{Kind: value.KindObject})
	if r.class == core {
		s = applicationSchema
	}

	if properties := r.Body().Get("properties"); !value.IsNull(properties.Value) && properties.Override == nil {
		diags = append(diags, r.validateValue(s, nil, properties)...)
	}

	return diags
}

// applicationSchema has what Radius requires of an application
// (typespec/Radius.Core/applications.tsp).
var applicationSchema = &schema.Schema{Kind: value.KindObject, Required: []string{"environment"}}

// validateValue validates n, which is at the given path in the properties of the resource.
func (r *resource) validateValue(s *schema.Schema, path *value.Path, n source.Node) diag.Diagnostics {
	var diags diag.Diagnostics

	for _, v := range s.Validate(n.Value, schema.NullIsValue) {
		if v.Problem == schema.Overwritten {
			continue
		}

		// A property that is set already is not the one that was meant.
		if isAboutKey(v) && n.At(v.Path.Parent.Child(v.Suggestion)).Exists() {
			v.Suggestion = ""
		}

		at := n.At(v.Path)
		if isAboutKey(v) {
			at.Range = at.Key
		} else if r.isPlaceholder(at) {
			continue
		}

		d := r.errorAt(at, "%s", v.Describe(cmp.Or(path.Join(v.Path).String(), "properties")))
		d.Suggestion = v.Suggestion
		d.Sensitive = isAboutKey(v) && s.At(v.Path.Parent.Child(v.Suggestion)).HasSensitive()

		if !v.IsRejected() {
			d.Cause, d.Severity = ErrIgnoredProperty, diag.Warning
		}

		diags = append(diags, d)
	}

	return diags
}

// isPlaceholder reports whether n is the blank value of a parameter in a resource that may not be
// deployed. Whoever switches the resource on is expected to set that parameter too.
func (r *resource) isPlaceholder(n source.Node) bool {
	return !r.IsCertain() && n.IsPlaceholder()
}

func isAboutKey(v schema.Violation) bool {
	return v.Problem == schema.Undeclared || v.Problem == schema.Forbidden
}

// validateUnique reports a resource that has the ID of another one in the same file. Different
// modules may deploy one resource repeatedly, unless they disagree about its properties.
func (d *deployment) validateUnique(r *resource) diag.Diagnostics {
	key, _ := keyOf(r.id)

	for _, other := range d.byID[key] {
		if other == r || !r.IsCertain() {
			break
		}

		if !other.IsCertain() || other.Resource.Existing {
			continue
		}

		if other.Parent == r.Parent || differ(r.properties(), other.properties()) {
			return diag.Diagnostics{r.errorf("The resource %s in %s has the same type and name. Rename one of them.",
				diag.Quote(other.Address), other.Range())}
		}
	}

	return nil
}

// differ reports whether two values are different, whatever their deferred parts turn out to be.
func differ(a, b value.Value) bool {
	if value.IsWhollyKnown(a) && value.IsWhollyKnown(b) {
		return !value.Equal(a, b)
	}

	return slices.ContainsFunc(slices.Concat(value.MapOf(a).Keys(), value.MapOf(b).Keys()), func(key string) bool {
		return differ(value.Lookup(a, key), value.Lookup(b, key))
	})
}

// validateIDs checks the properties that Radius parses as resource IDs (pkg/resourceutil/utils.go
// and pkg/recipes/configloader/environment.go). A value may be correct where it is written, so each
// error is at its use.
func (d *deployment) validateIDs(r *resource) diag.Diagnostics {
	var diags diag.Diagnostics

	properties := r.Body().Get("properties")

	check := func(section *recipecontext.Section, id value.Value) {
		if section.Rejects(id) || isNeverID(id) {
			written := properties.Get(section.Name)
			message := recipecontext.MalformedInput{Section: section}.Describe(section.Name)

			err := r.errorAt(source.Node{Range: written.Key}, "%s", message)
			if written.Range.File != written.Key.File {
				err.Advice = "The value comes from " + diag.Quote(written.Range.File) + "."
			}

			diags = append(diags, err)
		}
	}

	check(recipecontext.Environment, value.Lookup(r.writtenProperties(), "environment"))
	check(recipecontext.Application, r.application())

	for name, connection := range properties.Get("connections").Fields() {
		if r.isPlaceholder(connection.Get("source")) {
			continue
		}

		id := value.Lookup(r.writtenProperties(), "connections", name, "source")

		if message := d.sourceProblem(r, id); message != "" {
			at := source.Node{Range: connection.Get("source").Key, Key: connection.Key}
			diags = append(diags, r.errorAt(at, "%s", message))
		}
	}

	return diags
}

// sourceProblem returns the message for the source of a connection that Radius cannot load, or "".
func (d *deployment) sourceProblem(r *resource, id value.Value) string {
	if name, ok := id.(value.String); ok && d.byName[string(name)] != nil {
		return fmt.Sprintf("A connection needs the ID of a resource, such as %s.id, and not its name. "+
			"For a resource in a loop, add an index. For one in another module, use an output or a parameter.",
			d.byName[string(name)].Resource.Symbol())
	}

	if isNeverID(id) {
		return "The source of a connection must be the ID of a resource, such as db.id."
	}

	key, _ := keyOf(id)
	targets := d.byID[key]
	mayExist := len(targets) == 0 || slices.ContainsFunc(targets, func(t *resource) bool { return !t.IsDisabled() })

	if !mayExist && r.IsCertain() {
		return fmt.Sprintf("The connection is to %s, which is not deployed because its condition is false. "+
			"Give the connection the same condition.", diag.Quote(targets[0].Address))
	}

	return ""
}

// isNeverID reports whether v is a string that cannot be a resource ID.
func isNeverID(v value.Value) bool {
	text, isString := value.TextOf(v)
	startsWithGap := len(text.Gaps) > 0 && text.Gaps[0].Start == 0

	return isString && !startsWithGap && !workspace.IsID(text.Source)
}
