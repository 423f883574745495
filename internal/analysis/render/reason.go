// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package render

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/bicep/eval"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/module"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/workspace"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// An explanation is a reason for deferring a value, in a sentence that tells the user what to pass.
type explanation string

func (e explanation) Error() string { return string(e) }

const (
	errNoResourceGroup explanation = "The value depends on the Radius resource group. " +
		"Pass the name of the resource group, or the ID of the environment."
	errNoEnvironment explanation = "The value depends on the environment. Pass the environment's file or ID."
	errNoApplication explanation = `The value depends on the application. Pass its ID as the parameter "application".`
	errNoProviders   explanation = "The value depends on the providers of the environment. " +
		"Set the providers in the environment, and pass its file."
	errNoManifest     explanation = "The value depends on the schema of a resource type. Pass the manifest of the type."
	errSensitive      explanation = "The value contains a sensitive property, so it is not shown."
	errMayBeSensitive explanation = "The value may be sensitive. Pass the manifest of the type."
)

// reasonsIn returns the reasons why any part of a value is deferred or open.
func reasonsIn(root value.Value) []error {
	var reasons []error

	for _, v := range value.Walk(root) {
		reason := value.OpenReason(v)
		if deferred, ok := v.(*value.Deferred); ok {
			reason = deferred.Reason
		}

		if reason != nil {
			reasons = append(reasons, value.Reasons(reason)...)
		}
	}

	return reasons
}

// explain returns the sentences that say why a value is not wholly known, and what to pass to
// resolve it.
func explain(v value.Value) string {
	var sentences []string

	for _, reason := range reasonsIn(v) {
		if sentence := sentenceFor(reason); sentence != "" {
			sentences = append(sentences, sentence)
		}
	}

	slices.Sort(sentences)

	return cmp.Or(strings.Join(slices.Compact(sentences), " "), "The value is unknown until deployment.")
}

// ExplainSource says why the source of a recipe is deferred and what to pass, or returns "" if it is
// not deferred. Only the commands show this advice.
func ExplainSource(recipe *workspace.Recipe) string {
	address := recipe.Definition.Get("source").Value
	if !value.IsDeferred(address) {
		return ""
	}

	sentences := "The source is not known. " + explain(address)
	if _, ok := errors.AsType[*eval.UnsetParameterError](value.FirstReason(address)); ok {
		sentences += " Use -parameter, or a parameter file."
	}

	return sentences
}

// sentenceFor returns the sentence for a single reason, or "" if there is nothing specific to say.
func sentenceFor(reason error) string {
	switch reason := reason.(type) { //nolint:errorlint // The caller unwraps.
	case explanation:
		return string(reason)
	case *diag.Diagnostic:
		return reason.Text()
	case *eval.UnsetParameterError:
		return fmt.Sprintf("The Bicep parameter %q has no value. Pass one.", reason.Name)
	case *eval.SecureError:
		return reason.Explain()
	case *eval.UnknownFunctionError:
		return fmt.Sprintf("The Bicep function %s is not evaluated before deployment.", reason.Call.Name)
	}

	switch {
	case errors.Is(reason, eval.ErrExisting):
		return "The value is unknown until deployment, because it depends on a resource that these files do not deploy."
	case errors.Is(reason, eval.ErrDeployTime):
		return "The value depends on the result of a deployment."
	case errors.Is(reason, module.ErrTemplate):
		return "Terraform evaluates the string as a template."
	case errors.Is(reason, eval.ErrUnsupported):
		return "The value depends on a Bicep operation that is not evaluated before deployment."
	default:
		return ""
	}
}
