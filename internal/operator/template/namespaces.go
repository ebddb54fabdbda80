package template

import (
	"context"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/template"
)

// namespaceReader reads the state of namespaces for one pass.
type namespaceReader struct {
	live    client.Reader
	watches *watches
	deleted map[string]bool // see inDeleted
}

// get reads from the API server.
func (n *namespaceReader) get(ctx context.Context, name string) (*corev1.Namespace, error) {
	namespace := &corev1.Namespace{}
	return namespace, n.live.Get(ctx, client.ObjectKey{Name: name}, namespace)
}

// inDeleted reports whether an object's namespace is terminating or gone. It uses the cache of namespaces if an
// instance reads them anyway, and otherwise one request per namespace and pass.
func (n *namespaceReader) inDeleted(ctx context.Context, id manifest.ID) bool {
	name := template.NamespaceOf(id)
	deleted, known := n.deleted[name]
	if known || name == "" {
		return deleted
	}
	if u := n.watches.cachedNamespace(name); u != nil {
		deleted = u.GetDeletionTimestamp() != nil
	} else {
		deleted = namespaceDeleted(ctx, n.live, name)
	}
	if n.deleted == nil {
		n.deleted = map[string]bool{}
	}
	n.deleted[name] = deleted
	return deleted
}

// deletedWith reports whether a list failed because the RoleBinding was deleted with the scope's namespace. The
// objects are then deleted with it too.
func (n *namespaceReader) deletedWith(ctx context.Context, s scope, err error) bool {
	return apierrors.IsForbidden(err) && s.namespace != "" && namespaceDeleted(ctx, n.live, s.namespace)
}

// namespaceDeleted reports whether a namespace is known to be terminating or gone.
func namespaceDeleted(ctx context.Context, live client.Reader, name string) bool {
	var namespace corev1.Namespace
	if err := live.Get(ctx, client.ObjectKey{Name: name}, &namespace); err != nil {
		return apierrors.IsNotFound(err)
	}
	return namespace.DeletionTimestamp != nil
}
