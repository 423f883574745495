// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package provider

import (
	"regexp"
	"slices"
	"strings"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// Terraform does not tell a provider which values are sensitive. This file recognizes a secret that
// the data source would show, by its name or its format. It errs on the side of warning, because
// "nonsensitive_parameters" waives the warning.

var (
	// secretName matches the end of a name in lower case and without separators. A key needs a
	// qualifier, since most keys are public: "partitionKey", "kmsKey", or the key of a tag.
	secretName = regexp.MustCompile(`(password(wo)?|passwd|passphrase|dbpass|.pwd|secret|token|credentials?|` +
		`connectionstrings?|(access|account|admin|api|auth|encryption|license|master|primary|private|` +
		`secondary|secret|shared|signing)key)\d*$`)

	// blankOrSwitch matches the values of settings about a secret, such as "requirePassword".
	blankOrSwitch = regexp.MustCompile(`(?i)^(|true|false|yes|no|enabled|disabled)$`)
)

// variableReference matches $(NAME) and ${NAME}, which Kubernetes or a shell expands later.
const variableReference = `\$(\([A-Z_][A-Z0-9_]*\)|\{[A-Z_][A-Z0-9_]*\})`

// passwordFormats describes the passwords in URLs and in connection strings.
var passwordFormats = []struct {
	// password matches a password with what precedes it. Its only group starts where the password does.
	password *regexp.Regexp

	// reference matches from that position if the whole password is a [variableReference].
	reference *regexp.Regexp
}{
	{
		// The password of a URL ends at the last @ before the path.
		password:  regexp.MustCompile(`://[^\s/:]*:([^\s/@]+)@`),
		reference: regexp.MustCompile(`^` + variableReference + `@[^\s/@]*([\s/?#]|$)`),
	},
	{
		// A space, comma or ampersand ends the password of a connection string only before another setting.
		password:  regexp.MustCompile(`(?i)(?:password|;\s*pwd|(?:account|access)key) *= *([^\s;&])`),
		reference: regexp.MustCompile(`^` + variableReference + `(\s*(;|$)|[\s,&]+[\w.-]+ *=)`),
	},
}

// containsPassword reports whether s has a URL or a connection string with a password that is not
// just a reference to a variable.
func containsPassword(s string) bool {
	for _, format := range passwordFormats {
		for _, match := range format.password.FindAllStringSubmatchIndex(s, -1) {
			if start := match[2]; !format.reference.MatchString(s[start:]) {
				return true
			}
		}
	}

	return false
}

// looksSecret reports whether v is a string that contains a password or has the name of a secret.
func looksSecret(name string, v value.Value) bool {
	s, ok := v.(value.String)
	if !ok || blankOrSwitch.MatchString(string(s)) {
		return false
	}

	return secretName.MatchString(strings.Join(diag.Words(name), "")) || containsPassword(string(s))
}

// unlistedWarnings warns once about each resolved parameter that seems to contain a secret, and is
// neither sensitive nor waived.
func (s *secrets) unlistedWarnings(resolved value.Value) diag.Diagnostics {
	if !s.complete {
		return nil
	}

	var diags diag.Diagnostics

	warned := map[string]bool{}
	warn := func(parameter *value.Path, secret string) {
		name := parameter.Root()
		if warned[name] || s.isSensitive[name] || slices.Contains(s.waived, name) {
			return
		}

		warned[name] = true

		warning := pathErrorf(parameter, "%s looks like a secret, and plans show it in the resolved attribute. "+
			"List its context path in sensitive_paths, or %s in sensitive_parameters. "+
			"The parameter then moves to sensitive_resolved. "+
			"If you call a module that computes those lists, wrap the value in sensitive() instead. "+
			"If nothing in %[2]s is a secret, list it in nonsensitive_parameters.", secret, diag.Quote(name))
		warning.Severity = diag.Warning
		diags = append(diags, warning)
	}

	for _, e := range s.exposures() {
		if looksSecret(lastSegment(e.path), e.value) {
			warn(e.parameter, e.path)
		}
	}

	for parameter, v := range value.Walk(resolved) {
		switch {
		case looksSecret(lastKey(parameter), v):
			warn(parameter, parameter.String())
		case isSecretEntry(v):
			warn(parameter.Child("value"), parameter.Child("value").String())
		}
	}

	return forParameters(diags)
}

// isSecretEntry reports whether v is a secret in the form that containers take environment
// variables in: { name = "DB_PASSWORD", value = "..." }.
func isSecretEntry(v value.Value) bool {
	name, ok := value.Lookup(v, "name").(value.String)
	return ok && looksSecret(string(name), value.Lookup(v, "value"))
}

// lastKey returns the last object key in a path, or "" if it has none.
func lastKey(path *value.Path) string {
	for ; path != nil; path = path.Parent {
		if !path.IsIndex {
			return path.Key
		}
	}

	return ""
}
