// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package provider

import (
	"slices"

	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// checkObject returns an error unless v is an object or a map, or may turn out to be one.
func checkObject(at *value.Path, v value.Value, advice string) *diag.Diagnostic {
	if kind := v.Kind(); kind == value.KindObject || kind == value.KindAny {
		return nil
	}

	return pathErrorf(at, "%s is %s, but must be an object. %s", at, diag.KindName(v.Kind()), advice)
}

// checkOptionalObject is like [checkObject], but also accepts null and anything that may turn out
// to be null.
func checkOptionalObject(at *value.Path, v value.Value, advice string) *diag.Diagnostic {
	if value.IsNull(v) || value.IsUnknown(v) {
		return nil
	}

	return checkObject(at, v, advice)
}

// checkKeys returns an error unless v is an object that has only the given keys.
func checkKeys(at *value.Path, v value.Value, keys []string) *diag.Diagnostic {
	advice := "The supported keys are " + diag.List(keys, "and") + "."

	for _, key := range value.MapOf(v).Keys() {
		if !slices.Contains(keys, key) {
			return pathErrorf(at, "%s cannot have %s.", at, diag.Quote(key)).Suggest(key, keys).OrAdvise(advice)
		}
	}

	return checkObject(at, v, advice)
}

// optionsIn returns the object in the variadic argument "options", which is how a function takes an
// optional argument. It returns an error if there are several, or if one has other keys.
func optionsIn(arguments types.Tuple, keys ...string) (value.Value, *diag.Diagnostic) {
	switch elements := arguments.Elements(); len(elements) {
	case 0:
		return value.Map{}, nil
	case 1:
		options := fromTerraform(elements[0])
		return options, checkKeys(value.PathOf("options"), options, keys)
	default:
		return nil, argumentErrorf("options", "options must be one object. Combine the objects with merge(...).")
	}
}

// checkOptionalString returns an error unless v is a string or null, or may turn out to be one.
func checkOptionalString(at *value.Path, v value.Value) *diag.Diagnostic {
	if kind := v.Kind(); kind != value.KindNull && kind != value.KindString && kind != value.KindAny {
		return pathErrorf(at, "%s must be a string, not %s.", at, diag.KindName(kind))
	}

	return nil
}
