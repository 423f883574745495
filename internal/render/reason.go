// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package render

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/bicep/eval"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// An explanation is a reason for deferring a value, in a sentence that tells the user what to pass.
type explanation string

func (e explanation) Error() string { return string(e) }

const (
	errNoResourceGroup explanation = "It depends on the Radius resource group. " +
		"Pass the name of the resource group, or the ID of the environment."
	errNoEnvironment explanation = "It depends on the environment. Pass its file or its ID."
	errNoApplication explanation = `It depends on the application. Pass its ID as the parameter "application".`
	errNoProviders   explanation = "It depends on the providers of the environment. " +
		"Pass the file of the environment, and set them there."
	errNoManifest explanation = "It depends on the defaults of a resource type. Pass the manifest of the type."
	errExisting   explanation = "It depends on a resource that these files do not deploy, " +
		"so only a deployment knows it."
)

// explain returns the sentences that say why a value is not wholly known, and what to pass to
// resolve it.
func explain(root value.Value) string {
	var sentences []string

	for _, v := range value.Walk(root) {
		reason := value.OpenReason(v)
		if deferred, ok := v.(*value.Deferred); ok {
			reason = deferred.Reason
		}

		for _, part := range value.Reasons(reason) {
			if sentence := sentenceFor(part); sentence != "" {
				sentences = append(sentences, sentence)
			}
		}
	}

	slices.Sort(sentences)

	return cmp.Or(strings.Join(slices.Compact(sentences), " "), "It depends on a value that only a deployment knows.")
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
	case *eval.SecureParameterError:
		return fmt.Sprintf("The Bicep parameter %q is secure, so its value is not shown.", reason.Name)
	case *eval.UnknownFunctionError:
		return fmt.Sprintf("The Bicep function %s is not evaluated before deployment.", reason.Call.Name)
	}

	switch {
	case errors.Is(reason, eval.ErrDeployTime):
		return "It depends on a value that exists only once something is deployed."
	case errors.Is(reason, eval.ErrUnsupported):
		return "It depends on a Bicep operation that is not evaluated before deployment."
	default:
		return ""
	}
}
