// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package workspace

import (
	"regexp"
	"slices"
	"strings"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/bicep/syntax"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
)

// This file implements the convention "What a Bicep file is".

// A role says what a Bicep file is for.
type role int

const (
	roleIgnored     role = iota // it has nothing to do with Radius
	rolePlatform                // it sets up the environments that applications are deployed to
	roleApplication             // it is deployed to an environment
)

// roleOf returns the role of a file together with its local modules. It depends only on their syntax
// and on the manifests, so it is known before anything is evaluated.
func (l *loader) roleOf(file *syntax.File) role {
	files := l.withModules(file)

	switch {
	case anyDeploys(files, ApplicationType):
		return roleApplication
	case anyDeploys(files, PackType, EnvironmentType, legacyEnvironmentType):
		return rolePlatform
	case slices.ContainsFunc(files, l.mayHaveResources):
		return roleApplication
	case anyDeclares(files, IsCoreType): // such as the settings of an environment
		return rolePlatform
	default:
		return roleIgnored
	}
}

// mayHaveResources reports whether a file declares a resource of Radius outside Radius.Core, or may
// hide one in a module or behind a syntax error.
func (l *loader) mayHaveResources(file *syntax.File) bool {
	// Azure has types of other vendors too, but they need no extension.
	hasCustomTypes := file.HasExtension || l.named[nameOf(file)] || declares(file, IsOfficialType)

	isResource := func(resourceType string) bool {
		isCustom := hasCustomTypes && !isForeignName(resourceType)
		return !IsCoreType(resourceType) && (isCustom || IsOfficialType(resourceType) || l.Types.Has(resourceType))
	}

	return declares(file, isResource) || l.mayDelegate(file) || l.isBrokenRadiusFile(file)
}

// mayDelegate reports whether a file may deploy resources of Radius through a module that cannot be
// read.
func (l *loader) mayDelegate(file *syntax.File) bool {
	modules := slices.DeleteFunc(syntax.DeclsOf[*syntax.Module](file), isPublicAzureModule)
	hasUnreadableModule := len(modules) > len(l.modulesOf(file))

	// A file that declares a type of Radius needs the extension, even if it does not say so.
	_, hasExtension := file.Lookup("radius").(*syntax.Opaque)
	usesRadius := hasExtension || declares(file, IsOfficialType)

	return hasUnreadableModule && usesRadius
}

func isPublicAzureModule(m *syntax.Module) bool {
	return strings.HasPrefix(m.Path.Text, "br/public:") || strings.HasPrefix(m.Path.Text, "br:mcr.microsoft.com/")
}

var (
	radiusWord = regexp.MustCompile(`(?i)\bradius\b`)
	typeName   = regexp.MustCompile(`\w+\.\w+/\w+`)
)

// isBrokenRadiusFile reports whether a file has a syntax error, and mentions Radius or a type that
// has a manifest.
func (l *loader) isBrokenRadiusFile(file *syntax.File) bool {
	if len(file.Errors) == 0 {
		return false
	}

	text := file.Source.Text

	return radiusWord.MatchString(text) || slices.ContainsFunc(typeName.FindAllString(text, -1), l.Types.Has)
}

// declares reports whether a file declares a resource whose type satisfies match. A resource that
// exists already or has a syntax error counts too.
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

// anyDeclares reports whether any of the files [declares] a matching resource.
func anyDeclares(files []*syntax.File, match func(resourceType string) bool) bool {
	return slices.ContainsFunc(files, func(file *syntax.File) bool { return declares(file, match) })
}

// anyDeploys reports whether any of the files creates a resource of one of the given types.
func anyDeploys(files []*syntax.File, resourceTypes ...string) bool {
	for _, file := range files {
		for _, resource := range syntax.DeclsOf[*syntax.Resource](file) {
			isType := func(name string) bool { return strings.EqualFold(resource.Type.Name, name) }
			if !resource.Existing && slices.ContainsFunc(resourceTypes, isType) {
				return true
			}
		}
	}

	return false
}

// findNamedApplications sets [Workspace.NamedApplications], given all Bicep files and their
// parameter files. An ignored file counts too: if the user takes it for an application, no sample
// must be shown in its place.
func (l *loader) findNamedApplications(files []*syntax.File, parameters map[*syntax.File][]parameterFile) {
	if len(l.named) == 0 {
		return
	}

	isPartOfPlatform := l.platformParts()

	for _, file := range files {
		isNamed := l.named[nameOf(file)] || len(l.namedAmong(parameters[file])) > 0
		if !isNamed || l.roleOf(file) == rolePlatform {
			continue
		}

		if !isPartOfPlatform[file] {
			l.NamedApplications = append(l.NamedApplications, nameOf(file))
		}

		if root := l.rootOf[file]; root != nil && root != file && !l.named[nameOf(root)] {
			l.report(nil, diag.Errorf(ErrCaveat, diag.Range{},
				"%s is a module of %s, so it is not shown on its own. Name or exclude %[2]s.",
				diag.Quote(nameOf(file)), diag.Quote(nameOf(root))))
		}
	}
}

// platformParts returns the platform files, and their modules and imports at any depth.
func (l *loader) platformParts() map[*syntax.File]bool {
	parts := map[*syntax.File]bool{}

	var add func(*syntax.File)

	add = func(file *syntax.File) {
		if parts[file] {
			return
		}

		parts[file] = true

		for _, part := range slices.Concat(l.modulesOf(file), l.importsOf(file)) {
			add(part)
		}
	}

	for _, file := range l.Bicep {
		if !parts[file] && l.roleOf(file) == rolePlatform {
			add(file)
		}
	}

	return parts
}

// IsNamed reports whether a file is among [Options.Named].
func (w *Workspace) IsNamed(name string) bool { return w.named[name] }

// Applications divides the entrypoints that have resources into those to render and the others. All
// are rendered unless there are [Workspace.NamedApplications], and then only those that the user
// named.
func (w *Workspace) Applications() (shown, hidden []*Entrypoint) {
	for _, e := range w.Entrypoints {
		switch {
		case !e.HasResources:
		case len(w.NamedApplications) == 0, w.named[nameOf(e.File)], w.named[e.ParameterFile]:
			shown = append(shown, e)
		default:
			hidden = append(hidden, e)
		}
	}

	return shown, hidden
}
