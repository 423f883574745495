// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package render_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/lint"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/render"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/workspace"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/testing/fixture"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// preview renders an application beside a platform file, and a module that it may call.
func preview(t *testing.T, application, platform, module string, options render.Options) lint.Preview {
	t.Helper()

	ws, err := workspace.Load(fixture.Files(map[string]string{
		"types.yaml": cacheTypes, "app.bicep": application, "platform.bicep": platform, "module.bicep": module,
	}), workspace.Options{})
	if err != nil {
		t.Fatal(err)
	}

	options.Display = true

	return lint.Render(ws, options)
}

// cacheIn returns the resource db, given the code of its environment.
func cacheIn(environment, properties string) string {
	return strings.Replace(cache("db", properties), ": environment", ": "+environment, 1)
}

func TestValueOfTheParameterEnvironment(t *testing.T) {
	const id = "/planes/radius/local/resourcegroups/g/providers/Radius.Core/environments/dev"

	environment := func(modifier, name string) string {
		return fmt.Sprintf("resource env 'Radius.Core/environments@2025-08-01-preview' %s "+
			"{ name: %s, properties: { recipePacks: ['deployed'] } }\n", modifier, name)
	}

	module, elsewhere := "param name string\n"+environment("=", "name"), environmentWith("dev", "")
	existing := environment("existing =", "last(split(environment, '/'))")
	call := "module m 'module.bicep' = { params: { name: environment } }\n"
	loop := "resource all 'Radius.Core/environments@2025-08-01-preview' = [for %s in %s: { name: %[1]s }]\n"

	for name, test := range map[string]struct{ code, platform, module, want string }{
		"the name":        {code: environment("=", "environment"), want: "dev"},
		"a variable":      {code: "var a = toLower('${environment}')\n" + environment("=", "a"), want: "dev"},
		"a default":       {code: "param a string = environment\n" + environment("=", "a"), want: "dev"},
		"a condition":     {code: environment("=", "environment == 'dev' ? 'dev' : 'prod'"), want: "dev"},
		"the list":        {code: fmt.Sprintf(loop, "name", "[environment]"), want: "dev"},
		"a constant name": {code: environment("=", "'dev'"), want: id},
		"a loop variable": {code: fmt.Sprintf(loop, "environment", "['dev']"), want: id},
		"not deployed":    {code: environment("= if (false)", "environment"), platform: elsewhere, want: id},
		"existing":        {code: existing, platform: elsewhere, want: id},
		"in a module":     {code: call, module: module, want: id},
	} {
		for _, selector := range []string{"", "dev", id} {
			code := "param environment string = 'dev'\n" + test.code + cacheIn("'"+id+"'", "label: environment")
			p := preview(t, code, test.platform, test.module, render.Options{Environment: selector, ResourceGroup: "g"})

			if got := value.Lookup(p.Calls, "db", "properties", "label"); got != value.String(test.want) {
				t.Errorf("%s, with %q: got %s, want %s\n%s",
					name, selector, value.Display(got), test.want, fixture.Lines(p.Failures()...))
			}
		}
	}
}

func TestResourceLeavesTheChoiceToRadDeploy(t *testing.T) {
	const head = `param environment string
param unset string
resource app 'Radius.Core/applications@2025-08-01-preview' = { name: 'app', properties: { environment: environment } }
resource dev 'Radius.Core/environments@2025-08-01-preview' existing = { name: 'dev' }
resource prod 'Radius.Core/environments@2025-08-01-preview' existing = { name: 'prod' }
resource same 'Radius.Core/environments@2025-08-01-preview' existing = { name: last(split(environment, '/')) }
`

	platform := platformWith("") + environmentWith("dev", "recipePacks: [caches.id]")

	// The first candidate is dev, so its ID is also the injected one. "" means that the user is asked.
	for code, want := range map[string]string{
		"dev.id": "dev", "prod.id": "prod", "'" + strings.ToLower(environmentID) + "dev'": "dev",

		"environment": "", "'${environment}'": "", "toLower(environment)": "", "app.properties.environment": "",
		"same.id": "", "endsWith(environment, 'dev') ? dev.id : prod.id": "", "unset": "",
	} {
		for _, group := range []string{"", "g"} {
			p := preview(t, head+cacheIn(code, ""), platform, "", render.Options{ResourceGroup: group})

			got := ""
			if len(p.Failures()) == 0 {
				got = p.Summary.Shown[0].Environments[0].Name
			} else if !errors.Is(p.Failures()[0], workspace.ErrNeedsInput) {
				t.Errorf("%s in the group %q: %s", code, group, fixture.Lines(p.Failures()...))
			}

			if got != want {
				t.Errorf("%s in the group %q: got the environment %q, want %q", code, group, got, want)
			}
		}
	}
}

func TestEachEnvironmentIsTriedIfItDecidesTheProperties(t *testing.T) {
	const code = `resource db 'Acme.Data/caches@2026-01-01' = {
  name: 'db'
  properties: endsWith(environment, 'prod') ? { environment: environment, size: 'XL' } : { environment: environment }
}`

	platform := platformWith("") + environmentWith("dev", "recipePacks: [caches.id]")
	checkProblems(t, loadApplication(t, code, platform, ""), "invalid resource at 'XL'")
}

// If rad deploy passes no ID, the user can set the parameter, and so enable other resources.
func TestDefaultOfTheParameterEnvironmentHidesNoMistake(t *testing.T) {
	code := "param environment string = 'dev'\n" +
		"resource env 'Radius.Core/environments@2025-08-01-preview' = { name: environment }\n" +
		strings.Replace(cacheIf("environment == 'prod'", "db", "size: 'XL'"), ": environment", ": env.id", 1)

	if errs := preview(t, code, "", "", render.Options{}).Errors; len(errs) != 1 || errs[0].Rule != "invalid-resource" {
		t.Errorf("got %v, want one invalid-resource", errs)
	}
}
