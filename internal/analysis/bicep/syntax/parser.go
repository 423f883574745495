// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package syntax

import (
	"cmp"
	"slices"
	"strings"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
)

// maxDepth limits the height of the syntax tree, so that neither parsing nor walking it can
// overflow the stack.
const maxDepth = 1000

// A parser is a recursive-descent parser. At a syntax error it panics with a [bailout], which
// abandons the current statement.
type parser struct {
	file   *File
	tokens []token
	index  int // of the next token

	statementState
}

// statementState is the part of the parser's state that each statement resets.
type statementState struct {
	// keyword is the index of the first token after the decorators.
	keyword int

	// names and resourceType record what the statement is known to declare so far.
	names        []string
	resourceType ResourceType

	depth int

	// inParens reports whether the innermost bracket is one in which line breaks are insignificant.
	inParens bool

	// misaligned is the first opening bracket whose closing bracket is indented less. If a bracket
	// turns out to be missing, it is most likely this one's.
	misaligned *token
}

// A bailout carries a syntax error up to the statement.
type bailout struct{ err *diag.Diagnostic }

// Parse parses a file. The result has every statement that is valid, and an error in [File.Errors]
// for each other one.
func Parse(src *source.File) *File {
	tokens, directives := lex(src)

	p := &parser{
		file:   &File{Source: src, Disabled: directives, symbols: map[string]Decl{}},
		tokens: tokens,
	}

	for p.peek().kind != tokenEOF {
		p.statementState = statementState{keyword: p.index}

		if err := p.tryStatement(); err != nil {
			p.skipStatement(err)
		}
	}

	return p.file
}

// FirstKeyword returns the keyword of the Bicep statement that a file starts with, or "" if it starts
// with anything else. For a decorator, it returns "@".
func FirstKeyword(src *source.File) string {
	l := &lexer{file: src}
	l.skipTrivia()

	start := l.offset
	l.scan()

	if word := src.Text[start:l.offset]; slices.Contains(statementKeywords, word) {
		return word
	}

	return ""
}

// statementKeywords lists the tokens that a statement commonly starts with.
var statementKeywords = []string{
	"@", "extension", "func", "import", "metadata", "module", "output", "param", "resource", "targetScope", "type",
	"using", "var",
}

// tryStatement parses a statement, and returns its syntax error if it has one.
func (p *parser) tryStatement() (err *diag.Diagnostic) {
	defer func() {
		switch recovered := recover().(type) {
		case nil:
		case bailout:
			err = recovered.err
		default:
			panic(recovered)
		}
	}()

	decls := p.parseStatement()
	if !p.atLineEnd() {
		p.failHere("Expected a line break here.")
	}

	for _, d := range decls {
		p.declare(d)
	}

	return nil
}

func (p *parser) declare(d Decl) {
	p.file.Decls = append(p.file.Decls, d)

	if _, isOutput := d.(*Output); !isOutput {
		p.file.symbols[d.Symbol()] = d
	}
}

// skipStatement records a syntax error, and advances to the next line that looks like a statement
// and is not indented further than the failed one.
func (p *parser) skipStatement(err *diag.Diagnostic) {
	first := &p.tokens[p.keyword]

	// Declaring the names keeps references to them from being reported as well.
	p.file.Errors = append(p.file.Errors, err)
	for _, name := range p.names {
		p.declare(&BadDecl{decl: decl{p.rangeOf(first), name}, Err: err, Type: p.resourceType})
	}

	p.index = p.keyword
	p.next()

	for t := p.peek(); t.kind != tokenEOF; t = p.peek() {
		isKeyword := slices.Contains(statementKeywords, t.text) && !p.lookahead(1).is(":")
		if isKeyword && t.startsLine && p.indentation(t) <= p.indentation(first) {
			return
		}

		p.next()
	}
}

// peek returns the next token.
func (p *parser) peek() *token { return &p.tokens[p.index] }

// lookahead returns the token n positions after the next one.
func (p *parser) lookahead(n int) *token { return &p.tokens[min(p.index+n, len(p.tokens)-1)] }

// previous returns the last consumed token.
func (p *parser) previous() *token { return &p.tokens[max(p.index-1, 0)] }

// next consumes a token and returns it. It never advances past the end of the file.
func (p *parser) next() *token {
	t := p.peek()
	if t.kind != tokenEOF {
		p.index++
	}

	return t
}

// atLineEnd reports whether a significant line break or the end of the file is next.
func (p *parser) atLineEnd() bool {
	return p.peek().kind == tokenEOF || p.peek().startsLine && !p.inParens
}

// at reports whether the given symbol or keyword continues the current line.
func (p *parser) at(text string) bool { return p.peek().is(text) && !p.atLineEnd() }

// accept consumes the given symbol or keyword if it continues the current line, and reports whether
// it did.
func (p *parser) accept(text string) bool {
	ok := p.at(text)
	if ok {
		p.next()
	}

	return ok
}

