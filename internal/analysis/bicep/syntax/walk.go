// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package syntax

// Inspect traverses an expression in preorder. It calls visit for each node, and skips the children
// of a node for which visit returns false. The expression may be nil.
func Inspect(e Expr, visit func(Expr) bool) {
	if e == nil || !visit(e) {
		return
	}

	for _, child := range children(e) {
		Inspect(child, visit)
	}
}

// children returns the operands of e in source order. Absent ones are nil.
func children(e Expr) []Expr {
	switch e := e.(type) {
	case *String:
		interpolations := make([]Expr, len(e.Chunks))
		for i, chunk := range e.Chunks {
			interpolations[i] = chunk.Expr
		}

		return interpolations

	case *Call:
		return append([]Expr{e.Receiver}, e.Args...)
	case *Access:
		return []Expr{e.Base, e.Key}
	case *Unary:
		return []Expr{e.Operand}
	case *Binary:
		return []Expr{e.Left, e.Right}
	case *Ternary:
		return []Expr{e.Condition, e.Then, e.Else}
	case *Array:
		return keysAndValues(e.Items)
	case *Object:
		return keysAndValues(e.Properties)
	case *For:
		return []Expr{e.List, e.Filter, e.Body}
	case *Lambda:
		return []Expr{e.Body}
	default:
		return nil
	}
}

func keysAndValues(elements []Element) []Expr {
	var all []Expr

	for _, element := range elements {
		if element.Key != nil {
			all = append(all, element.Key)
		}

		all = append(all, element.Value)
	}

	return all
}
