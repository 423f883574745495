// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package module

import (
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/bicep/syntax"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
)

// Language is the language of a module. Its values are those of a recipe's "kind".
type Language string

// The languages.
const (
	Bicep     Language = "bicep"
	Terraform Language = "terraform"
)

// contextInput is the input through which Radius passes the recipe context.
const contextInput = "context"

// A Module is the interface of a module.
type Module struct {
	Language Language

	// Inputs holds the inputs, keyed by name.
	Inputs map[string]*Input

	// Outputs holds the outputs, keyed by name.
	Outputs map[string]Output

	// RequiresProvider reports whether a Terraform module lists this provider in its
	// required_providers. The modules that it calls are not read.
	RequiresProvider bool
}

// Parse reads the files of one module: the .tf and .tf.json files of a Terraform module, or a Bicep
// file, the ARM template that it compiles to, or both. The template may be out of date, so next to
// a Bicep file it supplies only the types that the file does not define.
//
// Parse returns an error if a file has a syntax error, or if the files declare neither inputs nor
// outputs.
func Parse(files []*source.File) (*Module, *diag.Diagnostic) {
	var parsed parsedFiles

	for _, file := range files {
		if err := parsed.add(file); err != nil {
			return nil, err
		}
	}

	compiled := readARM(parsed.templates)

	for _, m := range []*Module{readTerraform(parsed.terraform), readBicep(parsed.bicep, compiled), compiled} {
		if len(m.Inputs) > 0 || len(m.Outputs) > 0 {
			return m, nil
		}
	}

	return nil, diag.Newf("The module has neither inputs nor outputs. Pass its main.bicep, or all of its *.tf files.")
}

// parsedFiles holds the syntax trees of the files of a module.
type parsedFiles struct {
	terraform []terraformFile
	bicep     []*syntax.File
	templates []source.Node
}

// add parses a file, or returns its syntax error.
func (p *parsedFiles) add(file *source.File) *diag.Diagnostic {
	switch path.Ext(file.Name) {
	case ".tf":
		return p.addTerraform(file)
	case ".bicep":
		return p.addBicep(file)
	case ".json":
		return p.addJSON(file)
	default:
		return p.addUnnamed(file)
	}
}

// addJSON parses an ARM template, or a Terraform file in JSON syntax. The sections of a template
// have plural names.
func (p *parsedFiles) addJSON(file *source.File) *diag.Diagnostic {
	root, err := file.JSON()
	if err != nil {
		return err
	}

	if strings.HasSuffix(file.Name, ".tf.json") || root.Get("variable").Exists() || root.Get("output").Exists() {
		return p.addTerraformJSON(file)
	}

	p.templates = append(p.templates, root)

	return nil
}

// terraformBlock matches the first line of an HCL block.
var terraformBlock = regexp.MustCompile(`(?m)^\s*\w+\s*("|\{\s*$)`)

// addUnnamed detects the language from the contents, because the files that are passed to a
// function need not have names.
func (p *parsedFiles) addUnnamed(file *source.File) *diag.Diagnostic {
	if strings.HasPrefix(strings.TrimSpace(file.Text), "{") {
		return p.addJSON(file)
	}

	terraformErr := p.addTerraform(file)
	if terraformErr == nil {
		return nil
	}

	bicepErr := p.addBicep(file)
	if bicepErr != nil && terraformBlock.MatchString(file.Text) {
		return terraformErr
	}

	return bicepErr
}

func newModule(language Language) *Module {
	return &Module{Language: language, Inputs: map[string]*Input{}, Outputs: map[string]Output{}}
}

func (m *Module) addInput(name string, input *Input) {
	input.Required = input.Required && name != contextInput
	m.Inputs[name] = input
}

// Input returns the input that a recipe parameter sets, or nil. The names of Bicep parameters are
// not case-sensitive.
func (m *Module) Input(parameter string) *Input {
	if input := m.Inputs[parameter]; input != nil || m.Language != Bicep {
		return input
	}

	for _, name := range m.InputNames() {
		if strings.EqualFold(name, parameter) {
			return m.Inputs[name]
		}
	}

	return nil
}

// InputNames returns the sorted names of the inputs.
func (m *Module) InputNames() []string { return slices.Sorted(maps.Keys(m.Inputs)) }

// Accepts reports whether a recipe may set the given parameter. For Terraform, Radius writes
// parameters into the module block (pkg/recipes/terraform/config/config.go), so they may also set
// its meta-arguments.
func (m *Module) Accepts(parameter string) bool {
	isMetaArgument := parameter == "version" || parameter == "source" || parameter == "providers"
	return m.Input(parameter) != nil || m.Language == Terraform && isMetaArgument
}

// MissingInputs returns the sorted names of the required inputs that none of the given parameters
// sets. It omits an input of which a parameter is a misspelling, since that is the mistake to fix.
func (m *Module) MissingInputs(parameters []string) []string {
	isSet := map[*Input]bool{}
	for _, name := range parameters {
		isSet[m.Input(name)] = true
	}

	undeclared := slices.DeleteFunc(slices.Clone(parameters), m.Accepts)

	return slices.DeleteFunc(m.InputNames(), func(name string) bool {
		input := m.Inputs[name]
		return !input.Required || isSet[input] || diag.Closest(name, undeclared) != ""
	})
}

// TakesContext reports whether the module declares the input "context". Radius does not resolve
// expressions for such a module (pkg/recipes/driver/bicep/bicep.go and
// pkg/recipes/terraform/execute.go).
func (m *Module) TakesContext() bool { return m.Inputs[contextInput] != nil }

// versionSuffix matches the version at the end of a source: ":1.2", "@sha256:…" or "?ref=v1".
var versionSuffix = regexp.MustCompile(`^(:[^/@?:]+)?(@[^/?]+)?(\?.*)?$`)

// MatchSource reports whether address is the source of a recipe, with or without its version.
func MatchSource(address, recipeSource string) bool {
	const scheme = "https://"

	version, ok := strings.CutPrefix(strings.TrimPrefix(recipeSource, scheme), strings.TrimPrefix(address, scheme))

	return ok && versionSuffix.MatchString(version)
}
