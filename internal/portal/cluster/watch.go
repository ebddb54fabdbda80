package cluster

import (
	"context"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/informer"
	"zaentrum.io/zae/internal/kube/lenient"
)

// Watch is the addon informer that registration, event streams and List share.
type Watch struct {
	*informer.Informer[*v1alpha1.ZaentrumAddon]
	client  *Client
	failing bool // the current outage has been logged
}

// NewWatch returns a Watch that sends its events to handler while it runs.
func (c *Client) NewWatch(handler informer.Handler[*v1alpha1.ZaentrumAddon]) *Watch {
	w := &Watch{client: c}
	w.Informer = informer.New(lenient.ListWatch(c.API, c.Namespace, &v1alpha1.ZaentrumAddonList{}), informer.Options[*v1alpha1.ZaentrumAddon]{
		Name: "zaentrumaddons", Transform: stripUnusedFields, OnChange: handler, OnState: w.logState, Quiet: true,
	})
	return w
}

// Run runs the informer, and lets Client.List use it, until ctx is done.
func (w *Watch) Run(ctx context.Context) {
	w.client.watch.Store(w)
	defer w.client.watch.Store(nil)
	w.Informer.Run(ctx)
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
