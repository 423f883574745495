// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package syntax

import (
	"cmp"
	"strings"
)

// statement := decorator* ( param | var | output | func | type | resource | module | import |
// extension | … )
func (p *parser) parseStatement() []Decl {
	decorators := p.parseDecorators()

	p.keyword = p.index
	keyword := p.peek()

	switch keyword.text {
	case "param":
		return []Decl{p.parseParam(decorators)}
	case "var":
		return []Decl{p.parseVar()}
	case "output":
		return []Decl{p.parseOutput(decorators)}
	case "func":
		return []Decl{p.parseFunc()}
	case "type":
		return []Decl{p.parseTypeDecl(decorators)}
	case "resource":
		return []Decl{p.parseResource()}
	case "module":
		return []Decl{p.parseModule()}
	case "import":
		return p.parseImport()
	case "extension", "extensionConfig", "provider", "using", "extends":
		return p.parseExtension()

	case "metadata", "assert":
		p.next()
		p.expectName()
		p.parseInitializer()

	case "test":
		p.parseModule() // a test has the syntax of a module

	case "targetScope":
		p.next()
		p.parseInitializer()

	case "}":
		p.failHere(`This "}" has no matching "{". Remove this brace or an earlier one.`)

	default:
		p.failHere(`Expected a statement here, such as "param", "var" or "resource".`)
	}

	return nil
}

// decorator := "@" call
func (p *parser) parseDecorators() Decorators {
	var decorators Decorators

	for p.peek().is("@") {
		p.next()

		if call, ok := p.parsePostfix().(*Call); ok {
			decorators = append(decorators, call)
		}
	}

	return decorators
}

// parseHeader consumes the keyword and the name of a declaration.
func (p *parser) parseHeader() (keyword *token, name string) {
	keyword = p.next()
	name = p.expectName().text
	p.names = append(p.names, name)

	return keyword, name
}

// initializer := "=" expression
func (p *parser) parseInitializer() Expr {
	p.expect("=")
	return p.parseExpr()
}

// param := "param" name type initializer?
func (p *parser) parseParam(decorators Decorators) *Param {
	keyword, name := p.parseHeader()

	param := &Param{Decorators: decorators, Type: p.parseOptionalType()}
	if p.at("=") {
		param.Default = p.parseInitializer()
	}

	param.decl = decl{p.rangeFrom(keyword), name}

	return param
}

// parseOptionalType parses the type after a declared name, or returns nil if there is none.
// Variables and the parameters of a .bicepparam file need no type.
func (p *parser) parseOptionalType() Type {
	if p.at("=") || p.atLineEnd() && !p.peek().is("|") {
		return nil
	}

	return p.parseType()
}

// var := "var" name type? initializer
func (p *parser) parseVar() *Var {
	keyword, name := p.parseHeader()
	p.parseOptionalType()
	initializer := p.parseInitializer()

	return &Var{decl: decl{p.rangeFrom(keyword), name}, Value: initializer}
}

// output := "output" name type initializer
func (p *parser) parseOutput(decorators Decorators) *Output {
	// An output is not a symbol, so a broken one must not shadow anything.
	keyword := p.next()
	name := p.expectName().text
	declared := p.parseOptionalType()
	initializer := p.parseInitializer()

	return &Output{decl: decl{p.rangeFrom(keyword), name}, Decorators: decorators, Type: declared, Value: initializer}
}

// func := "func" name "(" ( name type ","? )* ")" type "=>" expression
func (p *parser) parseFunc() *Func {
	keyword, name := p.parseHeader()
	if !p.at("(") {
		p.failOnLine(`Expected "(" here.`)
	}

	var params []string

	p.parseBracketed(parentheses, func() {
		for p.peek().kind == tokenName {
			params = append(params, p.next().text)
			p.parseType()
			p.accept(",")
		}
	})

	p.parseType()
	p.expect("=>")
	body := p.parseExpr()

	return &Func{decl: decl{p.rangeFrom(keyword), name}, Params: params, Body: body}
}

// typeDecl := "type" name "=" type
func (p *parser) parseTypeDecl(decorators Decorators) *TypeDecl {
	keyword, name := p.parseHeader()
	p.expect("=")
	definition := p.parseType()

	return &TypeDecl{decl: decl{p.rangeFrom(keyword), name}, Decorators: decorators, Type: definition}
}

