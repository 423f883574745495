// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package eval

import (
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/bicep/syntax"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// Arguments returns an object with the values that a .bicepparam file assigns or inherits, for use
// as [Config.Arguments].
func (e *Evaluator) Arguments() source.Node {
	arguments := source.NewObject()

	if e.file.Extends.Text != "" {
		inherited, err := e.inherit()
		if err != nil {
			inherited = nodeOf(&value.Deferred{Reason: err})
		}

		arguments.Spread(inherited)
		e.inherited = e.withoutSecure(inherited)
	}

	// A statement with a syntax error may have been meant to assign any parameter.
	if len(e.file.Errors) > 0 {
		arguments.Spread(nodeOf(&value.Deferred{Reason: e.file.Errors[0]}))
	}

	for _, decl := range e.file.Decls {
		switch decl := decl.(type) {
		case *syntax.Param:
			argument := e.assignedValue(decl)
			argument.Key = decl.Range()
			arguments.Fields[decl.Symbol()] = argument

		case *syntax.BadDecl:
			arguments.Fields[decl.Symbol()] = nodeOf(&value.Deferred{Reason: decl.Err})
		}
	}

	return source.Node{Value: arguments, Range: e.file.Source.Range(0, len(e.file.Source.Text))}
}

func (e *Evaluator) assignedValue(param *syntax.Param) source.Node {
	if param.Default == nil {
		err := e.errorf(ErrInvalid, param, "This parameter needs a value: param %s = VALUE.", param.Symbol())
		return nodeOf(&value.Deferred{Reason: err})
	}

	return (&scope{Evaluator: e, suppliesParameter: true}).result(param.Default)
}

// inherit returns the arguments of the file that e extends.
func (e *Evaluator) inherit() (source.Node, error) {
	src, err := e.open(e.file.Extends.Text, e.file.Extends)
	if err != nil {
		return source.Node{}, err
	}

	file := e.config.Files.Parse(src)
	if e.imported[file] != nil {
		return source.Node{}, e.errorf(ErrInvalid, e.file.Extends, "This file extends itself.")
	}

	base := e.child(file)
	base.config.Secure, e.imported[file] = e.config.Secure, base

	return base.Arguments(), nil
}

// withoutSecure returns arguments as other values of a parameter file may read them.
func (e *Evaluator) withoutSecure(arguments source.Node) source.Node {
	object, ok := arguments.Value.(value.Object)
	if !ok {
		return arguments
	}

	omitted := value.Map{}

	for name, argument := range arguments.Fields() {
		if reason := e.config.Secure[name]; reason != nil {
			omitted[name] = e.hide(argument, reason, value.Deferred{Source: "${" + name + "}"}).Value
		}
	}

	return arguments.WithValue(object.With(omitted))
}

// lookupInherited returns the value of a name that only "extends" declares: "base", or an inherited
// parameter. The node does not exist for any other name.
func (e *Evaluator) lookupInherited(name string) source.Node {
	switch {
	case !e.inherited.Exists() || e.file.Lookup(name) != nil:
		return source.Node{}
	case name == "base" || value.IsDeferred(e.inherited.Value):
		return e.inherited
	default:
		return e.inherited.Get(name)
	}
}
