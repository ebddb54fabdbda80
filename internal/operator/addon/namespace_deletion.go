package addon

import (
	"context"
	"sync/atomic"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/operator"
)

// namespaceWatch detects the deletion of the watched namespace. Five seconds later Kubernetes deletes its contents in
// no particular order, including the operator's Role and possibly the operator. A finalizer that is still set by then
// blocks the namespace's deletion forever. A cluster-wide operator keeps its permissions, so it uses a nil
// namespaceWatch.
type namespaceWatch struct {
	namespace  string
	namespaces corev1client.CoreV1Interface
	addons     client.Reader
	deleted    atomic.Bool
	wake       chan event.GenericEvent
}

func newNamespaceWatch(mgr ctrl.Manager, namespace string) (*namespaceWatch, error) {
	if namespace == "" {
		return nil, nil
	}
	c, err := corev1client.NewForConfigAndClient(mgr.GetConfig(), mgr.GetHTTPClient())
	if err != nil {
		return nil, err
	}
	w := &namespaceWatch{namespace: namespace, namespaces: c, addons: mgr.GetClient(), wake: make(chan event.GenericEvent)}
	return w, mgr.Add(w)
}

func (w *namespaceWatch) terminating() bool { return w != nil && w.deleted.Load() }

// source enqueues all addons when the namespace's state changes.
func (w *namespaceWatch) source() source.Source {
	return source.Channel(w.wake, &handler.EnqueueRequestForObject{})
}

func (w *namespaceWatch) Start(ctx context.Context) error {
	for ctx.Err() == nil {
		pause := time.Second
		if err := w.watch(ctx); apierrors.IsForbidden(err) { // the runtime reports the denial
			pause = operator.RBACRetry
		}
		select {
		case <-ctx.Done():
		case <-time.After(pause):
		}
	}
	return nil
}

// watch runs until the API server closes the connection.
func (w *namespaceWatch) watch(ctx context.Context) error {
	// A Role in the namespace can authorize this path. A watch with a field selector would need a ClusterRole.
	watch, err := w.namespaces.RESTClient().Get().AbsPath("/api/v1/watch/namespaces", w.namespace).Watch(ctx)
	if err != nil {
		return err
	}
	defer watch.Stop()
	for seen := range watch.ResultChan() {
		ns, ok := seen.Object.(*corev1.Namespace)
		if !ok {
			continue
		}
		// The namespace can be recreated, so the state changes in both directions.
		if deleted := ns.DeletionTimestamp != nil; w.deleted.Swap(deleted) != deleted {
			if err := w.enqueueAddons(ctx); err != nil {
				w.deleted.Store(!deleted) // retry with the next watch
				return err
			}
		}
	}
	return nil
}

func (w *namespaceWatch) enqueueAddons(ctx context.Context) error {
	var list v1alpha1.ZaentrumAddonList
	if err := w.addons.List(ctx, &list, client.InNamespace(w.namespace)); err != nil {
		return err
	}
	for i := range list.Items {
		select {
		case w.wake <- event.GenericEvent{Object: &list.Items[i]}:
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	return nil
}
