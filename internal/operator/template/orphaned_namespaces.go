package template

import (
	"context"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/template"
)

// orphanedNamespaces finds the Namespaces that a relative has orphaned. It reads from the API server, because a parent
// orphans a Namespace just before it drops the child whose policies are in there.
type orphanedNamespaces struct {
	namespaces *namespaceReader
	instances  instanceCache
	inFamily   func(root string) bool

	known map[string]bool
	err   error // of the last failed request
}

func (n *orphanedNamespaces) has(ctx context.Context, name string) bool {
	if _, found := n.known[name]; !found {
		n.known[name] = n.read(ctx, name)
	}
	return n.known[name]
}

func (n *orphanedNamespaces) read(ctx context.Context, name string) bool {
	namespace, err := n.namespaces.get(ctx, name)
	if apierrors.IsNotFound(err) || apierrors.IsForbidden(err) { // without the permission, no instance can own a Namespace
		return false
	}
	if err != nil {
		n.err = apply.RequestError(err, "get Namespace %s", name)
		return false
	}

	root := template.OrphanedBy(namespace)
	if root == "" || !n.inFamily(root) {
		return false
	}

	id := manifest.ID{APIVersion: namespaceKind.Version, Kind: namespaceKind.Kind, Name: name}
	isHandedOver := slices.ContainsFunc(n.instances.results.renderersOf(id.Unversioned()), func(key string) bool {
		successor := n.instances.get(ctx, key)
		return successor != nil && isActive(successor, nil)
	})
	return !isHandedOver
}
