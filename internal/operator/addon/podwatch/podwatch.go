// Package podwatch caches the pods of addons for health diagnosis.
package podwatch

import (
	"cmp"
	"context"
	"sync"
	"sync/atomic"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	"k8s.io/client-go/rest"
	toolscache "k8s.io/client-go/tools/cache"
	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/base/async"
	"zaentrum.io/zae/internal/kube/apply/health"
	"zaentrum.io/zae/internal/kube/informer"
	"zaentrum.io/zae/internal/operator"
	"zaentrum.io/zae/internal/operator/addon/resources"
)

// Watch caches addon pods and enqueues an addon when a pod's diagnosis changes. It is separate from the manager's
// cache because permission to watch pods is optional: without it, health comes from Deployments and Jobs alone.
type Watch struct {
	// Mounts follows the use of new PVCs.
	Mounts Mounts

	pods    *informer.Informer[*corev1.Pod]
	rbac    *operator.RBAC
	deleted deletedPods

	queue   queue         // set by Start
	usable  atomic.Bool   // false while pods cannot be watched
	settled chan struct{} // closed after the first sync or denial
	running sync.WaitGroup
}

const retryDelay = 5 * time.Second

// New returns a watch for the shard's pods, which starts with the controller.
func New(s *operator.Shard) (*Watch, error) {
	config := rest.CopyConfig(s.Manager.GetConfig())
	config.ContentType = runtime.ContentTypeProtobuf
	config.AcceptContentTypes = runtime.ContentTypeProtobuf + "," + runtime.ContentTypeJSON
	c, err := corev1client.NewForConfigAndClient(config, s.Manager.GetHTTPClient())
	if err != nil {
		return nil, err
	}
	w := &Watch{rbac: s.RBAC, settled: make(chan struct{})}
	source := w.Mounts.resetOnGaps(informer.Select(c.Pods(s.Namespace), v1alpha1.LabelAddon, ""))
	w.pods = informer.New(source, informer.Options[*corev1.Pod]{
		Name:      "pods",
		Indexers:  toolscache.Indexers{resources.IndexAddon: func(p any) ([]string, error) { return []string{resources.AddonOf(p.(*corev1.Pod)).String()}, nil }},
		Transform: func(p any) (any, error) { return slim(p.(*corev1.Pod)), nil },
		OnChange:  w.changed,
		OnState:   w.setState,
	})
	w.Mounts.watching = w.pods.Current
	return w, nil
}

// slim returns what the diagnosis and Mounts read of a pod.
func slim(pod *corev1.Pod) *corev1.Pod {
	out := health.SlimPod(pod)
	out.Spec.Volumes = claimVolumes(pod)
	return out
}

// List returns an addon's cached pods, and deleted ones that explain a failure. Callers must not modify them.
func (w *Watch) List(namespace, addon string) []*corev1.Pod {
	if !w.usable.Load() {
		return nil
	}
	return append(w.deleted.list(namespace, addon), w.pods.ByIndex(resources.IndexAddon, namespace+"/"+addon)...)
}

type queue = workqueue.TypedRateLimitingInterface[reconcile.Request]

// String keeps controller-runtime from logging the struct's fields, which would be a data race.
func (w *Watch) String() string { return "pods" }

// Start implements source.Source.
func (w *Watch) Start(ctx context.Context, q queue) error {
	w.queue = q
	w.running.Go(func() { w.pods.Run(ctx) })
	return nil
}

// WaitForSync delays the controller's start until the pods are cached or the watch is denied.
func (w *Watch) WaitForSync(ctx context.Context) error {
	select {
	case <-w.settled:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

// setState hides the cached pods during a denial. Other failures keep them in use.
func (w *Watch) setState(ctx context.Context, err error) {
	denied := apierrors.IsForbidden(err)
	if err != nil && !denied {
		return
	}
	usable := !denied
	wasUsable := w.usable.Swap(usable)
	if usable != wasUsable {
		for _, p := range w.pods.List() { // earlier reconciles saw the other state
			w.changed(nil, p)
		}
	}
	if !async.IsClosed(w.settled) {
		close(w.settled)
	}
	// Send no request until the operator's RBAC check finds that the permission has been granted.
	for denied && async.Sleep(ctx, retryDelay) {
		denied = w.rbac.Denies("pods")
	}
}

func (w *Watch) changed(before, after *corev1.Pod) {
	w.Mounts.observe(cmp.Or(after, before))
	if after == nil {
		w.deleted.add(before)
	}
	if health.PodChanged(before, after) {
		w.queue.Add(reconcile.Request{NamespacedName: resources.AddonOf(cmp.Or(after, before))})
	}
}

// Wait waits for the informer to stop. Cancel the context passed to Start first.
func (w *Watch) Wait() { w.running.Wait() }
