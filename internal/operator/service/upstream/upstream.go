// Package upstream reads and builds the unstructured resources of third-party operators.
package upstream

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"

	"zaentrum.io/zae/internal/service/serviceplan"
	"zaentrum.io/zae/internal/values"
)

// Tree is a JSON object.
type Tree = map[string]any

// StringAt returns the string at a dotted path, or "".
func StringAt(t Tree, path string) string {
	s, _ := values.Lookup(t, path).(string)
	return s
}

// Condition returns a condition of an upstream resource, or nil.
func Condition(u *unstructured.Unstructured, name string) Tree {
	conditions, _, _ := unstructured.NestedSlice(u.Object, "status", "conditions")
	for _, c := range conditions {
		if c, _ := c.(Tree); c["type"] == name {
			return c
		}
	}
	return nil
}

// New builds a resource.
func New(kind, name string, spec Tree) *unstructured.Unstructured {
	u := &unstructured.Unstructured{Object: Tree{"spec": spec}}
	u.SetGroupVersionKind(serviceplan.UpstreamResources[kind].GroupVersion().WithKind(kind))
	u.SetName(name)
	return u
}

// IsSubset reports whether live has every field of desired.
func IsSubset(desired, live any) bool {
	switch desired := desired.(type) {
	case Tree:
		live, _ := live.(Tree)
		for name, v := range desired {
			if !IsSubset(v, live[name]) {
				return false
			}
		}
		return true
	case []any:
		live, _ := live.([]any)
		return slices.EqualFunc(desired, live, IsSubset)
	}
	return desired == live
}

// Annotate sets an annotation.
func Annotate(o metav1.Object, name, value string) {
	o.SetAnnotations(labels.Merge(o.GetAnnotations(), labels.Set{name: value}))
}

// DefaultLocale folds the case of all of Unicode. It sorts by code point, so no upgrade of the image changes its order.
const DefaultLocale = "C.UTF-8"

// LabelCluster is set on the pods of a CloudNativePG cluster and on the Services of its poolers.
const LabelCluster = "cnpg.io/cluster"
