// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package render

import (
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/bicep/eval"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/module"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// An Omission is something that was not checked, although it may well be correct.
type Omission struct {
	Kind OmissionKind

	// Name identifies what is missing, and Range is the position that refers to it.
	Name  string
	Range diag.Range

	// Advice says how to supply it, if that does not follow from the kind.
	Advice string
}

// An OmissionKind says what is missing. Its values appear in the output of commands.
type OmissionKind string

// The kinds of omissions, with what their names are.
const (
	NoManifest    OmissionKind = "type"        // the type of a resource or a recipe
	NoRecipe      OmissionKind = "recipe"      // the type of a resource
	NoPack        OmissionKind = "pack"        // a pack that an environment lists
	NoEnvironment OmissionKind = "environment" // the environment of a resource
	NoModule      OmissionKind = "module"      // the source of a recipe
	NoInputType   OmissionKind = "input"       // a module input
	NotResolved   OmissionKind = "expression"  // the type of a recipe whose expressions Radius does not resolve
	LegacyType    OmissionKind = "legacy"      // a type of Applications.*
	RemoteModule  OmissionKind = "remote"      // a module that an application calls from a registry
	NoChoice      OmissionKind = "choice"      // a type or a file whose recipes depend on a choice
	NotEvaluated  OmissionKind = "code"        // a Bicep file
)

func (d *deployment) omit(kind OmissionKind, name string, rng diag.Range) {
	d.omissions = append(d.omissions, Omission{Kind: kind, Name: name, Range: rng})
}

// UntypedInputs returns an omission for each of the parameters whose type the files of a module do
// not define. m may be nil.
func UntypedInputs(m *module.Module, parameters source.Node) []Omission {
	if m == nil {
		return nil
	}

	var omissions []Omission

	for name, parameter := range parameters.Fields() {
		if input := m.Input(name); input != nil && !input.KnowsTypeOf(parameter.Value) {
			omissions = append(omissions, Omission{Kind: NoInputType, Name: name, Range: parameter.Key})
		}
	}

	return omissions
}

// HiddenValues returns an omission for each parameter or output that the given parts of a resource
// depend on, and that is hidden although it is not itself marked @secure().
func HiddenValues(parts ...value.Value) []Omission {
	var omissions []Omission

	seen := map[diag.Range]bool{}

	for _, reason := range reasonsIn(value.List(parts)) {
		hidden, ok := reason.(*eval.SecureError) //nolint:errorlint // reasonsIn unwraps.
		if !ok || hidden.Kind == eval.Secure || seen[hidden.Range] {
			continue
		}

		seen[hidden.Range] = true
		omissions = append(omissions,
			Omission{Kind: NotEvaluated, Name: hidden.Range.File, Range: hidden.Range, Advice: hidden.Explain()})
	}

	return omissions
}
