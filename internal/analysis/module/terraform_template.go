// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package module

import (
	"cmp"
	"errors"
	"regexp"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// Radius writes parameters into main.tf.json without escaping them
// (pkg/recipes/terraform/config/config.go). There, each string and each key is a template.

// templateOpening matches the start of an interpolation or a directive, which may be escaped.
var templateOpening = regexp.MustCompile(`[$%]\{`)

// maxTemplateLength bounds the recursion of the HCL parser, which has no limit of its own.
const maxTemplateLength = 32 << 10

// FailingTemplate returns the sequence "${" or "%{" because of which Terraform fails on a string in
// the parameters of a recipe. It returns "" if there is none, or if that depends on a gap.
func FailingTemplate(text value.Text) string {
	masked := text.Masked()
	if !templateOpening.MatchString(masked) || len(masked) > maxTemplateLength {
		return ""
	}

	failure := findFailure(masked)
	if failure == nil {
		return ""
	}

	openings := templateOpening.FindAllStringIndex(masked[:min(failure.End.Byte, len(masked))], -1)
	if len(openings) == 0 {
		return ""
	}

	last := openings[len(openings)-1]

	for _, gap := range text.Gaps {
		if gap.Overlaps(value.Span{Start: last[0], End: failure.End.Byte}) {
			return ""
		}
	}

	return masked[last[0]:last[1]]
}

// findFailure returns the range of a syntax error or an undefined name in a template, or nil.
func findFailure(template string) *hcl.Range {
	expr, diags := hclsyntax.ParseTemplate([]byte(template), "", hcl.InitialPos)
	if diags.HasErrors() {
		return diags[0].Subject
	}

	// The root module that Radius generates declares no variables, local values or resources.
	for _, traversal := range expr.Variables() {
		isBuiltin := len(traversal) > 1 && slices.Contains([]string{"path", "terraform"}, traversal.RootName())
		if !isBuiltin {
			return traversal[0].SourceRange().Ptr()
		}
	}

	return nil
}

// FindFailingTemplate returns the first [FailingTemplate] among the keys and strings in v, and its
// path.
func FindFailingTemplate(v value.Value) (*value.Path, string) {
	for path, element := range value.Walk(v) {
		text, _ := value.TextOf(element)

		opening := FailingTemplate(text)
		if path != nil {
			opening = cmp.Or(FailingTemplate(value.Text{Source: path.Key}), opening)
		}

		if opening != "" {
			return path, opening
		}
	}

	return nil, ""
}

// ErrTemplate is the reason for deferring a string that Terraform evaluates as a template.
var ErrTemplate = errors.New("template")

var (
	escapeRemover = strings.NewReplacer("$${", "", "%%{", "")
	unescaper     = strings.NewReplacer("$${", "${", "%%{", "%{")
)

// EvaluateTemplates returns v with its strings as a Terraform module receives them. One that has
// more than escape sequences is deferred, since an interpolation can produce any type.
func EvaluateTemplates(v value.Value) value.Value {
	return value.Transform(unescapeKeys(v), func(_ *value.Path, leaf value.Value) value.Value {
		text, _ := value.TextOf(leaf)

		switch {
		case !templateOpening.MatchString(text.Masked()):
			return nil
		case len(text.Gaps) > 0 || templateOpening.MatchString(escapeRemover.Replace(text.Source)):
			return &value.Deferred{Source: text.Source, Reason: cmp.Or(text.Reason, ErrTemplate)}
		default:
			return value.String(unescaper.Replace(text.Source))
		}
	})
}

// unescapeKeys returns v without the escape sequences in the keys of its objects.
func unescapeKeys(v value.Value) value.Value {
	switch v := v.(type) {
	case value.Object:
		if v.IsOpen() {
			return v
		}

		elements := value.Map{}
		for _, key := range v.Keys() {
			elements[unescaper.Replace(key)] = unescapeKeys(v.Get(key))
		}

		return elements

	case value.Array:
		items := map[int]value.Value{}
		for i := range v.Len() {
			items[i] = unescapeKeys(v.Index(i))
		}

		return v.With(items)

	default:
		return v
	}
}
