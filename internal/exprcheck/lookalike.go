// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package exprcheck

import (
	"regexp"
	"strings"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/paramresolver"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// bracedName matches opening braces and a dotted name, and captures both.
var bracedName = regexp.MustCompile(`(\{+)[\s!(]*([\pL\pN_.-]*)(?:\s*\}+)?`)

// Lookalikes reports text that Radius passes through although it looks as if it was meant to be an
// expression, or a part of one.
func Lookalikes(t paramresolver.Template) diag.Diagnostics {
	if paramresolver.IsValidPath(t.Text) {
		all := value.SpanOf(t.Text)
		return diag.Diagnostics{warnf(t, all, all, "This string is not evaluated. Write {{%s}}.", t.Text)}
	}

	var diags diag.Diagnostics

	end := 0
	for _, e := range t.Expressions {
		diags = append(diags, checkPlainText(t, value.Span{Start: end, End: e.Offset})...)
		end = e.Span().End
	}

	diags = append(diags, checkPlainText(t, value.Span{Start: end, End: len(t.Text)})...)

	for _, e := range quotable(t) {
		diags = append(diags, checkDelimiters(t, e.Span())...)
	}

	return diags
}

// checkPlainText checks a span that contains no expression.
func checkPlainText(t paramresolver.Template, span value.Span) diag.Diagnostics {
	var diags diag.Diagnostics

	text := span.Of(t.Text)

	matches := bracedName.FindAllStringSubmatchIndex(text, -1)
	if len(matches) == 0 {
		return nil
	}

	// Prose and markup are often templates for another program, such as a prompt or a page.
	isDocument := strings.ContainsAny(strings.TrimSpace(bracedName.ReplaceAllString(text, "")), " \n<")

	for _, match := range matches {
		braces, name := text[match[2]:match[3]], text[match[4]:match[5]]

		isPlaceholder := strings.HasSuffix(text[:match[1]], "}")
		if isDocument && isPlaceholder && isCommonVariable(name) {
			continue
		}

		if advice, args := adviceFor(braces, name); advice != "" {
			lookalike := value.Span{Start: match[0], End: match[1]}.Shift(span.Start)
			diags = append(diags, warnf(t, lookalike, lookalike, "This string is not evaluated. "+advice, args...))
		}
	}

	return diags
}

// isCommonVariable reports whether other template languages commonly use a name that resembles a
// context path.
func isCommonVariable(name string) bool {
	return name == "context" || strings.HasPrefix(name, "properties.")
}

// adviceFor says how to turn a name in braces into an expression. The format is "" if the name does
// not resemble a context path.
func adviceFor(braces, name string) (format string, args []any) {
	switch {
	case strings.HasPrefix(name, ".") && paramresolver.IsValidPath(name[1:]):
		return "Remove the dot before %s.", []any{name[1:]}
	case braces == "{" && paramresolver.IsValidPath(name):
		return "Use two braces on each side of an expression.", nil
	case braces == "{":
		return "", nil
	case name == "context":
		return "Select a field of the context, such as {{context.resource.name}}.", nil
	}

	if rest, ok := strings.CutPrefix(paramresolver.SuggestPath(name), "context."); ok {
		return "For an expression, write {{context.%s}}.", []any{diag.Verbatim(rest)}
	}

	return "", nil
}

// checkDelimiters checks the characters next to an expression.
func checkDelimiters(t paramresolver.Template, expression value.Span) diag.Diagnostics {
	var diags diag.Diagnostics

	before, after := t.Text[:expression.Start], t.Text[expression.End:]

	if strings.HasPrefix(after, "}") && !strings.Contains(before, "{") {
		brace := value.SpanOf("}").Shift(expression.End)
		diags = append(diags, warnf(t, value.Span{Start: expression.Start, End: brace.End}, brace,
			"The third brace stays in the result. Remove the extra brace."))
	}

	if strings.HasSuffix(before, "$") {
		dollar := value.SpanOf("$").Shift(expression.Start - 1)
		diags = append(diags, warnf(t, value.Span{Start: dollar.Start, End: expression.End}, dollar,
			"The dollar sign before this expression stays in the result. Remove the dollar sign."))
	}

	return diags
}

// warnf returns a warning that shows one span of the string and marks another.
func warnf(t paramresolver.Template, shown, marked value.Span, format string, args ...any) *diag.Diagnostic {
	d := diag.Newf(format, args...)
	d.Severity = diag.Warning
	d.Excerpt = diag.Excerpt{Text: shown.Of(t.Text), Offset: shown.Start, Span: marked.Shift(-shown.Start)}

	return d
}
