// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package check

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/diagnostic"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/paramresolver"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/recipecontext"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/recipepack"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// checkText checks a text of the parameters. Where it is not whole, it is the
// source of an expression of Bicep with expressions in it, and only those are
// looked at.
func (c *checker) checkText(at *value.Path, text string, isWhole bool) {
	before := c.found
	c.found = nil
	c.checkExpressions(at, text, isWhole)
	found := c.found
	for _, d := range found {
		isExplained := slices.ContainsFunc(found, func(cause *diagnostic.Diagnostic) bool { return explains(cause, d) })
		if i := strings.Index(text, d.Source); i >= 0 && d.Place.Line > 0 { // which is where the text begins
			d.Place.Line += strings.Count(text[:i+d.Span.Start], "\n")
		}
		if !isExplained {
			before = append(before, d)
		}
	}
	c.found = before
}

func (c *checker) checkExpressions(at *value.Path, text string, isWhole bool) {
	expressions := expressionsIn(text)
	for _, e := range expressions {
		if e.Err != nil && missingIn(e) == "" { // where the others end is not sure
			e.Err.Parameter = at
			c.add(e.Err)
			return
		}
	}
	warnings := paramresolver.WarningsOf(text, expressions)
	for _, e := range expressions {
		if e.Node == nil {
			c.isPartial = true
			c.report("not-evaluated", at, `This expression is not checked, since %s has no value here. Pass one or, if it is text, put it in double quotes: "%[1]s".`, missingIn(e))
			continue
		}
		x := &expression{c, e, at, !paramresolver.IsWhole(text, expressions)}
		x.checkPaths()
		x.checkComparisons()
		if isWhole {
			x.checkValues()
			x.checkTypes()
		}
		warnings = slices.DeleteFunc(warnings, x.isWrong)
	}
	for _, d := range warnings {
		if isWhole || d.Kind != "surrounding-whitespace" && d.Kind != "expression-lookalike" {
			d.Parameter = at
			c.add(d)
		}
	}
}

// explains reports whether one finding explains another one in the same expression.
// All that follow from a mistake are found, and only the first of them is reported.
// This is the only place that says which:
//   - an error explains all warnings, and that the result is always null
//   - an odd condition explains what is said of the results that it selects
func explains(cause, d *diagnostic.Diagnostic) bool {
	switch {
	case d.Source == "" || cause.Source != d.Source || cause.Parameter != d.Parameter || cause.Kind == d.Kind:
		return false
	case cause.Severity == diagnostic.Error:
		return d.Severity == diagnostic.Warning || d.Kind == "always-null"
	}
	isOdd := cause.Kind == "never-null" || cause.Kind == "constant-condition"
	return isOdd && slices.Contains([]string{"unreachable-branch", "enum-fallthrough", "hidden-default"}, d.Kind)
}

// expressionsIn returns the expressions in a text. The value of a literal that has a
// Bicep parameter without a value in it, as in "${sku}", is unknown.
func expressionsIn(text string) []paramresolver.Expression {
	expressions := paramresolver.Expressions(text)
	for _, e := range expressions {
		for n := range paramresolver.Nodes(e.Node) {
			if literal, ok := n.(*paramresolver.Literal); ok && strings.Contains(literal.At().In(e.Source), "${") {
				literal.Value = value.UnknownOf(value.KindAny)
			}
		}
	}
	return expressions
}

var (
	inQuotes = regexp.MustCompile(`"[^"]*"`)
	hole     = regexp.MustCompile(`\$\{[^}]*\}`)
)

// missingIn returns what Bicep has no value for yet, and without which an expression cannot
// be parsed, such as ${path} in {{${path} == "S" ? 1 : 2}}.
func missingIn(e paramresolver.Expression) string {
	return hole.FindString(inQuotes.ReplaceAllString(e.Source, ""))
}

// expression is the check of one expression.
type expression struct {
	*checker
	paramresolver.Expression
	parameter *value.Path
	isInText  bool // and not all of the parameter
}

