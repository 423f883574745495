// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package eval

import (
	"cmp"
	"errors"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/bicep/syntax"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// Reasons for deferring a value.
var (
	// ErrDeployTime means that the value exists only once something is deployed.
	ErrDeployTime = errors.New("deploy-time value")

	// ErrUnsupported means that this package does not compute the operation for the given operands.
	// Usually they are invalid, which the Bicep compiler reports.
	ErrUnsupported = errors.New("unsupported operation")
)

// Causes of diagnostics.
var (
	// ErrUndeclared means that a name or a property does not exist.
	ErrUndeclared = errors.New("undeclared name")

	// ErrInvalid means that the code parses, but that Bicep rejects it.
	ErrInvalid = errors.New("invalid Bicep")

	// ErrSkipped means that the code may be valid, but could not be evaluated.
	ErrSkipped = errors.New("not evaluated")
)

// errUnknown means that an operand is unknown, so that the result is too.
var errUnknown = errors.New("unknown operand")

// An UnsetParameterError is the reason for deferring a parameter that has neither a value nor a
// default.
type UnsetParameterError struct{ Name string }

// Error implements the error interface.
func (e *UnsetParameterError) Error() string { return "parameter " + e.Name + " is not set" }

// An UnknownFunctionError is the reason for deferring a call of a function that this package does
// not implement.
type UnknownFunctionError struct {
	Call *syntax.Call
	Args []source.Node // the values of the arguments that are not lambdas
}

// Error implements the error interface.
func (e *UnknownFunctionError) Error() string { return "function " + e.Call.Name + " is not evaluated" }

// DeployTime returns the value of Bicep code that only a deployment can evaluate.
func DeployTime(code string) *value.Deferred {
	return &value.Deferred{Source: "${" + code + "}", Reason: ErrDeployTime}
}

// OpenObject is like [DeployTime] for an object, to which the caller can add what it knows.
func OpenObject(code string) value.Object {
	object := source.NewObject()
	object.Spread(nodeOf(DeployTime(code)))

	return object
}

// Diagnostic returns the first diagnostic among the reasons why v itself is deferred, or nil. The
// caller must not modify it.
func Diagnostic(v value.Value) *diag.Diagnostic {
	if deferred, ok := v.(*value.Deferred); ok {
		return diagnosticIn(deferred.Reason)
	}

	return nil
}

func diagnosticIn(reason error) *diag.Diagnostic {
	if d, ok := errors.AsType[*diag.Diagnostic](reason); ok {
		return d
	}

	return nil
}

// Diagnostics returns the [Diagnostic] of every deferred value in the given nodes.
func Diagnostics(nodes ...source.Node) diag.Diagnostics {
	var diags diag.Diagnostics

	for _, root := range nodes {
		for _, n := range root.Walk() {
			if d := Diagnostic(n.Value); d != nil {
				diags = append(diags, d)
			}
		}
	}

	return diags
}

// requireKnown returns nil if n is known and is not an open collection. Otherwise it returns the
// reason for deferring an operation on n.
func requireKnown(n source.Node) error {
	switch v := n.Value.(type) {
	case value.Unknown:
		return errUnknown
	case *value.Deferred:
		return v.Reason
	}

	if value.IsOpen(n.Value) {
		return value.ErrOpen
	}

	return nil
}

// requireWhollyKnown is like [requireKnown] for the nodes and all their elements.
func requireWhollyKnown(nodes ...source.Node) error {
	var reasons []error
	for _, root := range nodes {
		for _, n := range root.Walk() {
			reasons = append(reasons, requireKnown(n))
		}
	}

	return mostSevere(reasons)
}

// mostSevere selects one of the reasons for deferring an operation: the first with a diagnostic, or
// else the first that is not nil.
func mostSevere(reasons []error) error {
	for _, reason := range reasons {
		if diagnosticIn(reason) != nil {
			return reason
		}
	}

	return cmp.Or(reasons...)
}

// deferred returns the value of an expression that cannot be computed.
func (s *scope) deferred(expr syntax.Expr, reason error) source.Node {
	if errors.Is(reason, errUnknown) {
		return source.Node{Value: value.UnknownOf(value.KindAny), Range: expr.Range()}
	}

	if diagnosticIn(reason) != nil {
		return s.placeholder(expr, reason)
	}

	deferral := s.describeDeferral(expr, reason)
	if s.config.OnDefer != nil {
		reason = errors.Join(reason, s.config.OnDefer(deferral))
	}

	n := s.placeholder(expr, reason)
	n.Literals = deferral.Literals

	return n
}

// placeholder returns a deferred value that shows the source code of expr.
func (s *scope) placeholder(expr syntax.Expr, reason error) source.Node {
	code := s.file.Source.Code(expr.Range())
	return source.Node{Value: &value.Deferred{Source: "${" + code + "}", Reason: reason}, Range: expr.Range()}
}

// describeDeferral collects what may end up in the value of a deferred expression.
func (s *scope) describeDeferral(expr syntax.Expr, reason error) Deferral {
	deferral := Deferral{Expr: expr, Reason: reason}

	// Interpolations stay unevaluated, because they may use the variables of a loop that never ran.
	skip := func(inner syntax.Expr) source.Node { return s.placeholder(inner, reason) }

	syntax.Inspect(expr, func(e syntax.Expr) bool {
		switch e := e.(type) {
		case *syntax.String:
			deferral.Literals = append(deferral.Literals, s.buildString(e, skip))

		case *syntax.Ident:
			switch decl := s.lookup(e).(type) {
			case *syntax.Param, *syntax.Var, *syntax.Import:
				if n, err := s.evalDecl(decl); err == nil {
					deferral.References = append(deferral.References, n)
				}
			}
		}

		return true
	})

	return deferral
}