// resource := "resource" name string "existing"? body
func (p *parser) parseResource() *Resource {
	keyword, name := p.parseHeader()

	spec := p.parseConstant("Expected the type of the resource here, such as 'Acme.Data/caches@2026-01-01'.")
	qualified, version, _ := strings.Cut(spec.Text, "@")
	withoutExtension := qualified[strings.IndexByte(qualified, ':')+1:]

	resource := &Resource{Type: ResourceType{Name: withoutExtension, Version: version, Range: spec.rng}}
	p.resourceType = cmp.Or(p.resourceType, resource.Type) // a nested resource must not replace it

	resource.Existing = p.accept("existing")
	resource.Condition, resource.Body = p.parseBody()
	resource.decl = decl{p.rangeFrom(keyword), name}

	return resource
}

// module := "module" name string body
func (p *parser) parseModule() *Module {
	keyword, name := p.parseHeader()
	path := p.parseConstant("Expected the path of the module here, such as 'network.bicep'.")
	condition, body := p.parseBody()

	return &Module{decl: decl{p.rangeFrom(keyword), name}, Path: path, Condition: condition, Body: body}
}

// body := "=" condition? expression
func (p *parser) parseBody() (condition, body Expr) {
	p.expect("=")
	condition = p.parseCondition()

	return condition, p.parseExpr()
}

// condition := "if" "(" expression ")"
//
// parseCondition returns nil if there is no condition.
func (p *parser) parseCondition() Expr {
	if !p.peek().is("if") {
		return nil
	}

	p.next()

	return p.parsePrimary()
}

// parseConstant parses a string without interpolation, or fails with message.
func (p *parser) parseConstant(message string) Constant {
	if p.peek().kind != tokenString || p.atLineEnd() {
		p.failOnLine("%s", message)
	}

	literal := p.parseString()
	text, _ := literal.Constant() // a tokenString has no interpolation

	return Constant{Text: text, rng: literal.Range()}
}

// import := "import" ( "{" ( key ( "as" name )? )* "}" | "*" "as" name ) "from" string
func (p *parser) parseImport() []Decl {
	// Extensions used to be imported too.
	if !p.lookahead(1).is("{") && !p.lookahead(1).is("*") {
		return p.parseExtension()
	}

	p.next()

	var imports []*Import

	parseItem := func() {
		item := p.parseImportItem()
		imports = append(imports, item)
		p.names = append(p.names, item.name)
	}

	if p.peek().is("*") {
		parseItem()
	} else {
		p.parseList(objectBraces, parseItem)
	}

	const expectedFile = "Expected a file at the end, as in import { tags } from 'shared.bicep'."
	if !p.at("from") {
		p.failOnLine(expectedFile)
	}

	p.next()
	path := p.parseConstant(expectedFile)

	decls := make([]Decl, len(imports))
	for i, item := range imports {
		item.Path = path
		decls[i] = item
	}

	return decls
}

func (p *parser) parseImportItem() *Import {
	first := p.peek()
	item := &Import{Wildcard: first.is("*")}

	if item.Wildcard {
		p.next()
	} else {
		item.Original, _ = p.parseKey().Constant()
	}

	name := item.Original
	if item.Wildcard || p.at("as") {
		p.expect("as")
		name = p.expectName().text
	}

	item.decl = decl{p.rangeFrom(first), name}

	return item
}

// extension := keyword ( name | string ) ( "with" object )? ( "as" name )?
func (p *parser) parseExtension() []Decl {
	keyword := p.next()

	name := ""
	operand := p.parseExprOnLine()

	if ident, ok := operand.(*Ident); ok {
		name = ident.Name
	}

	var path Constant
	if literal, ok := operand.(*String); ok {
		path.Text, _ = literal.Constant()
		path.rng = literal.Range()
	}

	switch {
	case keyword.is("using"):
		p.file.Using, p.file.UsingNone = path, name == "none"
	case keyword.is("extends"):
		p.file.Extends = path
	default:
		p.file.HasExtension = true
	}

	if p.at("with") {
		p.next()
		p.parseExprOnLine()
	}

	if p.at("as") {
		p.next()
		name = p.expectName().text
	}

	if name == "" || p.file.Lookup(name) != nil {
		return nil
	}

	return []Decl{&Opaque{decl{p.rangeFrom(keyword), name}}}
}