// reportAt adds a finding about a part of the expression.
func (x *expression) reportAt(span paramresolver.Span, kind, message string, arguments ...any) {
	d := diagnostic.New(kind, message, arguments...)
	d.Parameter, d.Source, d.Span = x.parameter, x.Source, span
	x.add(d)
}

// checkPaths looks for paths that lead to nothing.
func (x *expression) checkPaths() {
	for _, path := range paramresolver.Paths(x.Node) {
		d := path.Err()
		if p := x.property(path); d == nil && p != nil {
			d = p.mistake
		}
		if d != nil {
			x.reportAt(d.Span, d.Kind, "%s", d.Message)
		} else if provider := x.missingProvider(path); provider != "" {
			x.reportAt(path.Span, paramresolver.NoSuchPath, "The environment has no %s provider, so there is no %s.", provider, path.Text)
		} else if path.Connection != "" && strings.HasPrefix(path.Property, "secrets.") && path.Property != "secrets.name" {
			x.reportAt(path.Span, "never-set", "Radius shows no recipe the secrets of another resource, so this is always null. Only secrets.name can be read.")
		}
	}
}

// missingProvider returns what the environment needs for a path, and has not.
func (x *expression) missingProvider(path *paramresolver.Path) string {
	part := recipecontext.Find(path.Text)
	if part == nil || part.Provider == "" || x.recipe.Providers == nil || !slices.Contains(alwaysRead(x.Node), path) {
		return ""
	}
	provider, _ := x.recipe.Providers.Element(strings.ToLower(part.Provider))
	if _, isOpen := x.recipe.Providers.Element("..."); isOpen || !value.IsNull(provider) {
		return ""
	}
	return part.Provider
}

// alwaysRead returns the paths that are read for every resource.
func alwaysRead(n paramresolver.Node) []*paramresolver.Path {
	switch n := n.(type) {
	case *paramresolver.Ternary:
		return alwaysRead(n.Condition)
	case *paramresolver.Binary:
		if n.Operator == "&&" || n.Operator == "||" {
			return alwaysRead(n.Left)
		}
	}
	return paramresolver.Paths(n)
}

// checkComparisons looks at both sides of "==" and "!=".
func (x *expression) checkComparisons() {
	for n := range paramresolver.Nodes(x.Node) {
		if b, ok := n.(*paramresolver.Binary); ok && b.Operator != "&&" && b.Operator != "||" && x.checkComparison(b, b.Left, b.Right) {
			x.checkComparison(b, b.Right, b.Left)
		}
	}
}

func isNull(n paramresolver.Node) bool {
	literal, ok := n.(*paramresolver.Literal)
	return ok && value.IsNull(literal.Value)
}

// checkComparison looks for a value that what is compared with it never has. It reports
// false if the operand cannot be compared at all.
func (x *expression) checkComparison(comparison, operand, other paramresolver.Node) bool {
	for _, n := range paramresolver.Results(operand) {
		if kind := x.property(n).valueKind(); !isNull(other) && isComposite(kind) {
			x.reportAt(n.At(), "collection-compared", "%s is %s, which can be compared only with null.", diagnostic.Quote(x.property(n).path), kind)
			return false
		}
	}
	path, isPath := operand.(*paramresolver.Path)
	literal, isLiteral := other.(*paramresolver.Literal)
	if !isPath || !isLiteral || value.IsUnknown(literal.Value) {
		return true
	}
	name := diagnostic.Quote(strings.TrimPrefix(path.Text, propertiesPath))
	if isNull(literal) {
		if reason := x.neverNull(path); reason != "" {
			x.reportAt(comparison.At(), "never-null", "%s is never null: %s", name, reason)
		}
	} else if reason := x.neverEqual(path, literal.Value); reason != "" {
		x.reportAt(literal.At(), "never-equal", "%s is never %s: %s", name, literal.At().In(x.Source), reason)
	}
	return true
}

