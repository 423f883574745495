// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package workspace

import (
	"cmp"
	"slices"
	"strings"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/bicep/eval"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/bicep/syntax"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// The resource types of Radius itself that this package and its callers interpret.
const (
	PackType        = "Radius.Core/recipePacks"
	EnvironmentType = "Radius.Core/environments"
	ApplicationType = "Radius.Core/applications"
)

// propertiesByType lists the properties that affect recipes. Radius defines them in
// pkg/corerp/datamodel/recipepack.go and environment_v20250801preview.go.
var propertiesByType = map[string][]string{
	PackType:        {"recipes"},
	EnvironmentType: {"recipePacks", "recipeParameters", "providers"},
}

// IsCoreType reports whether a resource type is in the namespace Radius.Core.
func IsCoreType(name string) bool { return strings.HasPrefix(strings.ToLower(name), "radius.core/") }

// IsPlatformType reports whether a resource type is that of a pack or an environment.
func IsPlatformType(name string) bool {
	return strings.EqualFold(name, PackType) || strings.EqualFold(name, EnvironmentType)
}

// A Declaration is what packs and environments have in common.
type Declaration struct {
	// Name is the name of the resource or, if that is not known, its symbol.
	Name string

	// Symbol is its name in Bicep. It is empty in JSON.
	Symbol string

	// Properties is the object of its properties.
	Properties source.Node

	// blockers lists the problems that make its recipes incomplete or unreliable.
	blockers diag.Diagnostics
}

// declares reports whether a file declares a resource whose type satisfies match. A resource with a
// syntax error counts too.
func declares(file *syntax.File, match func(resourceType string) bool) bool {
	return slices.ContainsFunc(file.Decls, func(decl syntax.Decl) bool {
		switch decl := decl.(type) {
		case *syntax.Resource:
			return match(decl.Type.Name)
		case *syntax.BadDecl:
			return match(decl.Type.Name)
		default:
			return false
		}
	})
}

// loadBicep loads the files that declare a resource of Radius.Core, and returns the others.
func (l *loader) loadBicep(files []*source.File) (others []*syntax.File) {
	for _, src := range files {
		file := l.files.Parse(src)
		if !declares(file, IsCoreType) {
			others = append(others, file)
			continue
		}

		l.addBicep(file)

		evaluator := l.NewEvaluator(file, l.Parameters, packReference)
		for _, resource := range syntax.DeclsOf[*syntax.Resource](file) {
			l.loadResource(evaluator, resource)
		}
	}

	return others
}

func (l *loader) addBicep(file *syntax.File) {
	l.Bicep = append(l.Bicep, file)
	l.report(file.Errors...)
}

// intendedType returns [PackType] or [EnvironmentType] for a resource of that type or of a
// misspelling of it, and "" for any other resource.
func intendedType(resource *syntax.Resource) string {
	if !IsCoreType(resource.Type.Name) {
		return ""
	}

	return diag.Closest(resource.Type.Name, []string{PackType, EnvironmentType})
}

// loadResource loads a resource if it is a pack or an environment that is deployed.
func (l *loader) loadResource(evaluator *eval.Evaluator, resource *syntax.Resource) {
	resourceType := intendedType(resource)
	if resourceType == "" {
		return
	}

	if written := resource.Type; !strings.EqualFold(written.Name, resourceType) {
		d := diag.Errorf(ErrMisspelledType, written.Range, "There is no type %s.", diag.Quote(written.Name))
		d.Suggestion = resourceType
		l.report(d)
	}

	isPack := resourceType == PackType

	if resource.IsLoop() {
		if isPack {
			l.report(diag.Errorf(eval.ErrSkipped, resource.Range(),
				"%s is declared in a loop, so its recipes are not checked. Declare it on its own.",
				diag.Quote(resource.Symbol())))
		}

		return
	}

	condition, conditionErr := evaluator.Condition(resource)
	if condition == value.Bool(false) {
		if isPack {
			l.disabledPack = resource.Symbol()
		}

		return
	}

	body, bodyErr := evaluator.Body(resource)
	if err := cmp.Or(conditionErr, bodyErr); err != nil {
		l.report(err)
		return
	}

	if isPack {
		l.packNames[resource] = nameOf(body, resource.Symbol())
	}

	switch {
	case resource.Existing: // declared elsewhere
	case value.IsUnknown(condition) || hasUnknownStructure(resourceType, body.Value):
		l.Unknown = true
	default:
		l.declare(resourceType, resource.Symbol(), body)
	}
}

// hasUnknownStructure reports whether an unknown value decides which recipes there are.
func hasUnknownStructure(resourceType string, body value.Value) bool {
	properties := value.Lookup(body, "properties")

	if resourceType == PackType {
		return value.IsUnknown(value.Lookup(properties, "recipes"))
	}

	return value.IsUnknown(value.Lookup(body, "name")) ||
		value.IsUnknown(value.Lookup(properties, "recipeParameters")) ||
		value.HasUnknown(value.Lookup(properties, "recipePacks"))
}

func nameOf(body source.Node, symbol string) string {
	name, _ := body.Get("name").AsString()
	return cmp.Or(name, symbol)
}

// loadJSON loads a pack or an environment in the format of the Radius API, or a list of them.
func (l *loader) loadJSON(file *source.File) {
	document, err := file.JSON()
	if err != nil {
		l.report(err)
		return
	}

	bodies := []source.Node{document}
	if document.IsArray() {
		bodies = document.Items()
	}

	for _, body := range bodies {
		if resourceType := inferType(body.Get("properties")); resourceType != "" {
			l.declare(resourceType, "", body)
		}
	}
}

// inferType returns the type of a pack or an environment with the given properties, and "" for
// anything else.
func inferType(properties source.Node) string {
	hasTypeKeys := func(n source.Node) bool {
		return slices.ContainsFunc(n.Keys(), func(key string) bool { return strings.Contains(key, "/") })
	}

	if properties.Get("recipePacks").IsArray() || hasTypeKeys(properties.Get("recipeParameters")) {
		return EnvironmentType
	}

	// An Applications.Core/environments resource has recipes too.
	if properties.Get("compute").Exists() || properties.Get("providers").Exists() {
		return ""
	}

	recipes := properties.Get("recipes")
	isEmptyObject := recipes.IsObject() && len(recipes.Keys()) == 0

	if hasTypeKeys(recipes) || isEmptyObject {
		return PackType
	}

	return ""
}

// declare adds a pack or an environment, given the body of its resource.
func (l *loader) declare(resourceType, symbol string, body source.Node) {
	properties := source.NewObject()
	properties.Spread(body.Get("properties"))

	decl := Declaration{Name: nameOf(body, symbol), Symbol: symbol, Properties: body.WithValue(properties)}

	// A misplaced property is still loaded, so that its contents are checked.
	for _, name := range propertiesByType[resourceType] {
		if misplaced := body.Get(name); misplaced.Exists() {
			properties.Fields[name] = misplaced
			decl.blockers = append(decl.blockers, diag.Errorf(ErrMisplacedKey, misplaced.Key,
				"Radius looks for %s in the properties. Move it there.", diag.Quote(name)))
		}
	}

	l.report(decl.blockers...)
	l.report(eval.Diagnostics(body.Get("name"))...)
	l.checkPropertyNames(resourceType, decl.Properties)

	if resourceType == PackType {
		l.addPack(decl)
	} else {
		l.addEnvironment(decl)
	}
}

// checkPropertyNames reports properties that the loader would otherwise silently overlook.
func (l *loader) checkPropertyNames(resourceType string, properties source.Node) {
	otherType := PackType
	if resourceType == PackType {
		otherType = EnvironmentType
	}

	known := propertiesByType[resourceType]

	for name, property := range properties.Fields() {
		switch {
		case slices.Contains(propertiesByType[otherType], name):
			l.report(diag.Errorf(ErrMisplacedKey, property.Key,
				"%s belongs in a resource of the type %s, and does nothing here.", diag.Quote(name), otherType))

		case !slices.Contains(known, name) && diag.Closest(name, known) != "":
			l.report(diag.Errorf(ErrInvalidField, property.Key,
				"The type %s has no property %s.", resourceType, diag.Quote(name)).Suggest(name, known))
		}
	}
}
