// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package eval

import (
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/bicep/syntax"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// An operation is the evaluation of one expression, at which its costs and failures are reported.
type operation struct {
	scope *scope
	expr  syntax.Expr
}

// at returns the operation that evaluates expr.
func (s *scope) at(expr syntax.Expr) operation { return operation{scope: s, expr: expr} }

// spend is [budget.spend] for the expression.
func (op operation) spend(cost int) error { return op.scope.budget.spend(op.expr, cost) }

// payToRead pays for traversing the nodes.
func (op operation) payToRead(nodes ...source.Node) error {
	return op.scope.budget.spendUnfolded(op.expr, readCost, nodes...)
}

// payToCreate pays for a number of new elements.
func (op operation) payToCreate(count int) error { return op.spend(count * createCost) }

// payToCopy pays for a shallow copy of n.
func (op operation) payToCopy(n source.Node) error {
	count := sizeOf(n.Value) + len(n.Literals) + len(n.Rest())
	if collection, ok := n.Value.(value.Collection); ok {
		count += collection.Len()
	}

	return op.payToCreate(count)
}

// payToSearch pays for comparing the spelling of a name with that of each candidate.
func (op operation) payToSearch(name string, candidates []string) error {
	for _, candidate := range candidates {
		if err := op.spend(readCost + len(name)*sizeOf(value.String(candidate))); err != nil {
			return err
		}
	}

	return nil
}

// failf returns the diagnostic for an operation that fails in a deployment. The message must not
// contain an operand, which may be a secret.
func (op operation) failf(format string, args ...any) error {
	return op.scope.errorf(ErrFailingCall, op.expr, format, args...)
}