// neverEqual says why a path never has a value, and nothing if it may have it.
func (x *expression) neverEqual(path *paramresolver.Path, v value.Value) string {
	text := value.Text(v)
	isSame := func(name string) bool { return strings.EqualFold(name, text) }
	// Recipes share an expression if it is in a variable of Bicep.
	isShared := func(r *recipepack.Recipe) bool {
		return isSame(r.Type) && strings.Contains(fmt.Sprint(r.Parameters), x.Source)
	}
	switch i := slices.IndexFunc(x.known.Environments, isSame); {
	case path.Text == "context.resource.type" && !isSame(x.recipe.Type) && !slices.ContainsFunc(x.known.Recipes, isShared):
		return fmt.Sprintf("this recipe is for %s.", diagnostic.Quote(x.recipe.Type))
	case path.Text == "context.environment.name" && i >= 0 && !slices.Contains(x.known.Environments, text):
		return fmt.Sprintf("the environment is called %s.", diagnostic.Quote(x.known.Environments[i]))
	case (path.Property == "environment" || path.Property == "application") && !strings.HasPrefix(text, "/"):
		return fmt.Sprintf("it is an ID. For the name, read context.%s.name.", path.Property)
	}
	p := x.property(path)
	if p == nil || p.schema == nil {
		return ""
	}
	if _, ok := p.equal(v); ok {
		return ""
	}
	if number, ok := value.ParseNumber(text); ok {
		if _, ok := p.equal(number); ok {
			return fmt.Sprintf("Radius writes that number as %s in text. Compare with %s, without quotes.", value.Text(number), value.Written(number))
		}
	}
	if i := slices.IndexFunc(p.schema.Enum, func(member value.Value) bool { return isSame(value.Text(member)) }); i >= 0 {
		return fmt.Sprintf("case counts. Write %s.", diagnostic.Quote(value.Text(p.schema.Enum[i])))
	}
	return "it is " + withPlace(p.schema.InWords(v), p.schema.EnumPlace)
}

// Known is what the files say about the contexts of all recipes.
type Known struct {
	Recipes      []*recipepack.Recipe
	Environments []string // their names
}

// neverNull says why a path is never null, and nothing if it may be.
func (x *expression) neverNull(path *paramresolver.Path) string {
	p := x.property(path)
	switch {
	case strings.HasPrefix(path.Text, "context.application."):
		return fmt.Sprintf(`without an application, it is empty text. Write %s == "".`, path.Text)
	case p == nil || p.schema == nil || p.mistake != nil || x.mayBeNull(p, value.Map{}) != "":
		return ""
	case p.isRequired():
		return "it is required. Remove the test."
	}
	return "it has a default. Remove the test."
}

// isWrong reports whether a warning about a literal is wrong: what 8.0 is compared with
// is a number too, or the text is not known.
func (x *expression) isWrong(d *diagnostic.Diagnostic) bool {
	if d.Source != x.Source || d.Kind != "suspicious-literal" && d.Kind != "constant-condition" {
		return false
	}
	if strings.Contains(d.Span.In(x.Source), "${") {
		return true
	}
	for n := range paramresolver.Nodes(x.Node) {
		if b, ok := n.(*paramresolver.Binary); ok && (b.Left.At() == d.Span && x.property(b.Right).valueKind() == value.KindNumber ||
			b.Right.At() == d.Span && x.property(b.Left).valueKind() == value.KindNumber) {
			return true
		}
	}
	return false
}

// checkTypes warns of a result that is text among numbers, or the like. Terraform converts
// "64" and 64.
func (x *expression) checkTypes() {
	isTerraform := value.Text(x.recipe.Fields.Map["kind"]) == "terraform"
	byKind, count := map[value.Kind][]paramresolver.Node{}, 0
	for _, n := range paramresolver.Results(x.Node) {
		if literal, ok := n.(*paramresolver.Literal); ok && !isNull(n) && !value.IsUnknown(literal.Value) {
			byKind[literal.Value.Kind()] = append(byKind[literal.Value.Kind()], n)
			count++
		}
	}
	for kind, nodes := range byKind {
		written := nodes[0].At().In(x.Source)
		if isTerraform && (kind != value.KindString || needlessQuotes.MatchString(written)) {
			continue
		}
		if len(byKind) == 2 && len(nodes) == 1 && (count > 2 || needlessQuotes.MatchString(written)) && !x.isInText {
			x.reportAt(nodes[0].At(), "mixed-types", "The result %s is %s, and no other one is. Write all of them alike.", written, kind)
		}
	}
}

