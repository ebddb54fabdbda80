package template

import (
	"context"
	"errors"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"
	toolscache "k8s.io/client-go/tools/cache"

	"zaentrum.io/zae/internal/template"
)

// cachedSource implements template.Source on the shared watches.
type cachedSource struct {
	*subscriber
	templateNamespaces []string
}

func (c cachedSource) Namespaced(kind schema.GroupVersionKind) (bool, error) {
	mapping, err := c.watches.mapping(kind.GroupKind(), kind.Version)
	if err != nil {
		return false, err
	}
	return template.NamespacedMapping(mapping)
}

func (c cachedSource) Get(ctx context.Context, kind schema.GroupVersionKind, namespace, name string) (*unstructured.Unstructured, error) {
	store, err := c.store(ctx, scope{kind: kind, namespace: namespace, name: name}, func(e *event) bool { return e.namespace == namespace && e.name == name })
	if err != nil {
		return nil, err
	}
	o := store.Get(namespace, name)
	if o == nil {
		return nil, apierrors.NewNotFound(schema.GroupResource{Group: kind.Group, Resource: kind.Kind}, name)
	}
	return o, nil
}

func (c cachedSource) List(ctx context.Context, kind schema.GroupVersionKind, namespace string, selector labels.Selector) ([]*unstructured.Unstructured, error) {
	matches := func(set labels.Set) bool { return selector.Matches(set) }
	store, err := c.store(ctx, scope{kind: kind, namespace: namespace}, func(e *event) bool {
		return (namespace == "" || e.namespace == namespace) && slices.ContainsFunc(e.labels, matches)
	})
	if err != nil {
		return nil, err
	}
	return slices.DeleteFunc(candidates(store, kind, namespace, selector), func(u *unstructured.Unstructured) bool {
		return !selector.Empty() && !matches(u.GetLabels())
	}), nil
}

// candidates returns the cached objects that may match. It uses an index where it can, so that the cost per tenant does
// not grow with the cluster.
func candidates(store *objectCache, kind schema.GroupVersionKind, namespace string, selector labels.Selector) []*unstructured.Unstructured {
	if namespace != "" {
		return store.ByIndex(toolscache.NamespaceIndex, namespace)
	}
	requirements, _ := selector.Requirements()
	for _, r := range requirements {
		if value, exact := selector.RequiresExactMatch(r.Key()); exact && kind == namespaceKind {
			return store.ByIndex(indexLabel, r.Key()+"="+value)
		}
	}
	return store.List()
}

// store returns a cache that covers s. It prefers the cluster-wide one, which all instances share, except for Secrets
// and for reads within a template namespace.
func (c cachedSource) store(ctx context.Context, s scope, affects filter) (*objectCache, error) {
	if s.kind == secretKind {
		if s.name == "" {
			return nil, errors.New("a Secret can only be read by name")
		}
		return c.read(ctx, s, affects)
	}
	s.name = ""
	if s.namespace == "" || slices.Contains(c.templateNamespaces, s.namespace) {
		return c.read(ctx, s, affects)
	}
	store, err := c.read(ctx, scope{kind: s.kind}, affects)
	if apierrors.IsForbidden(err) { // the extension may grant access to this namespace only
		return c.read(ctx, s, affects)
	}
	return store, err
}
