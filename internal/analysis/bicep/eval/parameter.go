// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package eval

import (
	"cmp"
	"errors"
	"slices"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/bicep/syntax"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/schema"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// Errors returns the syntax errors of the file, and an error for each value that is passed for a
// parameter and does not match its declaration.
func (e *Evaluator) Errors() diag.Diagnostics {
	diags := slices.Clone(e.file.Errors)

	for _, param := range syntax.DeclsOf[*syntax.Param](e.file) {
		n, _ := e.evalParam(param) // fails only in a cycle
		if d := Diagnostic(n.Value); d != nil && errors.Is(d, ErrInvalidParameter) {
			diags = append(diags, d)
		}
	}

	return diags
}

// evalParam returns the value of a parameter, and caches it.
func (e *Evaluator) evalParam(param *syntax.Param) (source.Node, error) {
	if n, ok := e.values[param]; ok {
		return n, nil
	}

	if e.active[param] {
		return source.Node{}, e.errorf(ErrInvalid, param, "This value depends on itself. "+
			"Remove the circular reference.")
	}

	e.active[param] = true
	defer delete(e.active, param)

	name, declared := param.Symbol(), e.ParamSchema(param, &schema.Schema{})
	secrecy := cmp.Or(e.paramSecrecy(param), e.config.Secure[name])

	n := e.hide(e.bindParam(param, declared), secrecy, value.Deferred{Source: "${" + name + "}", Type: declared.Kind})
	e.values[param] = n

	return n, nil
}

// bindParam selects the value of a parameter from its sources, in order of precedence.
func (e *Evaluator) bindParam(param *syntax.Param, declared *schema.Schema) source.Node {
	name := param.Symbol()
	unset := deferredParam(param, declared, &UnsetParameterError{name})

	passed := e.passedValue(name)
	acceptsAnyString := declared.Kind == value.KindString && declared.Enum == nil

	switch {
	case !value.IsNull(passed.Value):
		return e.accept(param, declared, passed)
	case e.config.Implicit[name] != nil && acceptsAnyString:
		return nodeOf(e.config.Implicit[name])
	case e.config.IgnoreDefaults:
		return unset
	case param.Default != nil:
		return e.defaultValue(param, declared)
	case declared.Nullable:
		return nodeOf(value.Null{})
	case e.call != nil: // no user can pass it, and Bicep rejects the call
		return deferredParam(param, declared, ErrUnsupported)
	default:
		return unset
	}
}

// defaultValue evaluates and validates the default of a parameter. A blank one is a placeholder,
// which deployments are expected to replace.
func (e *Evaluator) defaultValue(param *syntax.Param, declared *schema.Schema) source.Node {
	n := (&scope{Evaluator: e, suppliesParameter: true}).value(param.Default)
	if value.IsBlank(n.Value) || e.budget.spendUnfolded(param, readCost, n) != nil {
		return n
	}

	return e.validateParam(param, declared, n)
}

// passedValue returns the value that is passed for a parameter, which is null if there is none.
func (e *Evaluator) passedValue(name string) source.Node {
	if explicit := e.config.Parameters[name]; !value.IsNull(explicit) {
		return nodeOf(explicit)
	}

	if argument := property(e.config.Arguments, name); argument.Exists() && argument.Override == nil {
		return argument
	}

	return nodeOf(value.Lookup(e.config.Arguments.Value, name))
}

// accept converts a passed value to the declared type.
func (e *Evaluator) accept(param *syntax.Param, declared *schema.Schema, passed source.Node) source.Node {
	if deferred, ok := passed.Value.(*value.Deferred); ok && deferred.Source == "" {
		return deferredParam(param, declared, deferred.Reason)
	}

	if converted, ok := convert(passed.Value, declared.Kind); ok {
		passed = passed.WithValue(converted)
	}

	passed.Origin.Parameter = true

	return e.validateParam(param, declared, passed)
}

// validateParam returns the value of a parameter if it matches the declaration, and otherwise defers
// it with a diagnostic.
func (e *Evaluator) validateParam(param *syntax.Param, declared *schema.Schema, passed source.Node) source.Node {
	violations := declared.Validate(passed.Value, schema.NullIsAbsent)

	i := slices.IndexFunc(violations, schema.Violation.IsRejected)
	if i < 0 {
		return passed
	}

	subject := "It"
	if path := violations[i].Path; path != nil && e.paramSecrecy(param) != nil {
		subject, violations[i].Misspelling = "A part of it", "" // its keys may be secret too
	} else if path != nil {
		subject = value.PathOf(param.Symbol()).Join(path).String()
	}

	err := diag.Errorf(ErrInvalidParameter, cmp.Or(passed.Key, param.Range()),
		"The value of the parameter %s is not allowed. %s", diag.Quote(param.Symbol()), violations[i].Describe(subject))

	return deferredParam(param, declared, err)
}

func deferredParam(param *syntax.Param, declared *schema.Schema, reason error) source.Node {
	return nodeOf(&value.Deferred{Source: "${" + param.Symbol() + "}", Type: declared.Kind, Reason: reason})
}

// convert converts a value to the declared kind of its parameter, and reports whether it did.
// Values from a command line or from a Terraform map are strings, whatever their meaning.
func convert(v value.Value, kind value.Kind) (value.Value, bool) {
	if kind == value.KindAny || kind == v.Kind() {
		return nil, false
	}

	switch v.(type) {
	case value.String:
		parsed, invalid := source.ParseJSON(nodeOf(v))
		return parsed.Value, invalid == nil && parsed.Value.Kind() == kind
	case value.Number, value.Bool:
		return value.String(value.Display(v)), kind == value.KindString
	default:
		return nil, false
	}
}