var needlessQuotes = regexp.MustCompile(`^"(-?\d+(\.\d+)?|true|false)"$`)

// selectedBy has the combinations that lead to each result.
type selectedBy map[paramresolver.Node][]*combination

// checkValues tries all combinations of the values that the conditions of the
// expression read, and looks at what they select.
func (x *expression) checkValues() {
	if x.typ == nil {
		return
	}
	v := x.newVariables([]paramresolver.Node{x.Node})
	seen := selectedBy{}
	isAlwaysNull := true
	reported := map[string]bool{}
	// Of each kind, the first combination is enough.
	warn := func(kind string, n paramresolver.Node, message string) {
		if message != "" && !reported[kind] {
			x.reportAt(n.At(), kind, "%s", message)
			reported[kind] = true
		}
	}
	isTried := v.each(maxCombinations, func(c *combination) {
		for _, n := range c.selected(x.Node) {
			seen[n] = append(seen[n], c)
			result, err := paramresolver.Evaluate(n, c.read)
			isAlwaysNull = isAlwaysNull && err == nil && value.IsNull(result)
			warn("may-be-null", n, x.whyNull(c, n))
			if kind := x.unreadable(n, result); x.isInText && kind != "" {
				warn("collection-in-string", n, paramresolver.CompositeInText(x.Expression, kind).Message)
			}
		}
		for _, variable := range v.all {
			warn("hidden-default", variable.path, x.whyHidden(c, variable))
		}
	})
	if !isTried || len(seen) == 0 {
		return
	}
	if isAlwaysNull {
		x.reportAt(x.Node.At(), "always-null", `The result is always null, and a parameter cannot be null. Use another value, such as "".`)
	}
	x.checkUnused(x.Node, seen)
	for _, variable := range v.all {
		x.checkNamed(variable, seen)
	}
}

// whyNull says when a result is null, and nothing if it is not.
func (x *expression) whyNull(c *combination, n paramresolver.Node) string {
	if isNull(n) {
		return fmt.Sprintf(`With %s, the result is null, and a parameter cannot be null. Use another value here, such as "".`, c.label())
	}
	p := x.property(n)
	if p == nil || p.mistake != nil {
		return ""
	}
	missing := x.mayBeNull(p, c.properties)
	if missing == "" {
		return ""
	}
	example := map[value.Kind]string{value.KindBool: "false", value.KindNumber: "0", value.KindString: `"default"`, value.KindAny: `"default"`}[p.valueKind()]
	if p.hasDefault() && p.valueKind() == value.KindString {
		example = diagnostic.Quote(value.Text(p.schema.Default))
	} else if p.hasDefault() && example != "" {
		example = value.Written(p.schema.Default)
	}
	hint := fmt.Sprintf("Write a default: %s%s == null ? %s : %[1]s%[2]s.", propertiesPath, p.path, example)
	if example == "" { // expressions have no objects and lists
		hint = "Give it a default in the type, or make it required."
	}
	return fmt.Sprintf(`A resource without %s fails, since a parameter cannot be null. %s`, diagnostic.Quote(missing), hint)
}

// unreadable returns the kind of a result that no module can read in text, and "" for
// any other result. If its value is not known, the type may say which there can be.
func (x *expression) unreadable(n paramresolver.Node, result value.Value) value.Kind {
	p := x.property(n)
	kind := p.valueKind()
	possible := value.List{result}
	if kind == value.KindNumber && value.IsUnknown(result) {
		possible = append(slices.Clone(p.schema.Enum), p.schema.Default)
	}
	if isComposite(kind) || kind == value.KindNumber && strings.Contains(value.Text(possible), "e+") {
		return kind
	}
	return ""
}

