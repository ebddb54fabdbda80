package addon

import (
	"context"
	"sync"
	"sync/atomic"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/watch"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	"k8s.io/client-go/rest"
	toolscache "k8s.io/client-go/tools/cache"
	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apply/health"
	"zaentrum.io/zae/internal/operator"
)

// podWatch caches addon pods and enqueues an addon when a pod's diagnosis changes. It is separate from the manager's
// cache because permission to watch pods is optional: without it, health comes from Deployments and Jobs alone.
type podWatch struct {
	client corev1client.PodsGetter
	shard  *operator.Shard

	informer atomic.Pointer[toolscache.SharedIndexInformer] // nil while pods cannot be watched
	synced   chan struct{}                                  // closed after the first sync or denial
	syncOnce sync.Once
	running  sync.WaitGroup
	deleted  deletedPods
}

const podWatchRetry = 5 * time.Second

func newPodWatch(s *operator.Shard) (*podWatch, error) {
	config := rest.CopyConfig(s.Manager.GetConfig())
	config.ContentType = runtime.ContentTypeProtobuf
	config.AcceptContentTypes = runtime.ContentTypeProtobuf + "," + runtime.ContentTypeJSON
	c, err := corev1client.NewForConfigAndClient(config, s.Manager.GetHTTPClient())
	if err != nil {
		return nil, err
	}
	return &podWatch{client: c, shard: s, synced: make(chan struct{})}, nil
}

// list returns an addon's cached pods, and deleted ones that explain a failure. Callers must not modify them.
func (w *podWatch) list(namespace, addon string) []*corev1.Pod {
	informer := w.informer.Load()
	if informer == nil {
		return nil
	}
	items, err := (*informer).GetIndexer().ByIndex(indexPodAddon, namespace+"/"+addon)
	if err != nil {
		return nil // only fails for an unknown index
	}
	pods := w.deleted.list(namespace, addon)
	for _, item := range items {
		if p, ok := item.(*corev1.Pod); ok {
			pods = append(pods, p)
		}
	}
	return pods
}

const indexPodAddon = "addon"

func podAddon(item any) ([]string, error) {
	p, ok := item.(*corev1.Pod)
	if !ok {
		return nil, nil
	}
	return []string{p.Namespace + "/" + p.Labels[v1alpha1.LabelAddon]}, nil
}

type queue = workqueue.TypedRateLimitingInterface[reconcile.Request]

// String keeps controller-runtime from logging the struct's fields, which would be a data race.
func (w *podWatch) String() string { return "pods" }

func (w *podWatch) Start(ctx context.Context, q queue) error {
	w.running.Go(func() { w.run(ctx, q) })
	return nil
}

// WaitForSync delays the controller's start until the pods are cached or the watch is denied.
func (w *podWatch) WaitForSync(ctx context.Context) error {
	select {
	case <-w.synced:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

func (w *podWatch) wait() { w.running.Wait() }

func (w *podWatch) run(ctx context.Context, q queue) {
	ticker := time.NewTicker(podWatchRetry)
	defer ticker.Stop()
	for {
		w.watch(ctx, q)
		if ctx.Err() == nil {
			w.disable(q)
		}
		// Wait until the operator's RBAC check finds that the permission has been granted.
		for again := false; !again; {
			select {
			case <-ticker.C:
				again = !w.shard.RBAC.Denies("pods")
			case <-ctx.Done():
				return
			}
		}
	}
}

// watch runs an informer until ctx is canceled or the watch is denied.
func (w *podWatch) watch(ctx context.Context, q queue) {
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	informer := toolscache.NewSharedIndexInformerWithOptions(w.listWatch(), &corev1.Pod{}, toolscache.SharedIndexInformerOptions{
		Indexers: toolscache.Indexers{indexPodAddon: podAddon},
	})
	// These only fail on a running informer.
	_ = informer.SetTransform(slim)
	_ = informer.SetWatchErrorHandlerWithContext(func(ctx context.Context, r *toolscache.Reflector, err error) {
		switch {
		case apierrors.IsForbidden(err):
			stop()
		case ctx.Err() == nil:
			toolscache.DefaultWatchErrorHandler(ctx, r, err)
		}
	})
	_, _ = informer.AddEventHandler(w.handler(q))
	var running sync.WaitGroup
	running.Go(func() { informer.RunWithContext(ctx) })
	if toolscache.WaitForCacheSync(ctx.Done(), informer.HasSynced) {
		w.informer.Store(&informer)
		enqueueAll(q, informer) // earlier reconciles could not see the pods
		w.syncOnce.Do(func() { close(w.synced) })
	}
	running.Wait()
}

// disable drops the cached pods after a denial.
func (w *podWatch) disable(q queue) {
	if before := w.informer.Swap(nil); before != nil {
		enqueueAll(q, *before)
	}
	w.syncOnce.Do(func() { close(w.synced) })
}

func (w *podWatch) listWatch() toolscache.ListerWatcher {
	pods := w.client.Pods(w.shard.Namespace)
	only := func(o metav1.ListOptions) metav1.ListOptions {
		o.LabelSelector = v1alpha1.LabelAddon
		return o
	}
	return toolscache.ToListWatcherWithWatchListSemantics(&toolscache.ListWatch{
		ListWithContextFunc: func(ctx context.Context, o metav1.ListOptions) (runtime.Object, error) {
			return pods.List(ctx, only(o))
		},
		WatchFuncWithContext: func(ctx context.Context, o metav1.ListOptions) (watch.Interface, error) {
			return pods.Watch(ctx, only(o))
		},
	}, w.client)
}

// slim drops unused fields before a pod is cached.
func slim(item any) (any, error) {
	if p, ok := item.(*corev1.Pod); ok {
		return health.SlimPod(p), nil
	}
	return item, nil
}

func (w *podWatch) handler(q queue) toolscache.ResourceEventHandler {
	pod := func(item any) *corev1.Pod {
		if last, ok := item.(toolscache.DeletedFinalStateUnknown); ok {
			item = last.Obj
		}
		p, _ := item.(*corev1.Pod)
		return p
	}
	changed := func(before, after *corev1.Pod) {
		if !health.PodChanged(before, after) {
			return
		}
		if after != nil {
			enqueue(q, after)
		} else {
			enqueue(q, before)
		}
	}
	return toolscache.ResourceEventHandlerFuncs{
		AddFunc:    func(item any) { changed(nil, pod(item)) },
		UpdateFunc: func(before, after any) { changed(pod(before), pod(after)) },
		DeleteFunc: func(item any) {
			if p := pod(item); p != nil {
				w.deleted.add(p)
				changed(p, nil)
			}
		},
	}
}

// enqueueAll enqueues every addon with a pod that affects its health.
func enqueueAll(q queue, informer toolscache.SharedIndexInformer) {
	for _, item := range informer.GetStore().List() {
		if p, ok := item.(*corev1.Pod); ok && health.PodChanged(p, nil) {
			enqueue(q, p)
		}
	}
}

func enqueue(q queue, p *corev1.Pod) {
	q.Add(reconcile.Request{NamespacedName: types.NamespacedName{Namespace: p.Namespace, Name: p.Labels[v1alpha1.LabelAddon]}})
}
