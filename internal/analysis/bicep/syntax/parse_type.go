// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package syntax

import (
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// typeFrom returns the base of a type that reaches from first to the last consumed token.
func (p *parser) typeFrom(first *token) typeExpr { return typeExpr{p.rangeFrom(first)} }

// type := "|"? postfixType ( "|" postfixType )*
//
// A "|" may start a line.
func (p *parser) parseType() Type {
	defer p.restoreDepth(p.depth)
	p.descend()

	first := p.peek()
	if first.is("|") {
		p.next()
	}

	members := []Type{p.parsePostfixType()}
	for p.peek().is("|") {
		p.next()
		members = append(members, p.parsePostfixType())
	}

	if len(members) == 1 {
		return members[0]
	}

	return &UnionType{typeExpr: p.typeFrom(first), Members: members}
}

// postfixType := primaryType ( "[" "]" | "?" | derivation )*
func (p *parser) parsePostfixType() Type {
	defer p.restoreDepth(p.depth)

	first := p.peek()
	t := p.parsePrimaryType()

	for {
		switch {
		case p.at("[") && p.lookahead(1).is("]"):
			p.next()
			p.next()
			t = &ArrayType{typeExpr: p.typeFrom(first), Item: t}

		case p.at("?"):
			p.next()
			t = &NullableType{typeExpr: p.typeFrom(first), Base: t}

		case p.at("."), p.at("["), p.at("<"), p.at("!"):
			base, isDerived := t.(*DerivedType)
			ofResource := p.at("<") || isDerived && base.OfResource

			name := p.parseDerivation()
			t = &DerivedType{typeExpr: p.typeFrom(first), Base: t, Name: name, OfResource: ofResource}

		default:
			return t
		}

		p.descend()
	}
}

// derivation := "." ( name | "*" ) | "[" ( expression | "*" ) "]" | "<" type* ">" | "!"
func (p *parser) parseDerivation() (name string) {
	switch {
	case p.at("<"):
		p.parseList(angleBrackets, func() { p.parseType() })

	case p.at("["):
		p.parseBracketed(indexBrackets, func() {
			if p.at("*") {
				p.next()
			} else {
				p.parseExpr()
			}
		})

	case p.at("."):
		p.next()

		if p.at("*") {
			p.next()
		} else {
			name = p.expectName().text
		}

	default:
		p.expect("!")
	}

	return name
}

// primaryType := name | "resource" string | literalType | objectType | tupleType | "(" type ")"
func (p *parser) parsePrimaryType() Type {
	switch t := p.peek(); {
	case t.is("{"):
		return p.parseObjectType()
	case t.is("["):
		return p.parseTupleType()

	case t.is("("):
		var inner Type
		p.parseBracketed(parentheses, func() { inner = p.parseType() })

		return inner

	case t.is("resource") && p.lookahead(1).startsString():
		p.next()
		p.parseString()

		return &DerivedType{typeExpr: p.typeFrom(t)}

	case t.kind == tokenName && keywordLiterals[t.text] == nil:
		p.next()
		return &NamedType{typeExpr: p.typeFrom(t), Name: t.text}

	default:
		return p.parseLiteralType()
	}
}

// literalType := string | "-" integer | "!" primaryType | literal
func (p *parser) parseLiteralType() Type {
	first := p.peek()

	var v value.Value

	switch {
	case first.startsString():
		text, ok := p.parseString().Constant()
		if !ok {
			p.fail(p.rangeFrom(first), "A type cannot contain an interpolation.")
		}

		v = value.String(text)

	case first.is("-") && p.lookahead(1).kind == tokenInteger:
		p.next()
		v, _ = value.ParseNumber("-" + value.Display(p.parseLiteral().Value)) // 64 bits always parse

	case first.is("-") || first.is("!"):
		p.descend()
		p.next()
		p.parsePrimaryType()

		return &DerivedType{typeExpr: p.typeFrom(first)}

	case first.kind == tokenInteger || first.kind == tokenName:
		v = p.parseLiteral().Value

	default:
		p.failHere("Expected a type here.")
	}

	return &LiteralType{typeExpr: p.typeFrom(first), Value: v}
}

// objectType := "{" ( decorator* ( key | "*" ) ":" type )* "}"
func (p *parser) parseObjectType() *ObjectType {
	first := p.peek()

	var properties []TypeMember

	p.parseList(objectBraces, func() {
		property := TypeMember{Decorators: p.parseDecorators()}

		if p.peek().is("*") {
			p.next()
		} else {
			property.Key = p.parseKey()
		}

		p.expectColon()
		property.Type = p.parseType()
		properties = append(properties, property)
	})

	return &ObjectType{typeExpr: p.typeFrom(first), Properties: properties}
}

// tupleType := "[" ( decorator* type )* "]"
func (p *parser) parseTupleType() *TupleType {
	first := p.peek()

	var items []TypeMember

	p.parseList(arrayBrackets, func() {
		decorators := p.parseDecorators()
		items = append(items, TypeMember{Decorators: decorators, Type: p.parseType()})
	})

	return &TupleType{typeExpr: p.typeFrom(first), Items: items}
}
