// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package provider

import (
	"slices"
	"strings"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// Terraform does not tell a provider which values are sensitive. This file recognizes by its name a
// secret that the data source would show.

var (
	// secretSuffixes end the names of secrets. Most words need a qualifier: a "tlsSecret" is the
	// name of a Kubernetes object, and a "partitionKey" or a "pageToken" is public.
	secretSuffixes = []string{
		"password", "passwordwo", "passwd", "passphrase", "adminpwd", "dbpass", "dbpwd",
		"apisecret", "appsecret", "clientsecret", "jwtsecret", "sessionsecret", "sharedsecret", "signingsecret",
		"webhooksecret",
		"accesstoken", "apitoken", "authtoken", "bearertoken", "refreshtoken", "sastoken", "sessiontoken",
		"bottoken", "githubtoken", "gitlabtoken", "vaulttoken",
		"accountkey", "apikey", "privatekey", "secretaccesskey",
	}

	// secretNames are the names of secrets only if they stand alone.
	secretNames = []string{"secret", "secretkey", "token"}

	// settingVerbs start the names of settings about a secret, such as "requirePassword".
	settingVerbs = []string{
		"allow", "create", "disable", "enable", "generate", "has", "is", "manage", "require", "reset", "rotate",
		"show", "use",
	}
)

// isSecretName reports whether the last segment of a dotted name plainly holds a secret.
func isSecretName(name string) bool {
	words := diag.Words(name[strings.LastIndexByte(name, '.')+1:])
	if len(words) == 0 || slices.Contains(settingVerbs, words[0]) {
		return false
	}

	joined := strings.TrimRight(strings.Join(words, ""), "0123456789")
	endsWith := func(suffix string) bool { return strings.HasSuffix(joined, suffix) }

	return slices.Contains(secretNames, joined) || slices.ContainsFunc(secretSuffixes, endsWith)
}

// unlistedWarnings warns once about each parameter in plain, the value of "resolved", that has a
// non-empty string from or under the name of a secret.
func (s *secrets) unlistedWarnings(plain value.Value) diag.Diagnostics {
	var diags diag.Diagnostics

	warned := map[string]bool{}
	warn := func(parameter *value.Path, secret string) {
		if warned[parameter.Root()] {
			return
		}

		warned[parameter.Root()] = true

		warning := pathErrorf(parameter, "%s looks like a secret, and plans show it in the resolved attribute. "+
			"List its context path in sensitive_paths, or %s in sensitive_parameters.",
			secret, diag.Quote(parameter.Root()))
		warning.Severity = diag.Warning
		diags = append(diags, warning)
	}

	for _, e := range s.exposures() {
		if v, err := s.read(e.path); err == nil && isNonEmptyString(v) && isSecretName(e.path.Property) {
			warn(e.parameter, e.path.Text)
		}
	}

	for parameter, v := range value.Walk(plain) {
		switch {
		case isNonEmptyString(v) && isSecretName(lastKey(parameter)):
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
	entry, ok := v.(value.Object)
	if !ok {
		return false
	}

	name, ok := entry.Get("name").(value.String)

	return ok && isSecretName(string(name)) && isNonEmptyString(entry.Get("value"))
}

func isNonEmptyString(v value.Value) bool {
	s, ok := v.(value.String)
	return ok && s != ""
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
