// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package eval

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/bicep/syntax"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// Reasons for deferring a value.
var (
	// ErrDeployTime means that the value exists only once something is deployed.
	ErrDeployTime = errors.New("deploy-time value")

	// ErrOptionalKeys is the reason why an object is open if a deployment adds no keys to it, but
	// may omit some. Reading any other key is an error.
	ErrOptionalKeys = fmt.Errorf("optional keys: %w", ErrDeployTime)

	// ErrExisting is the [ErrDeployTime] for a resource that the files refer to, but do not deploy.
	ErrExisting = fmt.Errorf("existing resource: %w", ErrDeployTime)

	// ErrUnsupported means that this package does not compute the operation for the given operands.
	// Usually they are invalid, which the Bicep compiler reports.
	ErrUnsupported = errors.New("unsupported operation")

	// ErrOpaque is a further reason for a value whose source code does not show all that it depends
	// on, such as the values of the variables in an operation.
	ErrOpaque = errors.New("opaque value")
)

// Causes of diagnostics.
var (
	// ErrUndeclared means that a name or a property does not exist.
	ErrUndeclared = errors.New("undeclared name")

	// ErrNoElement is the [ErrUndeclared] for a key or an index that a value lacks.
	ErrNoElement = fmt.Errorf("%w", ErrUndeclared)

	// ErrInvalid means that the code parses, but that Bicep rejects it.
	ErrInvalid = errors.New("invalid Bicep")

	// ErrFailingCall means that a function or an operator fails for its operands, and the
	// deployment with it.
	ErrFailingCall = errors.New("failing call")

	// ErrInvalidParameter means that a value does not match the declaration of its parameter.
	ErrInvalidParameter = errors.New("invalid parameter value")

	// ErrMissingModule means that the file of a local module does not exist.
	ErrMissingModule = errors.New("missing module")

	// ErrSkipped means that the code may be valid, but could not be evaluated.
	ErrSkipped = errors.New("not evaluated")
)

// An UnsetParameterError is the reason for deferring a parameter that has neither a value nor a
// default.
type UnsetParameterError struct{ Name string }

// Error implements the error interface.
func (e *UnsetParameterError) Error() string { return "parameter " + e.Name + " is not set" }

// An AbsentError is the reason for deferring an element that a deployed resource will not have.
// Reading the element without "?" is an error with the given cause and message.
type AbsentError struct {
	Cause   error
	Message string

	// IsNull reports whether the element exists but is null, so that "??" makes reading it valid too.
	IsNull bool
}

// errReadsNull is a further cause of the error for reading such a null.
var errReadsNull = errors.New("reads null")

// Error implements the error interface.
func (e *AbsentError) Error() string { return e.Message }

// Unwrap returns [ErrDeployTime].
func (*AbsentError) Unwrap() error { return ErrDeployTime }

// IsAbsent reports whether v is deferred for an [*AbsentError].
func IsAbsent(v value.Value) bool { return absenceOf(v) != nil }

func absenceOf(v value.Value) *AbsentError {
	deferred, ok := v.(*value.Deferred)
	if !ok {
		return nil
	}

	absent, _ := deferred.Reason.(*AbsentError) //nolint:errorlint // A value that is derived from it is not absent.

	return absent
}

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
	if IsAbsent(n.Value) {
		return ErrDeployTime // the result of the operation is not absent
	}

	if deferred, ok := n.Value.(*value.Deferred); ok {
		return deferred.Reason
	}

	return value.OpenReason(n.Value)
}

