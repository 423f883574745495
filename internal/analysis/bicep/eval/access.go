// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package eval

import (
	"errors"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/bicep/syntax"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

func (s *scope) evalAccess(access *syntax.Access) (source.Node, error) {
	key, err := s.evalInspected(access, access.Key)
	if err != nil {
		return source.Node{}, err
	}

	if key.Value.Kind().IsCollection() {
		return source.Node{}, ErrUnsupported
	}

	if access.Safe {
		if err := s.requireDeployed(access.Base); err != nil {
			return source.Node{}, err
		}
	}

	name := value.Format(key.Value)

	switch decl := s.lookup(access.Base).(type) {
	case *syntax.Import:
		if decl.Wildcard {
			return s.evalImport(decl, name, access.Key)
		}

	case *syntax.Resource:
		// The name is the one property that is known without a deployment.
		if body, ok := decl.Body.(*syntax.Object); ok && name == "name" {
			if property, ok := body.Property(name); ok {
				return (&scope{Evaluator: s.Evaluator}).evalOnce(property.Value)
			}
		}
	}

	if ident, ok := access.Base.(*syntax.Ident); ok && !s.isDeclared(ident) {
		return source.Node{}, s.undeclared(ident, s.listResources())
	}

	base, err := s.eval(access.Base)
	if err != nil {
		return source.Node{}, err
	}

	// Without an exact match, every key is compared.
	if base.IsObject() && !base.Get(name).Exists() {
		if err := s.budget.spend(access, length(base)*readCost); err != nil {
			return source.Node{}, err
		}
	}

	element := selectElement(base, key, access.FromEnd)
	deferred, isDeferred := element.Value.(*value.Deferred)

	switch {
	case !element.Exists():
		return s.missingElement(access, base, name)
	case element.Override != nil:
		return source.Node{}, element.Override.Reason
	case isDeferred:
		return element, s.checkDeferredElement(access, deferred)
	default:
		return element, nil
	}
}

// checkDeferredElement returns nil if a deferred element is the result of an access, and otherwise
// the reason for deferring the access itself.
func (s *scope) checkDeferredElement(access *syntax.Access, element *value.Deferred) error {
	switch absent := absenceOf(element); {
	case absent != nil && access.Safe:
		return ErrDeployTime
	case absent != nil && absent.IsNull:
		return s.errorf(errors.Join(absent.Cause, errReadsNull), access, "%s", absent.Message)
	case absent != nil:
		return s.errorf(absent.Cause, access, "%s", absent.Message)
	case element.Source == "": // the access is the only source code to show
		return element.Reason
	default:
		return nil
	}
}

// selectElement returns the element of base with the given key or index, or the zero node if base
// is not known to have one.
func selectElement(base, key source.Node, fromEnd bool) source.Node {
	array, isArray := base.Value.(value.Array)
	if !isArray {
		return property(base, value.Format(key.Value))
	}

	index, err := toInt(key)
	if err != nil || array.IsOpen() {
		return source.Node{}
	}

	if fromEnd {
		index = int64(array.Len()) - index
	}

	return base.Index(clamp(index, -1, array.Len()))
}

// property returns the property of an object, or the zero node. Bicep ignores the case of property
// names.
func property(object source.Node, name string) source.Node {
	if element := object.Get(name); element.Exists() {
		return element
	}

	for _, key := range object.Keys() {
		if toUpper(key) == toUpper(name) {
			return object.Get(key)
		}
	}

	return source.Node{}
}

// missingElement returns the result of an access to an element that base does not have now.
func (s *scope) missingElement(access *syntax.Access, base source.Node, name string) (source.Node, error) {
	hasAllKeys := len(base.Rest()) == 1 && errors.Is(base.Rest()[0].Reason, ErrOptionalKeys)
	if err := requireKnown(base); err != nil && !hasAllKeys {
		return source.Node{}, err
	}

	switch {
	case access.Safe, value.IsNull(base.Value) && isSafeChain(access.Base):
		return nodeOf(value.Null{}), nil

	case value.IsNull(base.Value):
		// The base is usually a nullable parameter that a deployment sets.
		return source.Node{}, ErrDeployTime

	default:
		if err := s.at(access).payToSearch(name, base.Keys()); err != nil {
			return source.Node{}, err
		}

		// Quote only a reference, because other code may contain a secret.
		subject := "This value"
		if isReference(access.Base) {
			subject = s.file.Source.Code(access.Base.Range())
		}

		err := s.errorf(ErrNoElement, access.Key, "%s has no element %s.", subject, diag.Quote(name))
		err.Suggest(name, base.Keys())

		if hasAllKeys {
			err.OrAdvise("It has " + diag.QuotedList(base.Keys(), "and") + ".")
		}

		return source.Node{}, err
	}
}

// isSafeChain reports whether expr is a chain of accesses with a "?" in it, after which null
// propagates.
func isSafeChain(expr syntax.Expr) bool {
	access, ok := expr.(*syntax.Access)
	return ok && (access.Safe || isSafeChain(access.Base))
}
