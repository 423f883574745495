// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

// Package render computes what Radius would deploy: the module calls of an application, the merged
// recipes of an environment, and the matrix of a recipe's parameters over the values of its
// properties.
package render

import (
	"cmp"
	"errors"
	"regexp"
	"slices"
	"strings"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/bicep/eval"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/bicep/syntax"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/workspace"
)

// Causes of the mistakes that this package finds. It also passes on those of the workspace.
var (
	// ErrInvalidResource means that Radius rejects a resource, or has no recipe for it.
	ErrInvalidResource = errors.New("invalid resource")

	// ErrRecipeFails means that a recipe parameter cannot be resolved for a resource.
	ErrRecipeFails = errors.New("recipe fails")
)

// A Result is a rendered application.
type Result struct {
	// Calls maps the symbol of each resource that a recipe deploys to an object with its "name" and
	// "type", the "kind", "source" and "parameters" of the module call, and the names of the
	// "unresolved" parameters. It is complete only if there are neither mistakes nor obstacles.
	Calls value.Value

	// Mistakes lists what is wrong in the files.
	Mistakes diag.Diagnostics

	// Obstacles lists what prevents a result although the files may be correct, such as an
	// environment that has to be chosen.
	Obstacles diag.Diagnostics
}

// Errors returns the mistakes and the obstacles, sorted by position.
func (r Result) Errors() diag.Diagnostics {
	return slices.Concat(r.Mistakes, r.Obstacles).SortedUnique()
}

// Application renders the resources of all applications in the workspace. environment is the name,
// symbol or ID of the environment, or "" to use the only one.
func Application(ws *workspace.Workspace, environment string) Result {
	d := newDeployment(ws, environment)

	calls := value.Map{}
	d.result.Calls = calls

	for _, decl := range d.declarations {
		if !d.needsRecipe(decl) {
			continue
		}

		r := d.evaluate(decl)
		if value.IsUnknown(r.condition) || value.IsUnknown(r.body.Value) {
			d.result.Calls = value.UnknownOf(value.KindAny)
		}

		call := d.render(r)
		if call != nil {
			calls[decl.Symbol()] = call
		}
	}

	if len(calls) == 0 && len(d.result.Errors()) == 0 {
		d.obstacle(diag.Newf("No recipe deploys anything in these files. Pass the file of an application."))
	}

	return d.result
}

// A deployment models one run of rad deploy.
type deployment struct {
	ws     *workspace.Workspace
	result Result

	environment   *workspace.Environment
	environmentID value.Value
	recipes       map[string]*workspace.Recipe // by type, in lower case
	recipeTypes   []string

	declarations []*syntax.Resource
	evaluators   map[*syntax.Resource]*eval.Evaluator

	// Evaluated resources.
	byDeclaration map[*syntax.Resource]*resource
	byID          map[idKey]*resource  // those that may be deployed
	byName        map[string]*resource // those that can be connected to

	// Rendered resources that are certainly deployed.
	takenIDs     map[idKey]*resource
	takenSymbols map[string]*resource
}

func newDeployment(ws *workspace.Workspace, selector string) *deployment {
	d := &deployment{
		ws:            ws,
		recipes:       map[string]*workspace.Recipe{},
		evaluators:    map[*syntax.Resource]*eval.Evaluator{},
		byDeclaration: map[*syntax.Resource]*resource{},
		byID:          map[idKey]*resource{},
		byName:        map[string]*resource{},
		takenIDs:      map[idKey]*resource{},
		takenSymbols:  map[string]*resource{},
	}

	parameters := value.MapOf(ws.Parameters)
	for _, file := range ws.Bicep {
		d.addFile(file, parameters)
	}

	// rad deploy fills in two parameters that the user leaves out (pkg/cli/cmd/deploy/deploy.go).
	named := d.selectEnvironment(selector, parameters["environment"])
	if named && value.IsNull(parameters["environment"]) {
		parameters["environment"] = d.environmentID
	}

	if value.IsNull(parameters["application"]) {
		parameters["application"] = d.applicationID()
	}

	// A connection may refer to any resource, so all of them are indexed up front.
	for _, decl := range d.declarations {
		if d.needsRecipe(decl) {
			d.evaluate(decl)
		}
	}

	return d
}

func (d *deployment) mistake(diags ...*diag.Diagnostic) {
	d.result.Mistakes = append(d.result.Mistakes, diags...)
}

func (d *deployment) obstacle(diagnostic *diag.Diagnostic) {
	d.result.Obstacles = append(d.result.Obstacles, diagnostic)
}