// requireWhollyKnown is like [requireKnown] for the nodes and all their elements.
func requireWhollyKnown(nodes ...source.Node) error {
	var reasons []error
	for _, root := range nodes {
		for _, n := range root.Walk() {
			if reason := requireKnown(n); reason != nil {
				reasons = append(reasons, reason)
			}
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
	if d := diagnosticIn(reason); d != nil {
		return s.placeholder(expr, cmp.Or(s.at(expr).payToCreate(sizeOf(value.String(d.Message))), reason))
	}

	deferral, err := s.describeDeferral(expr, reason)
	if err != nil {
		return s.placeholder(expr, err)
	}

	if s.config.OnDefer != nil {
		reason = value.JoinReasons(reason, s.config.OnDefer(deferral))
	}

	n := s.placeholder(expr, reason)
	n.Literals = deferral.Literals

	if deferred, ok := n.Value.(*value.Deferred); ok {
		deferred.Type = s.kindOf(expr)
	}

	if ternary, ok := expr.(*syntax.Ternary); ok {
		n.Branches = []source.Node{s.element(ternary.Then, ternary.Then), s.element(ternary.Else, ternary.Else)}

		if err := s.at(expr).payToRead(n.Branches...); err != nil {
			return s.placeholder(expr, err)
		}
	}

	return n
}

// kindOf returns the kind that expr has whatever its operands are, or [value.KindAny].
func (s *scope) kindOf(expr syntax.Expr) value.Kind {
	switch expr := expr.(type) {
	case *syntax.Array, *syntax.For:
		return value.KindArray
	case *syntax.Object:
		return value.KindObject
	case *syntax.Unary:
		return resultKind(expr.Operator)
	case *syntax.Binary:
		return resultKind(expr.Operator)

	case *syntax.Call:
		if expr.MayBeBuiltin() && s.file.Lookup(expr.Name) == nil {
			return builtins[expr.Name].returns
		}
	}

	return value.KindAny
}

// placeholder returns a deferred value that shows the source code of expr.
func (s *scope) placeholder(expr syntax.Expr, reason error) source.Node {
	if !isReference(expr) {
		reason = value.JoinReasons(reason, ErrOpaque)
	}

	deferred := &value.Deferred{Source: "${" + s.file.Source.Code(expr.Range()) + "}", Reason: reason}
	if err := s.at(expr).payToCreate(sizeOf(deferred)); err != nil {
		deferred.Reason = err
	}

	return source.Node{Value: deferred, Range: expr.Range()}
}

// isReference reports whether expr only names a value, as db.properties.host and queues[0] do.
func isReference(expr syntax.Expr) bool {
	switch expr := expr.(type) {
	case *syntax.Ident:
		return true
	case *syntax.Access:
		return isConstant(expr.Key) && isReference(expr.Base)
	default:
		return false
	}
}

func isConstant(expr syntax.Expr) bool {
	if literal, ok := expr.(*syntax.String); ok {
		_, isPlain := literal.Constant()
		return isPlain
	}

	_, isLiteral := expr.(*syntax.Literal)

	return isLiteral
}

// describeDeferral collects what may end up in the value of a deferred expression. It returns an
// error if the budget does not cover traversing that.
func (s *scope) describeDeferral(expr syntax.Expr, reason error) (Deferral, error) {
	deferral := Deferral{Expr: expr, Reason: reason}

	// Interpolations stay unevaluated, because they may use the variables of a loop that never ran.
	skip := func(inner syntax.Expr) source.Node { return s.placeholder(inner, reason) }

	syntax.Inspect(expr, func(e syntax.Expr) bool {
		switch e := e.(type) {
		case *syntax.String:
			deferral.Literals = append(deferral.Literals, s.buildString(e, skip))

		case *syntax.Ident:
			if local, ok := s.locals[e.Name]; ok {
				deferral.References = append(deferral.References, local)
			}

			switch s.lookup(e).(type) {
			case *syntax.Param, *syntax.Var, *syntax.Import:
				if n, err := s.eval(e); err == nil {
					deferral.References = append(deferral.References, n)
				}
			}
		}

		return s.budget.spend(expr, stepCost) == nil
	})

	traversed := slices.Concat(deferral.Literals, deferral.References)
	if unknown, ok := errors.AsType[*UnknownFunctionError](reason); ok {
		traversed = append(traversed, unknown.Args...)
	}

	op := s.at(expr)

	return deferral, cmp.Or(op.payToCreate(len(traversed)), op.payToRead(traversed...))
}
