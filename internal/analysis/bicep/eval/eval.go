// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

// Package eval evaluates Bicep expressions before a deployment.
//
// Evaluation always produces a value. An expression that cannot be computed becomes a
// [value.Deferred], and the values around it are not affected. Its reason is, or joins, the
// following errors:
//
//   - an [*UnsetParameterError], [*SecureError], [*UnknownFunctionError],
//     [ErrDeployTime], [ErrUnsupported] or [ErrOpaque], none of which means that the file is invalid;
//   - a [*diag.Diagnostic] that the user should see, which [Diagnostics] collects. Its cause is
//     one of those that this package declares, [source.ErrSyntax] or [source.ErrTooComplex];
//   - whatever a hook of the [Config] returned.
//
// No parameter may contain a [value.Unknown].
package eval

import (
	"cmp"
	"maps"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/bicep/syntax"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/schema"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// Config connects an [Evaluator] to its caller. Every field is optional.
type Config struct {
	// Files provides the files that are imported or loaded.
	Files Files

	// Parameters holds values for parameters. One that is absent or null has its default.
	Parameters value.Map

	// Arguments is an object with further values, from a parameter file or a module call.
	// Parameters takes precedence over it.
	Arguments source.Node

	// Implicit holds values that the deployment tool supplies for string parameters that the user
	// leaves out. They take precedence over defaults.
	Implicit value.Map

	// IgnoreDefaults defers the parameters that are left out, as if they had no defaults.
	IgnoreDefaults bool

	// OmitSecure defers the parameters and outputs that are marked @secure() or whose type is not
	// known, so that no result has their values.
	OmitSecure bool

	// Secure holds the parameters to hide because of their declaration in another file.
	Secure map[string]*SecureError

	// Resource returns what a reference to a resource evaluates to, or nil if nothing but its name
	// is known.
	Resource func(*Instance) value.Value

	// Advice maps an undeclared name to the sentence that tells users how to fix it.
	Advice map[string]string

	// OnInspect is called before an operation examines the contents of a string. If it returns an
	// error, the operation is deferred for that reason.
	OnInspect func(Inspection) error

	// OnDefer is called when an expression is deferred without a diagnostic. If it returns an
	// error, that becomes an additional reason.
	OnDefer func(Deferral) error
}

// Files gives an [Evaluator] access to other files.
type Files interface {
	// Open returns the file that a path in another file refers to. The error is [io/fs.ErrNotExist]
	// if the file is known to be absent. Any other error is a sentence that tells the user how to
	// make the file available.
	Open(from *source.File, path string) (*source.File, error)

	// Parse returns the syntax tree of a file, and the same one each time.
	Parse(*source.File) *syntax.File

	// ParseYAML returns the documents of a YAML file and its errors, and the same ones each time.
	ParseYAML(*source.File) ([]source.Node, diag.Diagnostics)
}

// An Inspection is an operation whose result depends on the contents of a string.
type Inspection struct {
	Operation syntax.Expr // a [*syntax.Call], [*syntax.Binary], [*syntax.Access] or [*syntax.For]
	Operand   syntax.Expr
	Value     source.Node // the value of Operand: a known or partial string
}

// A Deferral is an expression that could not be computed.
type Deferral struct {
	Expr   syntax.Expr
	Reason error

	// Literals holds the string literals in Expr, and References the values of the parameters,
	// variables and imports that it mentions.
	Literals, References []source.Node
}

// An Evaluator evaluates the expressions of one file with one set of parameter values. It computes
// each declaration at most once, and is not safe for concurrent use.
type Evaluator struct {
	file   *syntax.File
	config Config
	budget *budget   // shared with the evaluators that this one creates
	call   *Instance // the module call that the file is evaluated for, or nil

	instances map[syntax.Decl][]*Instance
	values    map[syntax.Node]source.Node // the parameters, initializers and references that have been evaluated
	schemas   map[syntax.Type]*schema.Schema
	active    map[syntax.Node]bool // the initializers and functions being evaluated

	// inherited is the object of the values that a parameter file inherits, once they are known.
	inherited source.Node

	// imported is shared by the evaluators of all files that one file imports.
	imported map[*syntax.File]*Evaluator
}

// New returns an evaluator for a file.
func New(file *syntax.File, config Config) *Evaluator {
	return newEvaluator(file, config, newBudget(config))
}

// newEvaluator returns an evaluator that draws on the given budget.
func newEvaluator(file *syntax.File, config Config, b *budget) *Evaluator {
	b.fund(file.Source)

	return &Evaluator{
		file:      file,
		config:    config,
		values:    map[syntax.Node]source.Node{},
		instances: map[syntax.Decl][]*Instance{},
		schemas:   map[syntax.Type]*schema.Schema{},
		active:    map[syntax.Node]bool{},
		imported:  map[*syntax.File]*Evaluator{},
		budget:    b,
	}
}

// Eval returns the value of a top-level expression of the file.
func (e *Evaluator) Eval(expr syntax.Expr) source.Node { return (&scope{Evaluator: e}).result(expr) }

// child returns an evaluator for a file that e imports or deploys. It has neither the parameters
// nor the resources of e.
func (e *Evaluator) child(file *syntax.File) *Evaluator {
	config := e.config
	config.Parameters, config.Arguments, config.Implicit = nil, source.Node{}, nil
	config.IgnoreDefaults, config.Resource, config.Secure = false, nil, nil

	child := newEvaluator(file, config, e.budget)
	child.imported = e.imported

	return child
}

func (e *Evaluator) errorf(cause error, at syntax.Node, format string, args ...any) *diag.Diagnostic {
	return e.file.Source.Errorf(cause, at.Range(), format, args...)
}

// A scope evaluates expressions with a set of local variables.
type scope struct {
	*Evaluator

	// locals holds the variables of enclosing loops, lambdas and functions.
	locals map[string]source.Node

	// suppliesParameter reports whether the expression supplies the value of a parameter: as its
	// default, in a parameter file or in a module call.
	suppliesParameter bool
}

// bind returns a nested scope in which names refer to values, pair by pair.
func (s *scope) bind(names []string, values []source.Node) *scope {
	inner := *s
	inner.locals = make(map[string]source.Node, len(s.locals)+len(names))
	maps.Copy(inner.locals, s.locals)

	for i := range min(len(names), len(values)) {
		inner.locals[names[i]] = values[i]
	}

	return &inner
}

// value evaluates an expression that can be deferred on its own, such as the value of a property.
// Operands use [scope.eval] instead, so that an error defers the whole operation.
func (s *scope) value(expr syntax.Expr) source.Node {
	n, err := s.eval(expr)
	if err != nil {
		return s.deferred(expr, err)
	}

	return n
}

// result is like [scope.value] for a value that leaves the package. It pays for the traversals of
// the caller, and defers the whole value if the budget is exceeded.
func (s *scope) result(expr syntax.Expr) source.Node {
	n := s.value(expr)
	if err := s.budget.spendUnfolded(expr, resultCost, n); err != nil {
		return s.placeholder(expr, err)
	}

	return n
}

// eval evaluates an expression, or returns the reason why it cannot.
func (s *scope) eval(expr syntax.Expr) (n source.Node, err error) {
	s.budget.depth++
	defer func() { s.budget.depth-- }()

	if err := s.budget.spend(expr, stepCost); err != nil {
		return source.Node{}, err
	}

	switch expr := expr.(type) {
	case *syntax.Literal:
		n = nodeOf(expr.Value)
	case *syntax.String:
		n = s.buildString(expr, s.interpolate)
		err = s.at(expr).payToCreate(sizeOf(n.Value) + len(expr.Chunks))
	case *syntax.Ident:
		n, err = s.evalIdent(expr)
	case *syntax.Access:
		n, err = s.evalAccess(expr)
	case *syntax.Call:
		n, err = s.evalCall(expr)
	case *syntax.Unary:
		n, err = s.evalUnary(expr)
	case *syntax.Binary:
		n, err = s.evalBinary(expr)
	case *syntax.Ternary:
		n, err = s.evalTernary(expr)
	case *syntax.Array:
		n, err = s.evalArray(expr)
	case *syntax.Object:
		n, err = s.evalObject(expr)
	case *syntax.For:
		n, err = s.evalFor(expr)
	default: // a lambda that is not the argument of a built-in function
		err = ErrUnsupported
	}

	// A computed value is positioned at the expression that computed it.
	n.Range = cmp.Or(n.Range, expr.Range())

	return n, err
}

// inspect tells the caller that operation is about to examine v, the value of operand.
func (s *scope) inspect(operation, operand syntax.Expr, v source.Node) error {
	if _, isString := value.TextOf(v.Value); !isString || s.config.OnInspect == nil {
		return nil
	}

	if err := s.at(operand).payToRead(v); err != nil {
		return err
	}

	return s.config.OnInspect(Inspection{Operation: operation, Operand: operand, Value: v})
}

// evalInspected evaluates an operand that operation examines, and that must be known.
func (s *scope) evalInspected(operation, operand syntax.Expr) (source.Node, error) {
	n, err := s.eval(operand)
	if err != nil {
		return n, err
	}

	if err := s.inspect(operation, operand, n); err != nil {
		return n, err
	}

	return n, requireKnown(n)
}

// nodeOf returns a node for a computed value. It has no position yet.
func nodeOf(v value.Value) source.Node { return source.Node{Value: v} }