// whyHidden says that a property lacks its default, because the object that it is in is
// left out, and that the default leads to another result.
func (x *expression) whyHidden(c *combination, v *variable) string {
	p := v.property
	isTested := func(v *variable) bool {
		isThere := v.isNullTested || v.isCondition && v.property.valueKind() != value.KindBool
		return isThere && v.property != nil && v.property.names[0] == p.names[0]
	}
	if !p.hasDefault() || len(p.names) == 1 || p.isRequired() || !value.IsNull(c.values[v.path.Text]) || slices.ContainsFunc(c.variables.all, isTested) {
		return ""
	}
	isUnnamed := func(member value.Value) bool {
		return !slices.ContainsFunc(v.literals, func(literal value.Value) bool { return paramresolver.IsEqual(member, literal) })
	}
	if p.hasEnum() && !slices.ContainsFunc(p.schema.Enum, isUnnamed) {
		return "" // what is left is for a resource without the object
	}
	withDefault := *c
	withDefault.values = maps.Clone(c.values)
	withDefault.values[v.path.Text] = p.schema.Default
	result, meant := c.result(x.Expression), withDefault.result(x.Expression)
	if value.IsNull(result) || value.Text(result) == value.Text(meant) {
		return ""
	}
	object := x.mayBeNull(p, c.properties)
	return fmt.Sprintf("A resource without %s gets %s, and not %s: %s has its default only inside of that. Test for it too: %s%s == null.",
		diagnostic.Quote(object), diagnostic.Quote(short(value.Text(result))), diagnostic.Quote(short(value.Text(meant))), diagnostic.Quote(p.path), propertiesPath, object)
}

// short returns a part of an expression as a message quotes it.
func short(source string) string {
	return fmt.Sprintf("%.200s", strings.Join(strings.Fields(source), " "))
}

// checkUnused warns of results that no combination selects, the outermost ones only.
func (x *expression) checkUnused(n paramresolver.Node, seen selectedBy) {
	t, ok := n.(*paramresolver.Ternary)
	if !ok {
		return
	}
	for always, result := range map[string]paramresolver.Node{"never": t.Then, "always": t.Else} {
		if slices.ContainsFunc(paramresolver.Results(result), func(n paramresolver.Node) bool { return seen[n] != nil }) {
			x.checkUnused(result, seen)
		} else {
			x.reportAt(result.At(), "unreachable-branch", "The result %s is never used: at this point, %s is %s true. Remove it, or correct that.",
				short(result.At().In(x.Source)), short(t.Condition.At().In(x.Source)), always)
		}
	}
}

// checkNamed warns if two values of an enum get the last result, and one of them is
// probably forgotten: the result names just the other one, or all the rest of a long
// enum is named in conditions.
func (x *expression) checkNamed(v *variable, seen selectedBy) {
	if v.isOpen || len(v.literals) == 0 || v.property == nil || v.property.schema == nil {
		return
	}
	results := paramresolver.Results(x.Node)
	last := results[len(results)-1]
	if slices.ContainsFunc(paramresolver.Paths(last), func(path *paramresolver.Path) bool { return path.Text == v.path.Text }) {
		return
	}
	result := last.At().In(x.Source)
	var names []string
	inResult := 0
	for _, member := range v.property.schema.Enum {
		isMember := func(v value.Value) bool { return paramresolver.IsEqual(member, v) }
		isSelected := slices.ContainsFunc(seen[last], func(c *combination) bool { return isMember(c.values[v.path.Text]) })
		if !isSelected || slices.ContainsFunc(v.literals, isMember) {
			continue
		}
		name := value.Written(member)
		if regexp.MustCompile(`"([^"]*[^"\w.])?` + regexp.QuoteMeta(name) + `\b`).MatchString(result) {
			inResult++
		}
		if paramresolver.IsEqual(member, v.property.schema.Default) {
			name += " (the default)"
		}
		names = append(names, name)
	}
	if len(names) == 2 && (inResult == 1 || len(v.property.schema.Enum) > 4 && len(results) > 2) {
		x.reportAt(last.At(), "enum-fallthrough", "The %s values %s both get %s. If that is not meant, name them in a condition.",
			diagnostic.Quote(v.property.path), diagnostic.List(names, "and"), result)
	}
}
