// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

// Command gendoc prints the reference of lint rules as a page of the provider's documentation.
//
// Its argument is the directory of the rules' fixtures. They supply the examples, so the tests of
// package lint verify every finding and fix on the page.
package main

import (
	_ "embed"
	"fmt"
	"io"
	"log"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"text/template"

	"github.com/rogpeppe/go-internal/diff"
	"golang.org/x/tools/txtar"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/lint"
)

//go:embed rules.md.tmpl
var pageTemplate string

func main() {
	log.SetFlags(0)

	if len(os.Args) != 2 {
		log.Fatal("usage: gendoc DIRECTORY")
	}

	if err := writePage(os.Stdout, os.Args[1]); err != nil {
		log.Fatal(err)
	}
}

// writePage writes the reference to w. It returns an error if a rule has no fixture in directory.
func writePage(w io.Writer, directory string) error {
	common, err := txtar.ParseFile(filepath.Join(directory, "_common.txtar"))
	if err != nil {
		return err
	}

	var sections []section

	for _, rule := range lint.Rules() {
		archive, err := txtar.ParseFile(filepath.Join(directory, rule.ID+".txtar"))
		if err != nil {
			return err
		}

		sections = append(sections, newSection(rule, archive, common))
	}

	return template.Must(template.New("rules").Parse(pageTemplate)).Execute(w, sections)
}

// A section is the part of the page about one rule.
type section struct {
	*lint.Rule

	Example  string   // the description of the example, in Markdown
	Findings string   // one per line
	Fixes    []string // a diff for each file that the fix changes
}

// severityAndPosition matches the start of a finding in a fixture. The check command prints the two
// in the opposite order.
var severityAndPosition = regexp.MustCompile(`(?m)^(\w+:) (\S+:)`)

// newSection builds the section of a rule from its fixture, which inherits the files of common.
func newSection(rule *lint.Rule, archive, common *txtar.Archive) section {
	files := map[string][]byte{}
	for _, file := range slices.Concat(common.Files, archive.Files) {
		files[file.Name] = file.Data
	}

	s := section{
		Rule:     rule,
		Example:  strings.TrimSpace(string(archive.Comment)),
		Findings: severityAndPosition.ReplaceAllString(string(files["want/findings"]), "$2 $1"),
	}

	for _, file := range archive.Files {
		if name, ok := strings.CutPrefix(file.Name, "fixed/"); ok {
			s.Fixes = append(s.Fixes, compactDiff(name, files[name], file.Data))
		}
	}

	return s
}

// Summary returns the first sentence of the rule's documentation, escaped for a table cell.
func (s section) Summary() string {
	sentence, _, _ := strings.Cut(strings.TrimSuffix(s.Doc, "."), ". ")
	return strings.ReplaceAll(sentence, "|", `\|`) + "."
}

// bicepPosition matches the position of a finding in a Bicep file.
var bicepPosition = regexp.MustCompile(`^\S+\.bicep(param)?:`)

// IsInBicep reports whether the first finding is in a Bicep file, where directives apply.
func (s section) IsInBicep() bool { return bicepPosition.MatchString(s.Findings) }

// compactDiff returns a unified diff whose header is reduced to the file name.
func compactDiff(name string, before, after []byte) string {
	_, hunks, _ := strings.Cut(string(diff.Diff(name, before, name, after)), "+++ "+name+"\n")
	return fmt.Sprintf("# %s\n%s", name, hunks)
}
