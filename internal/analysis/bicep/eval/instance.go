// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package eval

import (
	"cmp"
	"errors"
	"io/fs"
	"strconv"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/bicep/syntax"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// An Instance is one resource or one module call. A declaration has an instance for each iteration
// of its loop, in each call of the module that contains it.
type Instance struct {
	// Resource is the declaration of a resource, and Module that of a module call. One of them is
	// nil.
	Resource *syntax.Resource
	Module   *syntax.Module

	// Parent is the module call that contains the instance, or nil.
	Parent *Instance

	// Address identifies the instance in its deployment: "cache", "queues[0]" or "storage.bucket".
	// The index is "*" if Loop is set.
	Address string

	// Condition is whether the instance is deployed, given the conditions of its parents too. It is
	// a [value.Bool], or is deferred.
	Condition value.Value

	// Loop is the deferred list of a loop that could not be expanded, or nil. If it is
	// set, the instance stands for any number of iterations.
	Loop value.Value

	scope *scope
	expr  syntax.Expr // the body
	body  source.Node // the value of expr, once it is evaluated

	// The result of opening a module.
	callee  *Evaluator
	openErr *diag.Diagnostic
}

// Instances returns the resources and module calls of the file, in source order. Each module call
// that may be deployed is followed by its own instances.
func (e *Evaluator) Instances() []*Instance {
	var all []*Instance

	for _, decl := range e.file.Decls {
		for _, instance := range e.instancesOf(decl) {
			all = append(all, instance)

			if instance.callee != nil {
				all = append(all, instance.callee.Instances()...)
			}
		}
	}

	return all
}

// instancesOf returns the instances of a resource or a module, and nil for any other declaration.
func (e *Evaluator) instancesOf(decl syntax.Decl) []*Instance {
	if instances, ok := e.instances[decl]; ok {
		return instances
	}

	base := Instance{Parent: e.call, Address: decl.Symbol(), Condition: value.Bool(true), scope: &scope{Evaluator: e}}
	if e.call != nil {
		base.Address, base.Condition, base.Loop = e.call.Address+"."+base.Address, e.call.Condition, e.call.Loop
	}

	var condition syntax.Expr

	switch decl := decl.(type) {
	case *syntax.Resource:
		base.Resource, base.expr, condition = decl, decl.Body, decl.Condition
	case *syntax.Module:
		base.Module, base.expr, condition = decl, decl.Body, decl.Condition
		base.scope.suppliesParameter = true
	default:
		return nil
	}

	e.instances[decl] = nil // ends the recursion of a condition or a list that refers to decl

	base.restrict(condition)
	instances := base.expand()

	for _, instance := range instances {
		if instance.Module != nil && !instance.IsDisabled() {
			instance.callee, instance.openErr = e.openModule(instance)
		}
	}

	e.instances[decl] = instances

	return instances
}

// expand returns a copy of i for each iteration of its loop, or i itself if it has no loop.
func (i *Instance) expand() []*Instance {
	loop, ok := i.expr.(*syntax.For)
	if !ok {
		return []*Instance{i}
	}

	iteration := func(index string, variables ...source.Node) *Instance {
		instance := *i
		instance.Address += "[" + index + "]"
		instance.scope, instance.expr = i.scope.bind(loop.Vars, variables), loop.Body
		instance.restrict(loop.Filter)

		return &instance
	}

	list, err := i.scope.evalInspected(loop, loop.List)
	if err == nil && list.IsArray() {
		err = i.scope.budget.spend(loop, length(list)*instanceCost)
	}

	if err != nil || !list.IsArray() {
		reason := cmp.Or(err, ErrUnsupported)

		var variables []source.Node
		for _, name := range loop.Vars {
			variables = append(variables, nodeOf(&value.Deferred{Source: "${" + name + "}", Reason: reason}))
		}

		i.Loop = i.scope.deferred(loop.List, reason).Value

		return []*Instance{iteration("*", variables...)}
	}

	instances := []*Instance{}
	for index, item := range list.Items() {
		instances = append(instances, iteration(strconv.Itoa(index), item, nodeOf(value.Int(int64(index)))))
	}

	return instances
}

// restrict adds a condition, which may be nil, to those of the instance.
func (i *Instance) restrict(expr syntax.Expr) {
	if expr == nil || i.IsDisabled() {
		return
	}

	holds, err := evalAs[value.Bool](i.scope, expr)
	if err == nil {
		if !holds {
			i.Condition = holds
		}

		return
	}

	condition := i.scope.deferred(expr, err).Value
	if !value.IsKnown(i.Condition) {
		condition = value.Concat(i.Condition, value.String(" && "), condition)
	}

	i.Condition = condition
}

// IsDisabled reports whether the instance is certainly not deployed.
func (i *Instance) IsDisabled() bool { return i.Condition == value.Bool(false) }

// IsCertain reports whether the instance is certainly deployed, exactly once.
func (i *Instance) IsCertain() bool { return i.Condition == value.Bool(true) && i.Loop == nil }

// Range returns the source range of the declaration.
func (i *Instance) Range() diag.Range {
	if i.Module != nil {
		return i.Module.Range()
	}

	return i.Resource.Range()
}

// Body returns the value of the body, whose Key is the declaration.
func (i *Instance) Body() source.Node {
	if !i.body.Exists() {
		i.body = i.scope.placeholder(i.expr, ErrUnsupported) // ends the recursion of a body that refers to itself
		i.body = i.scope.result(i.expr)
		i.body.Key = i.Range()
	}

	return i.body
}

// Err returns the diagnostic that prevents the use of the instance, or nil. It is about the loop,
// the condition, the body as a whole, or the file of a local module.
func (i *Instance) Err() *diag.Diagnostic {
	body := i.Body()

	err := cmp.Or(Diagnostic(i.Loop), Diagnostic(i.Condition), Diagnostic(body.Value), i.openErr)
	if err != nil || body.IsObject() {
		return err
	}

	return i.scope.errorf(ErrInvalid, i.expr, "The body of a resource must be an object literal: { name: … }.")
}

// Callee returns the evaluator of the file that a module call deploys. It returns nil if the call
// is disabled, or if the file is not local or not available.
func (i *Instance) Callee() *Evaluator { return i.callee }

// openModule returns the evaluator for a module call, or nil if the module is not local.
func (e *Evaluator) openModule(call *Instance) (*Evaluator, *diag.Diagnostic) {
	if !call.Module.IsLocal() || e.config.Files == nil {
		return nil, nil
	}

	path := call.Module.Path

	src, err := e.config.Files.Open(e.file.Source, path.Text)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, e.errorf(ErrMissingModule, path, "The module %s does not exist. Correct its path.",
			diag.Quote(path.Text))
	}

	if err != nil {
		return nil, e.errorf(ErrSkipped, path, "The module %s is not available, so its resources are not known. %s",
			diag.Quote(path.Text), err)
	}

	for caller := call; caller != nil; caller = caller.Parent {
		if caller.scope.file.Source == src {
			return nil, e.errorf(ErrInvalid, path, "This module deploys itself.")
		}
	}

	callee := e.child(e.config.Files.Parse(src))

	count := len(syntax.DeclsOf[*syntax.Resource](callee.file)) + 1
	if err := e.budget.spend(path, count*instanceCost+len(callee.file.Decls)*stepCost); err != nil {
		return nil, diagnosticIn(err)
	}

	callee.call, callee.config.Resource = call, e.config.Resource
	callee.config.Arguments = call.Body().Get("params")
	callee.config.IgnoreDefaults = e.config.IgnoreDefaults

	return callee, nil
}

