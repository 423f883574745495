// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package eval

import (
	"errors"
	"io/fs"
	"strings"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/bicep/syntax"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// open returns the file at a path. An error is positioned at the given node.
func (e *Evaluator) open(path string, at syntax.Node) (*source.File, error) {
	const unavailable = "The file %s was not passed, so the values from it are not checked. %s"

	if e.config.Files == nil {
		return nil, e.errorf(ErrSkipped, at, unavailable, diag.Quote(path), "Pass that file too.")
	}

	file, err := e.config.Files.Open(e.file.Source, path)

	switch {
	case errors.Is(err, fs.ErrNotExist):
		return nil, e.errorf(ErrSkipped, at,
			"The file %s does not exist, so the values from it are not checked.", diag.Quote(path))
	case err != nil:
		return nil, e.errorf(ErrSkipped, at, unavailable, diag.Quote(path), err)
	default:
		return file, nil
	}
}

// resolveImport returns the declaration of name in an imported file, and the evaluator of that
// file. use is the node that spells the name.
func (e *Evaluator) resolveImport(from *syntax.Import, name string, use syntax.Node) (*Evaluator, syntax.Decl, error) {
	src, err := e.open(from.Path.Text, from.Path)
	if err != nil {
		return nil, nil, err
	}

	file := e.config.Files.Parse(src)

	// A file does not export what it imports.
	decl := file.Lookup(name)
	if _, isImport := decl.(*syntax.Import); decl == nil || isImport {
		err := e.errorf(ErrUndeclared, use, "The file %s does not declare %s.", diag.Quote(src.Name), diag.Quote(name))
		return nil, nil, err.Suggest(name, file.Symbols())
	}

	if e.imported[file] == nil {
		e.imported[file] = e.child(file)
	}

	return e.imported[file], decl, nil
}

// evalImport returns the value of name in an imported file.
func (e *Evaluator) evalImport(from *syntax.Import, name string, use syntax.Node) (source.Node, error) {
	other, decl, err := e.resolveImport(from, name, use)
	if err != nil {
		return source.Node{}, err
	}

	return other.evalDecl(decl)
}

// evalLoad evaluates loadTextContent and the other functions that read a file.
func (s *scope) evalLoad(call *syntax.Call) (source.Node, error) {
	if len(call.Args) == 0 {
		return source.Node{}, ErrUnsupported
	}

	path, err := s.evalInspected(call, call.Args[0])
	if err != nil {
		return source.Node{}, err
	}

	file, err := s.open(value.Format(path.Value), call)
	if err != nil {
		return source.Node{}, err
	}

	s.budget.fund(file)

	if call.Name == "loadTextContent" {
		contents := file.Contents()
		return contents, s.at(call).payToCopy(contents)
	}

	// Bicep also accepts comments, so invalid JSON is not necessarily a mistake.
	if call.Name == "loadJsonContent" && len(call.Args) == 1 {
		if document, invalid := file.JSON(); invalid == nil {
			return document, nil
		}
	}

	if call.Name == "loadYamlContent" && len(call.Args) == 1 {
		documents, errs := s.config.Files.ParseYAML(file)
		if len(errs) > 0 {
			return source.Node{}, errs[0]
		}

		// Bicep's YAML library does not expand merge keys.
		if len(documents) == 1 && !strings.Contains(file.Text, "<<:") {
			if err := s.at(call).payToRead(documents[0]); err != nil {
				return source.Node{}, err
			}

			return withoutAmbiguousScalars(file, documents[0]), nil
		}
	}

	return source.Node{}, s.errorf(ErrSkipped, call,
		"The result of %s is not evaluated, so it is not checked.", call.Name)
}

// withoutAmbiguousScalars defers the values of a document that YAML libraries read differently: an
// empty one, and any number that is not a plain integer, such as 1.10, 0755 or 1e3.
func withoutAmbiguousScalars(file *source.File, document source.Node) source.Node {
	return document.WithValue(value.Transform(document.Value, func(path *value.Path, leaf value.Value) value.Value {
		written := file.Code(document.At(path).Range)
		number, isNumber := leaf.(value.Number)
		_, looksNumeric := value.ParseNumber(written)

		isPlainInteger := isNumber && number.IsInt() && value.Display(number) == written
		if (isNumber || looksNumeric) && !isPlainInteger || value.IsNull(leaf) && written != "null" {
			return &value.Deferred{Source: "${" + written + "}", Reason: ErrUnsupported}
		}

		return nil
	}))
}
