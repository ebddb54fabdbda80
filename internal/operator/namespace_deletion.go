package operator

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
)

// namespaceWatch sees when the namespace that an operator works in is deleted. The cluster waits five seconds, and deletes
// what is in it then, in no order: with the addons go the operator's rights and, where it runs in there, the operator.
// A finalizer that is not off by then would hold up the namespace for ever.
//
// The nil ending is for an operator of all namespaces, whose rights are its own.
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

// terminating tells whether the namespace is being deleted.
func (w *namespaceWatch) terminating() bool { return w != nil && w.deleted.Load() }

// source wakes the addons, for the finalizer to be taken off or set.
func (w *namespaceWatch) source() source.Source {
	return source.Channel(w.wake, &handler.EnqueueRequestForObject{})
}

// Start watches until the context ends.
func (w *namespaceWatch) Start(ctx context.Context) error {
	for ctx.Err() == nil {
		pause := minRBACRetry
		if err := w.watch(ctx); apierrors.IsForbidden(err) { // which is told where all denials are
			pause = RBACRetry
		}
		select {
		case <-ctx.Done():
		case <-time.After(pause):
		}
	}
	return nil
}

// watch watches until the API server ends the watch.
func (w *namespaceWatch) watch(ctx context.Context) error {
	// Not a watch of namespaces with a selector, which takes a right to all of them. This one takes a right that a Role
	// in the namespace can give.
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
		// After the one that is deleted there may be another one of its name, in which values are kept again.
		if deleted := ns.DeletionTimestamp != nil; w.deleted.Swap(deleted) != deleted {
			if err := w.enqueueAddons(ctx); err != nil {
				w.deleted.Store(!deleted) // the next event, or watch, tells them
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
