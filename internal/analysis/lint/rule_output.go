// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package lint

import (
	"fmt"
	"regexp"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/resourcetype"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/schema"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/workspace"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// Rules about the "outputs" of a recipe, which map properties to module outputs. Radius applies
// them in pkg/recipes/util/outputs.go and pkg/dynamicrp/backend/processor/dynamicresource.go.

func init() {
	register(
		&Rule{
			ID:       "no-such-output-property",
			Severity: diag.Error,
			Doc: "An output is mapped to a property that the type does not declare or that Radius reserves, " +
				"or is not the name of a module output. Radius discards the output.",
			Run: eachRecipe(checkOutputProperties),
		},
		&Rule{
			ID:       "output-overwrites",
			Severity: diag.Warning,
			Doc: "An output overwrites a property that the developer sets, " +
				"so the developer's value is lost after deployment.",
			Run: eachRecipe(checkOverwrites),
		},
		&Rule{
			ID:       "property-without-output",
			Severity: diag.Warning,
			Doc:      "A recipe maps outputs, but none to a `readOnly` property, so that property stays empty.",
			Run:      eachRecipe(checkUnmappedProperties),
		},
		&Rule{
			ID:       "sensitive-output",
			Severity: diag.Warning,
			Doc: "A sensitive output of a module is mapped to a property outside `secrets`. " +
				"Radius treats the output as a secret, and does not set the property.",
			Run: eachRecipe(checkSensitiveOutputs),
		},
	)
}

var (
	outputsPath = value.PathOf("outputs")
	outputName  = regexp.MustCompile(`^[\w-]+$`)
)

func checkOutputProperties(pass *Pass, r *recipe) {
	if r.schema == nil {
		return
	}

	for name, output := range r.Outputs().Fields() {
		path := outputsPath.Child(name)

		switch {
		case resourcetype.IsCommon(name):
			pass.reportf(r.atKey(output, path),
				"Radius reserves %q and discards this output. Set another property.", name)

		case r.EffectOn(name) == workspace.Diverts && r.schema.Properties["secrets"] != nil: // it becomes a secret

		case r.schema.Properties[name] == nil:
			d := pass.reportf(r.atKey(output, path), "This output is lost, because the type has no property %s.",
				diag.Quote(name))

			secrets := r.schema.Properties["secrets"]

			switch target, _ := output.AsString(); {
			case secrets != nil && secrets.Properties[name] != nil:
				d.Advice = `Move it into "secrets".`
			case r.schema.Properties[target] != nil && diag.Closest(name, []string{target}) == "":
				d.Advice = fmt.Sprintf("The key names the property, so swap the two: %s: '%s'.", target, name)
			default:
				d.Suggest(name, r.schema.Names())
			}

		case name == "secrets":
			checkSecretOutputs(pass, r, output, path)

		default:
			checkOutputName(pass, r, output, path)
		}
	}
}

// checkSecretOutputs accepts any keys, because Radius keeps all secrets of a type that has some.
func checkSecretOutputs(pass *Pass, r *recipe, secrets source.Node, path *value.Path) {
	if value.IsKnown(secrets.Value) && !secrets.IsObject() {
		pass.reportf(r.atValue(secrets, path),
			"The secrets must be an object with the names of module outputs, not %s.",
			diag.KindName(secrets.Value.Kind()))
	}

	for name, secret := range secrets.Fields() {
		checkOutputName(pass, r, secret, path.Child(name))
	}
}

func checkOutputName(pass *Pass, r *recipe, output source.Node, path *value.Path) {
	if !mayBeOutputName(output) {
		pass.reportf(r.atValue(output, path), "This must be the name of a module output, such as 'host'.")
	}
}

func mayBeOutputName(n source.Node) bool {
	name, isString := n.AsString()
	return !value.IsKnown(n.Value) || isString && outputName.MatchString(name)
}

func checkOverwrites(pass *Pass, r *recipe) {
	if r.schema == nil {
		return
	}

	for name, output := range r.Outputs().Fields() {
		property := r.schema.Properties[name]
		if property == nil || resourcetype.IsCommon(name) || name == "secrets" {
			continue
		}

		if mayBeOutputName(output) && property.IsWritable() && property.Default == nil {
			pass.reportf(r.atKey(output, outputsPath.Child(name)),
				"This output overwrites %s, which the developer sets. "+
					"Set another property or, if developers need not set this one, mark it readOnly in the type.",
				diag.Quote(name))
		}
	}
}

func checkSensitiveOutputs(pass *Pass, r *recipe) {
	for name, output := range r.Outputs().Fields() {
		if r.schema != nil && r.schema.Properties[name] != nil && r.EffectOn(name) == workspace.Diverts {
			pass.reportf(r.atKey(output, outputsPath.Child(name)), "This output is sensitive, so Radius treats it "+
				`as a secret and does not set %s. Move the property into "secrets", both here and in the type, `+
				"or map an output that is not a secret.", diag.Quote(name))
		}
	}
}

func checkUnmappedProperties(pass *Pass, r *recipe) {
	outputs := r.Outputs()

	// Without a mapping, Radius keeps every output under its own name.
	if r.schema == nil || len(outputs.Keys()) == 0 || value.IsOpen(outputs.Value) {
		return
	}

	reportUnmapped(pass, r, r.current, nil, "secrets")

	secrets := outputs.Get("secrets")
	isMisspelled := !secrets.Exists() && diag.Closest("secrets", outputs.Keys()) != ""

	// Radius sets the name of the secrets itself.
	if s := r.current.Properties["secrets"]; s != nil && !isMisspelled {
		reportUnmapped(pass, r, s, value.PathOf("secrets"), "name")
	}
}

// reportUnmapped reports the read-only properties of the object at a path that have no output,
// except for the one with the given name.
func reportUnmapped(pass *Pass, r *recipe, s *schema.Schema, path *value.Path, except string) {
	mapping := r.Outputs().At(path)
	if !value.IsKnown(mapping.Value) || value.IsOpen(mapping.Value) {
		return
	}

	for _, name := range s.Names() {
		isReadOnly := s.ReadOnly || s.Properties[name].ReadOnly
		if !isReadOnly || name == except || mapping.Get(name).Exists() || r.EffectOn(name) == workspace.Diverts {
			continue
		}

		advice := "Map a module output to the property. If the module has none, applications cannot read the property."
		if similar := diag.Closest(name, mapping.Keys()); similar != "" {
			advice = diag.Quote(similar) + " may be a misspelling of that name."
		}

		property := path.Child(name)
		pass.reportf(r.atKey(mapping, outputsPath.Join(property)),
			"%s stays empty, because no output of the recipe sets it. %s", diag.Quote(property.String()), advice)
	}
}