// evalReference returns the value of the symbol of a resource or a module, given its body.
func (e *Evaluator) evalReference(decl syntax.Decl, body syntax.Expr) (source.Node, error) {
	if n, ok := e.values[body]; ok {
		return n, nil
	}

	instances := e.instancesOf(decl)
	if instances == nil {
		return source.Node{}, ErrUnsupported
	}

	_, isLoop := body.(*syntax.For)
	references := make(value.List, len(instances))

	for index, instance := range instances {
		if isLoop && instance.Loop != nil {
			return source.Node{}, requireKnown(nodeOf(instance.Loop))
		}

		references[index] = instance.reference()
	}

	n := nodeOf(references)
	if !isLoop {
		n = nodeOf(references[0])
	}

	e.values[body] = n

	return n, nil
}

// requireDeployed returns the reason why expr may be null, if it is the symbol of a conditional
// resource or selects an iteration of one. Otherwise it returns nil.
func (s *scope) requireDeployed(expr syntax.Expr) error {
	if access, ok := expr.(*syntax.Access); ok {
		expr = access.Base
	}

	resource, ok := s.lookup(expr).(*syntax.Resource)
	if !ok {
		return nil
	}

	for _, instance := range s.instancesOf(resource) {
		if instance.hasOwnCondition() {
			return cmp.Or(requireKnown(nodeOf(instance.Condition)), ErrDeployTime)
		}
	}

	return nil
}

// hasOwnCondition reports whether the instance may be left out although its file is deployed.
func (i *Instance) hasOwnCondition() bool {
	if i.Parent == nil {
		return i.Condition != value.Bool(true)
	}

	return i.Condition != i.Parent.Condition
}

// reference returns what a reference to the instance evaluates to.
func (i *Instance) reference() value.Value {
	// A module that is not deployed is null, so its outputs depend on its own condition.
	if i.callee != nil {
		if i.hasOwnCondition() && !value.IsKnown(i.Condition) {
			return value.Derive(value.KindAny, i.Condition)
		}

		return source.OpenObject(DeployTime(i.Address)).With(value.Map{"outputs": i.callee.Outputs().Value})
	}

	if resolve := i.scope.config.Resource; i.Resource != nil && resolve != nil {
		if v := resolve(i); v != nil {
			return v
		}
	}

	return i.Placeholder()
}

// Placeholder returns the value of a reference to the instance if nothing is known about it.
func (i *Instance) Placeholder() *value.Deferred {
	placeholder := DeployTime(i.Address)
	if i.Resource != nil && i.Resource.Existing {
		placeholder.Reason = ErrExisting
	}

	return placeholder
}

// Outputs returns an object with the outputs of the file. It is deferred if the file has a syntax
// error, which may hide one.
func (e *Evaluator) Outputs() source.Node {
	if len(e.file.Errors) > 0 {
		return nodeOf(&value.Deferred{Reason: e.file.Errors[0]})
	}

	outputs := source.NewObject()
	for _, output := range syntax.DeclsOf[*syntax.Output](e.file) {
		secrecy := e.secrecyOf(output, output.Decorators, output.Type)
		outputs.Fields[output.Symbol()] = e.hide(e.Eval(output.Value), secrecy, value.Deferred{})
	}

	return nodeOf(outputs)
}
