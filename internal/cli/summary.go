// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package cli

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/lint"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/render"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/workspace"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// summarize says what was checked in a number of files, and how many findings there are.
func summarize(files int, report lint.Report) string {
	var checked []string

	for _, c := range []count{
		{report.Recipes, "recipe"}, {report.Environments, "environment"}, {report.Resources, "resource"},
	} {
		if c.number > 0 {
			checked = append(checked, c.String())
		}
	}

	summary := "Checked " + count{files, "file"}.String()
	if len(checked) > 0 {
		summary += " with " + diag.List(checked, "and")
	}

	errs := len(report.Findings.Errors())

	return fmt.Sprintf("%s: %s, %s.", summary, count{errs, "error"}, count{len(report.Findings) - errs, "warning"})
}

// summarizeRendering returns a line for each file that is shown, and one for what is left out.
func summarizeRendering(summary render.Summary) []string {
	var lines []string
	for _, sources := range summary.Shown {
		lines = append(lines, describeSources(sources))
	}

	if leftOut := describeFilesLeftOut(summary); leftOut != "" {
		lines = append(lines, leftOut)
	}

	return lines
}

// describeFilesLeftOut returns a sentence for each kind of file that adds nothing to a result, or "".
func describeFilesLeftOut(summary render.Summary) string {
	var sentences []string

	add := func(start string, names []string) {
		if len(names) > 0 {
			sentences = append(sentences, start+" "+listFirst(names)+".")
		}
	}

	var unrelated []string
	for _, e := range summary.Unrelated {
		unrelated = append(unrelated, describeEntrypoint(e))
	}

	add("Not shown: the resources of", summary.NotShown)
	add("Not used:", summary.NotUsed)
	add("Nothing comes from", unrelated)

	return strings.Join(sentences, " ")
}

// describeSources returns a sentence such as:
//
//	Rendered app.bicep with app.json in "prod" (env.bicep), with the pack "azure" (pack.bicep).
func describeSources(sources render.Sources) string {
	var environments, packs []string

	for _, e := range sources.Environments {
		environments = append(environments, fmt.Sprintf("%s (%s)", diag.Quote(e.Name), locate(e.Declaration)))
	}

	for _, pack := range sources.Packs {
		location := locate(pack.Declaration)
		if !pack.IsAttached() {
			location += ", borrowed: assumed to be in the environment"
		}

		packs = append(packs, fmt.Sprintf("%s (%s)", diag.Quote(pack.Name), location))
	}

	sentence := "Rendered " + describeEntrypoint(sources.Entrypoint)
	if len(environments) > 0 {
		sentence += " in " + diag.List(environments, "and")
	}

	switch {
	case sources.Empty:
		return sentence + ", which has no resources to show."
	case len(packs) == 0:
		return sentence + "."
	case len(packs) == 1:
		return sentence + ", with the pack " + packs[0] + "."
	default:
		return sentence + ", with the packs " + diag.List(packs, "and") + "."
	}
}

// locate names the files that a pack or an environment comes from.
func locate(d workspace.Declaration) string {
	switch {
	case !d.Range.IsValid():
		return "not in the files"
	case d.Entrypoint == nil:
		return d.Range.File
	case d.Entrypoint.File.Source.Name == d.Range.File:
		return describeEntrypoint(d.Entrypoint)
	default:
		return d.Range.File + ", called by " + describeEntrypoint(d.Entrypoint)
	}
}

func describeEntrypoint(e *workspace.Entrypoint) string {
	if e.ParameterFile == "" {
		return e.File.Source.Name
	}

	return e.File.Source.Name + " with " + e.ParameterFile
}

// A count is a number of things, such as "2 recipes".
type count struct {
	number int
	noun   string
}

func (c count) String() string {
	if c.number == 1 {
		return "1 " + c.noun
	}

	return fmt.Sprintf("%d %ss", c.number, c.noun)
}

// omissionTexts has, for each kind of omission, the phrases for one and for several names, and how
// to supply what is missing.
var omissionTexts = map[render.OmissionKind]struct{ one, several, advice string }{
	render.NoManifest: {
		"the properties of", "the properties of",
		"No manifest defines the type. Correct the name, or pass its manifest with -types.",
	},
	render.NoRecipe: {
		"the recipe for", "the recipes for",
		"Add the file of one recipe pack, or of your environment and its packs, to the paths. " +
			"Radius's own are in recipe-packs/ of resource-types-contrib.",
	},
	render.NoPack: {
		"the recipe pack", "the recipe packs",
		"The files declare no such pack. Add its file to the paths.",
	},
	render.NoEnvironment: {
		"the environment", "the environments",
		"The files declare no such environment. Correct the name, or add its file to the paths.",
	},
	render.NoModule: {
		"the module", "the modules",
		`Run the script that the command "modules" prints and pass -module-cache, or pass -module SOURCE=PATH.`,
	},
	render.NoInputType: {
		"the module input", "the module inputs",
		"The module's Bicep file does not define the type. Pass its compiled main.json.",
	},
	render.NotResolved: {
		"the expressions for", "the expressions for",
		"Radius does not resolve them for a module that declares context. " +
			"If the module resolves them itself, list paramresolver in its required_providers.",
	},
	render.LegacyType: {
		"the resources of", "the resources of",
		"The older types Applications.* are not supported.",
	},
	render.RemoteModule: {
		"the resources of the Bicep module", "the resources of the Bicep modules",
		"The modules that an application calls are read only from local Bicep files.",
	},
	render.NoChoice: {one: "some uses of", several: "some uses of"},
	render.NotEvaluated: {
		"code in", "code in",
		"The findings of the rule not-evaluated say what to pass.",
	},
}

// maxNames is the number of names that a summary lists for each kind of thing that is left out.
const maxNames = 3

// listFirst joins the first of the names as in a sentence, and counts the rest.
func listFirst(names []string) string {
	if len(names) > maxNames {
		names = append(names[:maxNames:maxNames], fmt.Sprintf("%d more", len(names)-maxNames))
	}

	return diag.List(names, "and")
}

// summarizeOmissions returns a line for each kind of omission and each way to supply it: what is
// missing, and that advice.
func summarizeOmissions(omissions []render.Omission) []string {
	type group struct {
		kind   render.OmissionKind
		advice string
	}

	var groups []group

	byGroup := map[group][]string{}

	for _, o := range omissions {
		g := group{o.Kind, cmp.Or(o.Advice, omissionTexts[o.Kind].advice)}
		if byGroup[g] == nil {
			groups = append(groups, g)
		}

		byGroup[g] = append(byGroup[g], diag.Quote(o.Name))
	}

	var lines []string

	for _, g := range groups {
		names, text := slices.Compact(slices.Sorted(slices.Values(byGroup[g]))), omissionTexts[g.kind]

		subject := text.several
		if len(names) == 1 {
			subject = text.one
		}

		lines = append(lines, fmt.Sprintf("%s %s. %s", subject, listFirst(names), g.advice))
	}

	return lines
}

// omissionList returns the omissions as they appear in JSON.
func omissionList(omissions []render.Omission) value.List {
	list := make(value.List, len(omissions))

	for i, o := range omissions {
		list[i] = value.Map{
			"kind":    value.String(o.Kind),
			"name":    value.String(o.Name),
			"file":    value.String(o.Range.File),
			"line":    value.Int(int64(o.Range.Start.Line)),
			"message": value.String("Not checked: " + summarizeOmissions(omissions[i : i+1])[0]),
		}
	}

	return list
}
