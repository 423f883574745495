// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package render_test

import (
	"strings"
	"testing"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/render"
)

func TestRecipeLookup(t *testing.T) {
	const at = " at 'Acme.Data/caches@2026-01-01'"

	prod := func(properties string) string { return packFor("queues", "") + environmentWith("prod", properties) }
	caches, lacking := packFor("caches", ""), prod("recipePacks: [queues.id]")
	dev := environmentWith("dev", "recipePacks: ['caches']")

	for name, test := range map[string]struct{ platform, selector, condition, want, omitted string }{
		"listed":          {platformWith(""), "prod", "true", "", ""},
		"missing":         {lacking, "prod", "true", "invalid resource" + at, "recipe"},
		"not selected":    {lacking, "", "true", "no recipe" + at, "recipe"},
		"conditional":     {lacking, "prod", "flag", "no recipe" + at, "recipe"},
		"disabled":        {lacking, "prod", "false", "", ""},
		"simulated":       {prod("recipePacks: [queues.id], simulated: true"), "prod", "true", "", ""},
		"elsewhere":       {lacking + dev + caches, "", "true", "", "recipe"},
		"maybe elsewhere": {lacking + dev, "", "true", "", "recipe recipe"},
		"no packs":        {environmentWith("prod", ""), "", "true", "", "recipe"},
		"no environment":  {packFor("queues", ""), "", "true", "", "recipe"},
		"borrowed":        {lacking + caches, "", "true", "", ""},
		"unattached":      {lacking + caches, "prod", "true", "unattached recipe pack" + at, ""},
		"likelier pack":   {prod("recipePacks: ['other']") + caches, "prod", "true", "", "recipe"},
		"deployed":        {caches, environmentID + "prod", "true", "", "environment"},
		"wrong selector":  {lacking, "test", "true", "invalid option", ""},
	} {
		t.Run(name, func(t *testing.T) {
			ws := loadApplication(t, cacheIf(test.condition, "db", ""), test.platform, "")
			checkProblems(t, ws, test.want, test.selector)

			var omitted []string
			for _, o := range render.Check(ws, test.selector).Omissions {
				omitted = append(omitted, string(o.Kind))
			}

			if strings.Join(omitted, " ") != test.omitted {
				t.Errorf("omissions = %v, want %q", omitted, test.omitted)
			}
		})
	}
}

// Whether a resource has a recipe is for the deployment that enables it to say.
func TestResourceThatADefaultDisablesNeedsNoRecipe(t *testing.T) {
	platform := packFor("queues", "") + environmentWith("prod", "recipePacks: [queues.id]")
	checkProblems(t, loadApplication(t, cacheIf("blank != ''", "db", ""), platform, ""), "", "prod")
}

const environmentID = "/planes/radius/local/resourceGroups/g/providers/Radius.Core/environments/"

func TestSelectorMustMatchSomeResource(t *testing.T) {
	const id = "'" + environmentID + "prod'"

	platform := platformWith("") + environmentWith("dev", "recipePacks: [caches.id]")
	pinned := strings.Replace(cache("db", ""), ": environment", ": "+id, 1)

	checkProblems(t, loadApplication(t, pinned, platform, ""), "invalid option at "+id, "dev")
	checkProblems(t, loadApplication(t, pinned, platform, ""), "", "dev", "prod")
	checkProblems(t, loadApplication(t, pinned+cache("web", ""), platform, ""), "", "dev")
}
