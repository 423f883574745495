// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package syntax

import (
	"slices"
	"strconv"
	"strings"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// precedence holds the binary operators. A higher number binds more tightly.
var precedence = map[Operator]int{
	Coalesce: 1,
	Or:       2,
	And:      3,
	Equal:    4, NotEqual: 4, EqualFold: 4, NotEqualFold: 4,
	Less: 5, LessEqual: 5, Greater: 5, GreaterEqual: 5,
	Plus: 6, Minus: 6,
	Times: 7, Divide: 7, Modulo: 7,
}

var keywordLiterals = map[string]value.Value{
	"null":  value.Null{},
	"true":  value.Bool(true),
	"false": value.Bool(false),
}

// exprFrom returns the base of a node that reaches from first to the last consumed token.
func (p *parser) exprFrom(first *token) expr { return expr{p.rangeFrom(first)} }

// parseExprOnLine parses an expression that must start on the current line.
func (p *parser) parseExprOnLine() Expr {
	if p.atLineEnd() {
		p.failOnLine("Expected a value here.")
	}

	return p.parseExpr()
}

// expression := binary ( "?" expression ":" expression )?
//
// Unlike other operators, "?" and ":" may start a line.
func (p *parser) parseExpr() Expr {
	defer p.restoreDepth(p.depth)
	p.descend()

	first := p.peek()

	condition := p.parseBinary(1)
	if !p.peek().is("?") {
		return condition
	}

	p.next()

	then := p.parseExpr()
	if !p.peek().is(":") {
		p.failOnLine(`Expected ":" and another value here, to complete the "?".`)
	}

	p.next()
	otherwise := p.parseExpr()

	return &Ternary{expr: p.exprFrom(first), Condition: condition, Then: then, Else: otherwise}
}

// binary := unary ( operator unary )*
//
// parseBinary consumes only operators with at least the given precedence.
func (p *parser) parseBinary(lowest int) Expr {
	defer p.restoreDepth(p.depth)

	first := p.peek()
	left := p.parseUnary()

	for {
		operator := Operator(p.peek().text)
		if p.atLineEnd() || precedence[operator] < lowest {
			return left
		}

		p.descend()
		p.next()

		right := p.parseBinary(precedence[operator] + 1)
		left = &Binary{expr: p.exprFrom(first), Operator: operator, Left: left, Right: right}
	}
}

// unary := ( "!" | "-" ) unary | postfix
func (p *parser) parseUnary() Expr {
	if !p.peek().is("!") && !p.peek().is("-") {
		return p.parsePostfix()
	}

	defer p.restoreDepth(p.depth)
	p.descend()

	operator := p.next()
	operand := p.parseUnary()

	return &Unary{expr: p.exprFrom(operator), Operator: Operator(operator.text), Operand: operand}
}

// postfix := primary ( member | index | "!" )*
func (p *parser) parsePostfix() Expr {
	defer p.restoreDepth(p.depth)

	first := p.peek()
	e := p.parsePrimary()

	for {
		switch {
		case p.at(".") || p.at("::"):
			e = p.parseMember(first, e)
		case p.at("["):
			e = p.parseIndex(first, e)
		case p.at("!"):
			p.next()
		default:
			return e
		}

		p.descend()
	}
}

// member := ( "." | "::" ) "?"? name arguments?
func (p *parser) parseMember(first *token, base Expr) Expr {
	p.next()
	safe := p.accept("?")
	name := p.expectName()

	if p.at("(") {
		args := p.parseArguments()
		return &Call{expr: p.exprFrom(first), Receiver: base, Name: name.text, Args: args}
	}

	return &Access{expr: p.exprFrom(first), Base: base, Key: p.nameAsString(name), Safe: safe}
}

// index := "[" "?"? "^"? expression "]"
func (p *parser) parseIndex(first *token, base Expr) Expr {
	access := &Access{Base: base}

	p.parseBracketed(indexBrackets, func() {
		access.Safe = p.accept("?")
		access.FromEnd = p.accept("^")
		access.Key = p.parseExpr()
	})

	access.expr = p.exprFrom(first)

	return access
}

// arguments := "(" ( expression ( "," expression )* )? ")"
func (p *parser) parseArguments() []Expr {
	var args []Expr
	p.parseList(parentheses, func() { args = append(args, p.parseExpr()) })

	return args
}

// primary := literal | string | array | loop | object | lambda | name arguments? | "(" expression
// ")"
func (p *parser) parsePrimary() Expr {
	switch t := p.peek(); {
	case t.startsString():
		return p.parseString()
	case t.kind == tokenInteger || keywordLiterals[t.text] != nil:
		return p.parseLiteral()
	case t.is("[") && p.lookahead(1).is("for"):
		return p.parseFor()
	case t.is("["):
		return p.parseArray()
	case t.is("{"):
		return p.parseObject()
	case p.atLambda():
		return p.parseLambda()

	case t.is("("):
		var inner Expr
		p.parseBracketed(parentheses, func() { inner = p.parseExpr() })

		return inner

	case t.kind == tokenName:
		p.next()
		if !p.at("(") {
			return &Ident{expr: p.exprFrom(t), Name: t.text}
		}

		args := p.parseArguments()

		return &Call{expr: p.exprFrom(t), Name: t.text, Args: args}

	case t.is(`"`):
		p.failHere("Expected a value here. Bicep strings use single quotes.")
	default:
		p.failHere("Expected a value here.")
	}

	return nil
}

// literal := integer | "true" | "false" | "null"
func (p *parser) parseLiteral() *Literal {
	t := p.next()
	if t.kind == tokenName {
		return &Literal{expr: p.exprFrom(t), Value: keywordLiterals[t.text]}
	}

	if fraction := p.lookahead(1); p.at(".") && fraction.kind == tokenInteger {
		p.failDecimal(t, fraction)
	}

	// The sign is a separate token, so the magnitude of the smallest int64 must fit.
	magnitude, err := strconv.ParseUint(t.text, 10, 64)
	if err != nil {
		p.fail(p.rangeOf(t), "This integer is too large. Bicep integers have 64 bits.")
	}

	return &Literal{expr: p.exprFrom(t), Value: value.From(magnitude)}
}

// failDecimal fails at a decimal number, whose whole part is the last consumed token.
func (p *parser) failDecimal(whole, fraction *token) {
	start := whole.start
	if strings.HasSuffix(p.file.Source.Text[:start], "-") {
		start--
	}

	rng := p.file.Source.Range(start, fraction.end)
	p.fail(rng, "Bicep has no decimal numbers. Write json('%s') for a number, or '%[1]s' for a string.",
		p.file.Source.Code(rng))
}

// atLambda reports whether the parameters of a lambda are next.
func (p *parser) atLambda() bool {
	if !p.peek().is("(") {
		return p.peek().kind == tokenName && p.lookahead(1).is("=>")
	}

	n := 1
	for p.lookahead(n).kind == tokenName || p.lookahead(n).is(",") {
		n++
	}

	return p.lookahead(n).is(")") && p.lookahead(n+1).is("=>")
}

// lambda := variables "=>" expression
func (p *parser) parseLambda() *Lambda {
	first := p.peek()
	params := p.parseVariables()
	p.expect("=>")
	body := p.parseExpr()

	return &Lambda{expr: p.exprFrom(first), Params: params, Body: body}
}

// variables := name | "(" ( name ( "," name )* )? ")"
func (p *parser) parseVariables() []string {
	if !p.peek().is("(") {
		return []string{p.expectName().text}
	}

	var names []string
	p.parseList(parentheses, func() { names = append(names, p.expectName().text) })

	return names
}

// array := "[" ( "..."? expression )* "]"
func (p *parser) parseArray() *Array {
	first := p.peek()

	var items []Element

	p.parseList(arrayBrackets, func() {
		spread := p.peek().is("...")
		if spread {
			p.next()
		}

		items = append(items, Element{Value: p.parseExpr(), Spread: spread})
	})

	return &Array{expr: p.exprFrom(first), Items: items}
}

// loop := "[" "for" variables "in" expression ":" condition? expression "]"
func (p *parser) parseFor() *For {
	first := p.peek()
	loop := &For{}

	p.parseBracketed(arrayBrackets, func() {
		p.next()
		loop.Vars = p.parseVariables()
		p.expect("in")
		loop.List = p.parseExpr()
		p.expect(":")
		loop.Filter = p.parseCondition()
		loop.Body = p.parseExpr()
	})

	loop.expr = p.exprFrom(first)

	return loop
}

// object := "{" ( key ":" expression | "..." expression | decorator* resource )* "}"
func (p *parser) parseObject() *Object {
	first := p.peek()

	var properties []Element

	p.parseList(objectBraces, func() {
		p.parseDecorators()

		switch {
		case p.peek().is("..."):
			p.next()
			properties = append(properties, Element{Value: p.parseExpr(), Spread: true})

		case p.peek().is("resource") && p.lookahead(1).kind == tokenName:
			nested := p.parseResource()
			if p.file.Lookup(nested.name) == nil {
				p.declare(&Opaque{nested.decl})
			}

		default:
			key := p.parseKey()
			p.expectColon()
			properties = append(properties, Element{Key: key, Value: p.parseExprOnLine()})
		}
	})

	return &Object{expr: p.exprFrom(first), Properties: properties}
}

// key := name | string
func (p *parser) parseKey() *String {
	if p.peek().startsString() {
		return p.parseString()
	}

	if p.peek().kind != tokenName {
		p.failHere("Expected the name of a property here. Bicep strings use single quotes.")
	}

	return p.nameAsString(p.next())
}

// expectColon consumes the colon after a key.
func (p *parser) expectColon() {
	if p.at("-") || p.at(".") {
		p.failHere(`Expected ":" here. Use single quotes around a name that contains special characters: 'a-b': value.`)
	}

	p.expect(":")
}

func (p *parser) nameAsString(name *token) *String {
	rng := p.rangeOf(name)
	return &String{expr: expr{rng}, Chunks: []Chunk{{Text: name.text, Range: rng}}}
}

// string := STRING | HEAD expression ( MIDDLE expression )* TAIL
func (p *parser) parseString() *String {
	first := p.next()
	chunks := slices.Clone(first.chunks)

	for t := first; t.kind == tokenStringHead || t.kind == tokenStringMiddle; {
		chunks = append(chunks, p.parseInterpolation(t))
		t = p.next()
		chunks = append(chunks, t.chunks...)
	}

	return &String{expr: p.exprFrom(first), Chunks: chunks, Raw: first.raw}
}

// parseInterpolation parses the expression after the string token before, and stops at the string
// token that follows.
func (p *parser) parseInterpolation(before *token) Chunk {
	src := p.file.Source

	// ${{ a.b }} is the syntax of GitHub workflows. It is never a valid object.
	if p.peek().is("{") && p.peek().start == before.end && p.lookahead(2).is(".") {
		p.fail(src.Range(before.opener, before.opener+1),
			`Bicep reads "${" as an interpolation. For an expression in double braces, remove this dollar sign.`)
	}

	inner := p.parseExpr()

	after := p.peek()
	if !strings.HasPrefix(after.text, "}") {
		opener := src.Range(before.opener, before.end)
		p.fail(opener, `This %s is never closed. End it with "}".`, diag.Quote(src.Code(opener)))
	}

	if after.kind != tokenStringMiddle && after.kind != tokenStringTail {
		p.failHere("Expected the rest of the string here.")
	}

	return Chunk{Expr: inner, Range: src.Range(before.opener, after.start+len("}"))}
}
