package cluster

import (
	"context"
	"sync"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/util/workqueue"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/informer"
	"zaentrum.io/zae/internal/kube/lenient"
)

// Watch is the addon informer that registration, event streams and List share.
type Watch struct {
	*informer.Informer[*v1alpha1.ZaentrumAddon]
	client  *Client
	failing bool // the current outage has been logged
	routes  routeMemory
	shared  workqueue.TypedRateLimitingInterface[string] // addons for disownSharedSpecs
}

// NewWatch returns a Watch that sends its events to handler while it runs.
func (c *Client) NewWatch(handler informer.Handler[*v1alpha1.ZaentrumAddon]) *Watch {
	w := &Watch{client: c, routes: routeMemory{routes: map[types.UID]knownRoute{}}}
	changed := func(before, after *v1alpha1.ZaentrumAddon) {
		if before != nil && (after == nil || after.UID != before.UID) {
			w.routes.forget(before.UID)
		}
		handler(before, after)
	}
	w.Informer = informer.New(lenient.ListWatch(c.API, c.Namespace, &v1alpha1.ZaentrumAddonList{}), informer.Options[*v1alpha1.ZaentrumAddon]{
		Name:      "zaentrumaddons",
		Transform: w.transform,
		OnChange:  changed,
		OnState:   w.logState,
		Quiet:     true,
	})
	return w
}

// Run runs the informer, and lets Client.List use it, until ctx is done.
func (w *Watch) Run(ctx context.Context) {
	w.client.watch.Store(w)
	defer w.client.watch.Store(nil)
	var worker sync.WaitGroup
	defer worker.Wait()
	w.shared = workqueue.NewTypedRateLimitingQueue(workqueue.DefaultTypedControllerRateLimiter[string]())
	defer w.shared.ShutDown()
	worker.Go(func() { w.disownSharedSpecs(ctx) })
	w.Informer.Run(ctx)
}

// transform inspects an addon before it is reduced and cached.
func (w *Watch) transform(item any) (any, error) {
	if addon, ok := item.(*v1alpha1.ZaentrumAddon); ok {
		w.routes.restore(addon, w.client.Log)
		if hasSharedSpec(addon.ManagedFields) {
			w.shared.Add(addon.Name)
		}
	}
	return stripUnusedFields(item)
}

// Get returns a cached addon, or nil if there is none.
func (w *Watch) Get(name string) *v1alpha1.ZaentrumAddon {
	return w.Informer.Get(w.client.Namespace, name)
}

// logState logs the first error of an outage, without the API server's message.
func (w *Watch) logState(_ context.Context, err error) {
	if err == nil {
		w.client.Log.Info("watching addons", "namespace", w.client.Namespace)
	} else if !w.failing {
		w.client.Log.Warn("cannot watch addons", "reason", Fault(err, "watch addons").Error())
	}
	w.failing = err != nil
}
