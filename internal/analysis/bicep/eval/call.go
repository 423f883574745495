// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package eval

import (
	"strings"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/bicep/syntax"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

func (s *scope) evalCall(call *syntax.Call) (source.Node, error) {
	owner, decl, err := s.resolveCallee(call)
	if err != nil {
		return source.Node{}, err
	}

	function, isBuiltin := builtins[call.Name]

	switch decl := decl.(type) {
	case *syntax.Func:
		return owner.callFunc(decl, s.evalArgs(call))
	case *syntax.BadDecl:
		return source.Node{}, decl.Err
	}

	switch {
	case !call.MayBeBuiltin(): // a method of a resource, or a function of another namespace
	case isBuiltin:
		return s.callBuiltin(call, function)
	case strings.HasPrefix(call.Name, "load"):
		return s.evalLoad(call)
	case call.Name == "fail" && len(call.Args) == 1:
		message, _ := value.TextOf(s.value(call.Args[0]).Value)
		return source.Node{}, s.errorf(ErrSkipped, call, "The file rejects its parameters: %s", message.Source)
	}

	args := s.evalArgs(call)
	if err := s.at(call).payToRead(args...); err != nil {
		return source.Node{}, err
	}

	if diags := Diagnostics(args...); len(diags) > 0 {
		return source.Node{}, diags[0]
	}

	return source.Node{}, &UnknownFunctionError{Call: call, Args: args}
}

// resolveCallee returns the declaration that a call names, and the evaluator of its file. The
// declaration is nil if no file declares the name.
func (s *scope) resolveCallee(call *syntax.Call) (*Evaluator, syntax.Decl, error) {
	if namespace, ok := s.lookup(call.Receiver).(*syntax.Import); ok && namespace.Wildcard {
		return s.resolveImport(namespace, call.Name, call)
	}

	if call.Receiver != nil {
		return s.Evaluator, nil, nil
	}

	decl := s.file.Lookup(call.Name)
	if imported, ok := decl.(*syntax.Import); ok && !imported.Wildcard {
		return s.resolveImport(imported, imported.Original, imported)
	}

	return s.Evaluator, decl, nil
}

// evalArgs evaluates the arguments of a call, except for lambdas.
func (s *scope) evalArgs(call *syntax.Call) []source.Node {
	var args []source.Node
	for _, arg := range call.Args {
		if _, isLambda := arg.(*syntax.Lambda); !isLambda {
			args = append(args, s.value(arg))
		}
	}

	return args
}

// callFunc calls a function that the file of e declares.
func (e *Evaluator) callFunc(function *syntax.Func, args []source.Node) (source.Node, error) {
	if e.active[function] {
		return source.Node{}, e.errorf(ErrInvalid, function, "This function calls itself.")
	}

	e.active[function] = true
	defer delete(e.active, function)

	return (&scope{Evaluator: e}).closure(function.Params, function.Body)(args...)
}

// A closure evaluates the body of a lambda, loop or function. It ignores surplus arguments.
type closure func(args ...source.Node) (source.Node, error)

func (s *scope) closure(params []string, body syntax.Expr) closure {
	return func(args ...source.Node) (source.Node, error) {
		if len(args) < len(params) {
			return source.Node{}, ErrUnsupported
		}

		inner := s.bind(params, args)
		if err := s.budget.spend(body, len(inner.locals)*readCost); err != nil {
			return source.Node{}, err
		}

		return inner.eval(body)
	}
}

// lambda is like [scope.closure], but a body that cannot be computed becomes a deferred value, so
// that one element of a loop does not affect the others.
func (s *scope) lambda(params []string, body syntax.Expr) closure {
	call := s.closure(params, body)

	return func(args ...source.Node) (source.Node, error) {
		n, err := call(args...)
		if err != nil {
			n = s.bind(params, args).deferred(body, err)
		}

		return n, s.budget.err
	}
}

// callBuiltin checks a call against the signature of a function, and runs it.
func (s *scope) callBuiltin(call *syntax.Call, function builtin) (source.Node, error) {
	if !function.accepts(len(call.Args)) {
		return source.Node{}, ErrUnsupported
	}

	args := make([]argument, len(call.Args))
	errs := make([]error, len(call.Args))

	for i, arg := range call.Args {
		args[i], errs[i] = s.evalArgument(call, arg, function.param(i))
	}

	op := s.at(call)
	if err := op.payToRead(nodesOf(args)...); err != nil {
		return source.Node{}, err
	}

	if err := mostSevere(errs); err != nil {
		// A mistake inside another argument must not be lost with the call.
		if diags := Diagnostics(nodesOf(args)...); len(diags) > 0 {
			return source.Node{}, diags[0]
		}

		return source.Node{}, err
	}

	result, err := function.impl(op, args)
	if err != nil {
		return source.Node{}, err
	}

	if err := op.payToCopy(result); err != nil {
		return source.Node{}, err
	}

	if function.edits && result.Value == args[0].Value {
		return result, s.inspect(call, call.Args[0], args[0].Node)
	}

	return result, nil
}

// evalArgument evaluates an argument, and checks it against its parameter.
func (s *scope) evalArgument(call *syntax.Call, expr syntax.Expr, p param) (argument, error) {
	if p.mode == called {
		lambda, ok := expr.(*syntax.Lambda)
		if !ok {
			return argument{}, ErrUnsupported
		}

		return argument{lambda: s.lambda(lambda.Params, lambda.Body)}, nil
	}

	arg := argument{Node: s.value(expr)}

	if p.mode == inspected || p.mode == inspectedInPart {
		if err := s.inspect(call, expr, arg.Node); err != nil {
			return arg, err
		}
	}

	return arg, p.check(arg.Node)
}
