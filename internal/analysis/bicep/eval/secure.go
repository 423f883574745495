// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package eval

import (
	"fmt"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/bicep/syntax"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/schema"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// This file decides what [Config.OmitSecure] hides. It fails closed: a value is shown only if all
// of its type is known, and no part of that is marked @secure().

// A SecureError is the reason for hiding a parameter or an output.
type SecureError struct {
	Name string

	// UnknownType reports whether nothing is marked @secure(), but a part of the type is not known.
	UnknownType bool
}

// Error implements the error interface.
func (e *SecureError) Error() string { return e.Name + " is secure" }

// Explain returns the reason as a sentence.
func (e *SecureError) Explain() string {
	if e.UnknownType {
		return fmt.Sprintf("The type of %q is not known and may be secure, so its value is hidden. "+
			"Import the type by its name, and pass the file that declares it.", e.Name)
	}

	return fmt.Sprintf("%q is secure, so its value is hidden.", e.Name)
}

// Unwrap returns [ErrOpaque] if the user has no reason to expect that the value is hidden.
func (e *SecureError) Unwrap() error {
	if e.UnknownType {
		return ErrOpaque
	}

	return nil
}

// secrecyOf returns the reason for hiding a value with the given name and type, or nil.
func secrecyOf(name string, declared *schema.Schema) *SecureError {
	if !declared.Sensitive && !declared.MayBeSensitive {
		return nil
	}

	return &SecureError{Name: name, UnknownType: !declared.Sensitive}
}

// SecureParameters returns the reason for hiding each of the file's parameters that has one, for use
// as [Config.Secure].
func (e *Evaluator) SecureParameters() map[string]*SecureError {
	secure := map[string]*SecureError{}

	for _, param := range syntax.DeclsOf[*syntax.Param](e.file) {
		if reason := secrecyOf(param.Symbol(), e.ParamSchema(param, nil)); reason != nil {
			secure[param.Symbol()] = reason
		}
	}

	return secure
}

// hide returns the placeholder instead of n if there is a reason to hide n. Of a value that failed to
// evaluate it keeps only the diagnostic, because the source code may contain the secret.
func (e *Evaluator) hide(n source.Node, reason *SecureError, placeholder value.Deferred) source.Node {
	if !e.config.OmitSecure || reason == nil || value.IsBlank(n.Value) {
		return n
	}

	placeholder.Reason = reason
	if diags := Diagnostics(n); len(diags) > 0 {
		placeholder.Reason = value.JoinReasons(diags[0], reason)
	}

	return nodeOf(&placeholder)
}