// expect consumes the given symbol or keyword, which must continue the current line.
func (p *parser) expect(text string) {
	if !p.at(text) {
		p.failOnLine("Expected %s here.", diag.Quote(text))
	}

	p.next()
}

// expectName consumes an identifier, which must continue the current line.
func (p *parser) expectName() *token {
	if p.peek().kind != tokenName || p.atLineEnd() {
		p.failOnLine("Expected a name here.")
	}

	return p.next()
}

// descend adds a level to the tree. The caller must restore the depth.
func (p *parser) descend() {
	p.depth++
	if p.depth > maxDepth {
		p.failHere("This code is nested too deeply. Split it into several declarations.")
	}
}

func (p *parser) restoreDepth(depth int) { p.depth = depth }

// A bracket is a pair of delimiters.
type bracket struct {
	closer string

	// ignoresLines reports whether line breaks between the delimiters are insignificant.
	ignoresLines bool
}

var (
	parentheses   = bracket{closer: ")", ignoresLines: true}
	indexBrackets = bracket{closer: "]", ignoresLines: true}
	angleBrackets = bracket{closer: ">", ignoresLines: true}
	arrayBrackets = bracket{closer: "]"}
	objectBraces  = bracket{closer: "}"}
)

// parseBracketed consumes an opening bracket, calls parseContents, and consumes the closing
// bracket.
func (p *parser) parseBracketed(b bracket, parseContents func()) {
	opener, outer := p.next(), p.inParens

	p.inParens = b.ignoresLines
	parseContents()
	p.inParens = outer

	closer := p.peek()

	switch {
	case closer.is(b.closer):
		if p.misaligned == nil && closer.startsLine && p.indentation(closer) < p.indentation(opener) {
			p.misaligned = opener
		}
		p.next()

	case closer.kind == tokenEOF, p.atNextStatement() && !b.ignoresLines:
		unclosed := cmp.Or(p.misaligned, opener)
		p.fail(p.rangeOf(unclosed), "This %s is never closed.", diag.Quote(unclosed.text))

	default:
		p.failHere("Expected %s here.", diag.Quote(b.closer))
	}
}

// atNextStatement reports whether the next line starts a top-level declaration. Resources and
// decorators do not count, because they can be nested.
func (p *parser) atNextStatement() bool {
	t, name := p.peek(), p.lookahead(1)
	isKeyword := slices.Contains(statementKeywords, t.text) && !t.is("resource") && !t.is("@")
	isNamed := name.kind == tokenName && !name.startsLine

	return t.startsLine && isKeyword && isNamed
}

// parseList parses bracketed items that are separated by commas or, where line breaks are
// significant, by those.
func (p *parser) parseList(b bracket, parseItem func()) {
	atEnd := func() bool { return p.peek().is(b.closer) || p.peek().kind == tokenEOF }

	p.parseBracketed(b, func() {
		for !atEnd() && (b.ignoresLines || !p.atNextStatement()) {
			parseItem()

			switch {
			case p.at(","):
				p.next()
			case atEnd() || b.ignoresLines:
				return
			case !p.atLineEnd():
				p.failMissingSeparator(b)
			}
		}
	})
}

func (p *parser) failMissingSeparator(b bracket) {
	advice := ""
	if last := p.previous(); strings.HasSuffix(last.text, "'") && last.end == p.peek().start {
		advice = ` A string ends at its second single quote. Inside it, use double quotes: "S".`
	}

	p.fail(p.rangeOf(p.peek()), "Expected a line break, a comma or %s here.%s", diag.Quote(b.closer), advice)
}

// indentation returns the width of the leading whitespace on the line of t.
func (p *parser) indentation(t *token) int {
	text := p.file.Source.Text
	line := text[strings.LastIndexByte(text[:t.start], '\n')+1:]

	return len(line) - len(strings.TrimLeft(line, " \t"))
}

func (p *parser) rangeOf(t *token) diag.Range { return p.file.Source.Range(t.start, t.end) }

// rangeFrom returns the range from first to the last consumed token.
func (p *parser) rangeFrom(first *token) diag.Range {
	return p.file.Source.Range(first.start, p.previous().end)
}

// fail abandons the statement with a syntax error.
func (p *parser) fail(rng diag.Range, format string, args ...any) {
	panic(bailout{p.file.Source.Errorf(source.ErrSyntax, rng, format, args...)})
}

// failHere fails at the next token. The error of an illegal token takes precedence.
func (p *parser) failHere(format string, args ...any) {
	switch t := p.peek(); t.kind {
	case tokenIllegal:
		panic(bailout{t.err})
	case tokenEOF:
		p.failAfterPrevious(format, args...)
	default:
		p.fail(p.rangeOf(t), format, args...)
	}
}

// failOnLine fails at the next token or, if that is on a later line, at the end of the current one.
func (p *parser) failOnLine(format string, args ...any) {
	if p.atLineEnd() {
		p.failAfterPrevious(format, args...)
	}

	p.failHere(format, args...)
}

func (p *parser) failAfterPrevious(format string, args ...any) {
	end := p.previous().end
	p.fail(p.file.Source.Range(end, end), format, args...)
}
