// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package render

import (
	"errors"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/bicep/eval"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/bicep/syntax"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/workspace"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// An injection says how rad deploy fills in the parameters "environment" and "application" of an
// entrypoint, if the user leaves them out. It models injectAutomaticParameters in
// pkg/cli/cmd/deploy/deploy.go of Radius, and is the same for every target.
type injection struct {
	// passesEnvironment reports whether "environment" gets the ID of the target. It does not if the
	// name of a top-level environment uses that parameter. An ID cannot be part of a name, so such a
	// file deploys only if rad deploy runs without an environment, and the parameter keeps its default.
	passesEnvironment bool

	// independent has the addresses of the resources whose property "environment" is known not to
	// depend on that ID. Any other resource is assumed to.
	independent map[string]bool
}

// errInjected is the reason for deferring the ID that [newInjection] passes.
var errInjected = errors.New("injected environment ID")

// newInjection returns the injection for an entrypoint. It evaluates the file with a deferred ID,
// whose reason then shows in every value that depends on it. A known ID could not be told from the
// same one in the files.
func newInjection(ws *workspace.Workspace, entrypoint *workspace.Entrypoint) injection {
	if _, isDeclared := entrypoint.File.Lookup("environment").(*syntax.Param); !isDeclared {
		return injection{}
	}

	probe := newDeployment(ws, entrypoint, injection{passesEnvironment: true}, target{
		environment: workspace.UndeclaredEnvironment(""),
		id:          &value.Deferred{Source: "${environment}", Type: value.KindString, Reason: errInjected},
		scope:       groupScope(""),
	})

	independent := map[string]bool{}
	dependsOnID := func(v value.Value) bool { return errors.Is(value.FirstReason(v), errInjected) }

	for _, instance := range eval.New(entrypoint.File, probe.evalConfig()).Instances() {
		if instance.Resource == nil || instance.Resource.Existing || instance.IsDisabled() {
			continue
		}

		isTopLevelEnvironment := instance.Parent == nil && workspace.IsEnvironmentType(instance.Resource.Type.Name)
		if isTopLevelEnvironment && dependsOnID(instance.Body().Get("name").Value) {
			return injection{}
		}

		// The property is also absent if the ID decides on the properties as a whole.
		written := instance.Body().Get("properties").Get("environment")
		independent[instance.Address] = written.Exists() && !dependsOnID(written.Value)
	}

	return injection{passesEnvironment: true, independent: independent}
}

// parameters returns the values that rad deploy supplies when it deploys an entrypoint to a target.
// They are the [eval.Config.Implicit] values.
func (in injection) parameters(entrypoint *workspace.Entrypoint, t target) value.Map {
	var name value.Value
	if names := entrypoint.Applications; len(names) == 1 {
		name = names[0]
	}

	parameters := value.Map{
		"application": resourceID(t.scope, workspace.ApplicationType, segment(name, "application", errNoApplication)),
	}

	if in.passesEnvironment {
		parameters["environment"] = t.id
	}

	return parameters
}

// reaches reports whether the property "environment" of a resource may depend on the injected ID, so
// that the resource leaves the choice of its environment to rad deploy.
func (in injection) reaches(r *resource) bool {
	return in.passesEnvironment && !in.independent[r.Address]
}
