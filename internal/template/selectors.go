package template

import (
	"fmt"
	"reflect"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/selection"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
)

func labelSelector(ref *templatesv1.ObjectFieldRef) (labels.Selector, error) {
	if ref.LabelSelector == nil {
		return labels.Everything(), nil
	}
	selector, err := metav1.LabelSelectorAsSelector(ref.LabelSelector)
	if err != nil {
		return nil, fmt.Errorf("invalid labelSelector: %w", err)
	}
	return selector, nil
}

// fieldSelector filters a list in memory, so that instances share one watch and can select by any scalar field.
type fieldSelector struct {
	requirements fields.Requirements
	verified     bool // the fields are known to exist in the kind
}

// parseFieldSelector refuses a field that a built-in kind does not have, because a typo would select nothing or
// everything.
func parseFieldSelector(kind schema.GroupVersionKind, text string) (fieldSelector, error) {
	parsed, err := fields.ParseSelector(text)
	if err != nil {
		return fieldSelector{}, fmt.Errorf("invalid fieldSelector: %w", err)
	}
	typed, builtIn := clientgoscheme.Scheme.AllKnownTypes()[kind]
	s := fieldSelector{requirements: parsed.Requirements(), verified: builtIn}
	for _, r := range s.requirements {
		if builtIn && !hasField(typed, strings.Split(r.Field, ".")) {
			return fieldSelector{}, fmt.Errorf("invalid fieldSelector: %s has no field %q", kind.Kind, r.Field)
		}
	}
	return s, nil
}

// hasField reports whether the JSON encoding of a type has a path.
func hasField(t reflect.Type, path []string) bool {
	switch {
	case len(path) == 0:
		return true
	case t.Kind() == reflect.Pointer:
		return hasField(t.Elem(), path)
	case t.Kind() == reflect.Map:
		return hasField(t.Elem(), path[1:])
	case t.Kind() != reflect.Struct:
		return false
	}
	for field := range t.Fields() {
		name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
		if name == path[0] {
			return hasField(field.Type, path[1:])
		}
		if inline := name == "" && field.Anonymous; inline && hasField(field.Type, path) {
			return true
		}
	}
	return false
}

// filter returns the matching objects. It returns errAbsent if the selector needs an unverified field that none of them
// has, so that a typo is not mistaken for an empty list.
func (s fieldSelector) filter(objects []*unstructured.Unstructured) ([]*unstructured.Unstructured, error) {
	all := objects
	for _, r := range s.requirements {
		path := strings.Split(r.Field, ".")
		get := func(u *unstructured.Unstructured) any {
			value, _, _ := unstructured.NestedFieldNoCopy(u.Object, path...)
			return value
		}
		wantEqual := r.Operator != selection.NotEquals
		needed := wantEqual && !fieldEquals(nil, r.Value)
		if needed && !s.verified && len(all) > 0 && !slices.ContainsFunc(all, func(u *unstructured.Unstructured) bool { return get(u) != nil }) {
			return nil, fmt.Errorf("fieldSelector: field %s %w in any object", r.Field, errAbsent)
		}
		objects = slices.DeleteFunc(slices.Clone(objects), func(u *unstructured.Unstructured) bool { return fieldEquals(get(u), r.Value) != wantEqual })
	}
	return objects, nil
}

// fieldEquals treats an absent field as a zero value, as the API server does.
func fieldEquals(value any, text string) bool {
	if value == nil {
		return text == "" || text == "false" || text == "0"
	}
	return toText(value) == text
}