func (d *deployment) addFile(file *syntax.File, parameters value.Map) {
	evaluator := d.ws.NewEvaluator(file, parameters, func(decl *syntax.Resource) value.Value {
		return d.evaluate(decl).reference
	})

	declarations := syntax.DeclsOf[*syntax.Resource](file)
	d.declarations = append(d.declarations, declarations...)

	onlyPlatform := len(declarations) > 0
	for _, decl := range declarations {
		d.evaluators[decl] = evaluator
		onlyPlatform = onlyPlatform && workspace.IsPlatformType(decl.Type.Name)
	}

	// A syntax error may hide a resource of the application.
	if !onlyPlatform {
		d.mistake(file.Errors...)
	}
}

// selectEnvironment sets the environment, its ID and its recipes. parameter is the value of the
// Bicep parameter "environment". It reports whether the environment has a name.
func (d *deployment) selectEnvironment(selector string, parameter value.Value) (named bool) {
	if id, ok := parameter.(value.String); ok && isID(string(id)) && !isID(selector) {
		selector = string(id)
	}

	d.environment = &workspace.Environment{}
	if err := d.loadRecipes(selector); err != nil {
		d.obstacle(err)
	}

	name := cmp.Or(d.environment.Name, selector)

	switch {
	case isID(selector):
		d.environmentID = value.String(selector)
	case value.IsUnknown(parameter):
		d.environmentID = parameter
	default:
		d.environmentID = resourceID(defaultScope, workspace.EnvironmentType,
			segment(value.String(name), "environment"))
	}

	return name != ""
}

func (d *deployment) loadRecipes(selector string) *diag.Diagnostic {
	if names := d.ws.EnvironmentNames(); selector == "" && len(names) > 0 {
		if len(names) > 1 {
			return diag.Newf("The files have the environments %s. Name one of them in the option environment.",
				diag.QuotedList(names, "and"))
		}

		selector = names[0]
	}

	environment, err := d.ws.Select(selector)
	if err != nil {
		return err
	}

	d.environment = environment

	recipes, err := d.ws.Recipes(selector)
	for _, recipe := range recipes {
		d.recipes[strings.ToLower(recipe.Type)] = recipe
		d.recipeTypes = append(d.recipeTypes, recipe.Type)
	}

	return err
}

// applicationID returns the ID of the only application in the workspace, or else an ID with a
// deferred name.
func (d *deployment) applicationID() value.Value {
	var applications []*syntax.Resource
	for _, decl := range d.declarations {
		if strings.EqualFold(decl.Type.Name, workspace.ApplicationType) {
			applications = append(applications, decl)
		}
	}

	if len(applications) == 1 {
		return d.evaluate(applications[0]).id
	}

	return resourceID(scopeOf(d.environmentID), workspace.ApplicationType, segment(nil, "application"))
}

// foreignType matches the resource types of Azure, AWS and Kubernetes.
var foreignType = regexp.MustCompile(`^(?i:Microsoft\.|AWS\.)|^[a-z0-9.-]*/`)

func (d *deployment) isForeign(resourceType string) bool {
	return !d.ws.Types.Has(resourceType) && foreignType.MatchString(resourceType)
}

// isBuiltin reports whether Radius implements a resource type itself.
func isBuiltin(resourceType string) bool {
	return workspace.IsCoreType(resourceType) || strings.HasPrefix(strings.ToLower(resourceType), "applications.")
}

// needsRecipe reports whether Radius runs a recipe for a resource.
func (d *deployment) needsRecipe(decl *syntax.Resource) bool {
	if decl.Existing || isBuiltin(decl.Type.Name) || d.isForeign(decl.Type.Name) {
		return false
	}

	t := d.ws.Types.Find(decl.Type.Name, decl.Type.Range.File)

	return t == nil || !t.Manual
}

// render returns the module call of a resource. It returns nil if the resource is not deployed, or
// if it reports a mistake or an obstacle.
func (d *deployment) render(r *resource) value.Value {
	switch {
	case r.decl.IsLoop():
		d.obstacle(r.errorf("%s is declared in a loop, which render does not follow. Declare it on its own.",
			diag.Quote(r.decl.Symbol())))
		return nil

	case r.err != nil:
		d.mistake(r.err)
		return nil

	case r.condition == value.Bool(false):
		return nil
	}

	d.checkUnique(r)

	recipe := d.recipes[strings.ToLower(r.decl.Type.Name)]
	if recipe == nil {
		d.reportMissingRecipe(r)
	}

	// Errors from resolving the parameters of an invalid resource would only be consequences.
	invalid := d.validate(r)
	d.mistake(invalid...)

	if recipe == nil || len(invalid) > 0 {
		return nil
	}

	return d.moduleCall(r, recipe)
}
