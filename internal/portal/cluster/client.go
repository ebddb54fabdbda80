// Package cluster reads, writes and watches ZaentrumAddon resources for the API.
package cluster

import (
	"context"
	"log/slog"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/kube/lastwrite"
	"zaentrum.io/zae/internal/portal/httpx"
	"zaentrum.io/zae/internal/portal/timing"
)

// FieldManager owns the fields that portal-api writes.
const FieldManager = client.FieldOwner("portal-api")

// Client accesses the addons in the platform's namespace.
type Client struct {
	// API is an uncached client, or nil outside a cluster.
	API       client.WithWatch
	Namespace string
	// PlatformServices are Service names that no addon may use.
	PlatformServices []string
	Log              *slog.Logger
	Now              func() time.Time
	Timing           timing.Timing
	// Endpoints is nil unless the server connects to the addons' pods.
	Endpoints *Endpoints

	watch      atomic.Pointer[Watch] // nil unless a Watch is running
	configMaps sync.Map              // the informers of WatchConfigMap, by name
	writes     lastwrite.Tracker[string, lastwrite.Write]

	// The availability cache. mu is held during a probe, so that concurrent requests share it.
	mu      sync.Mutex
	cached  bool
	note    string
	checked time.Time
}

// CheckNotReserved rejects the name of a platform Service. field labels the name in the error message.
func (c *Client) CheckNotReserved(field, name string) error {
	if name == "zae-api" || name == "zae-dex" || slices.Contains(c.PlatformServices, name) { // the first two are zae's own
		return fault.New(fault.NameTaken, "%s %s is a platform service", field, name)
	}
	return nil
}

// Get reads an addon from the Kubernetes API server. It fails with fault.NotFound, or fault.Unavailable if the CRD is
// missing.
func (c *Client) Get(ctx context.Context, name string) (*Resource, error) {
	r := NewResource(c.Namespace, name)
	if err := c.API.Get(ctx, client.ObjectKeyFromObject(r.Object), r.Object); err != nil {
		if IsObjectMissing(err) {
			return nil, httpx.AddonNotFound(name)
		}
		return nil, c.Diagnose(ctx, err, "read addon "+name)
	}
	return r, r.Decode()
}

// Save creates or updates the addon. An update fails if the UID or resourceVersion has changed since it was read.
func (c *Client) Save(ctx context.Context, r *Resource) error {
	r.disownSharedSpec()
	err := createOrUpdate(ctx, c.API, r.Object)
	if err == nil {
		c.writes.Record(r.Object.GetName(), lastwrite.Of(r.Object))
	}
	return err
}

// DryRun checks that the Kubernetes API server would accept Save.
func (c *Client) DryRun(ctx context.Context, r *Resource) error {
	return createOrUpdate(ctx, client.NewDryRunClient(c.API), r.Object.DeepCopy())
}

// CheckRouteSupported fails if r adds a route and an outdated CRD would drop it, which would leave the addon shared. Other
// errors are left for Save to report.
func (c *Client) CheckRouteSupported(ctx context.Context, r *Resource) error {
	if r.Addon.Spec.Route != nil || !hasRoute(r.Object) {
		return nil
	}
	if stored := r.Object.DeepCopy(); createOrUpdate(ctx, client.NewDryRunClient(c.API), stored) == nil && !hasRoute(stored) {
		return fault.New(fault.Unavailable, "the ZaentrumAddon CRD does not support routes").
			WithHint("apply this release's CRDs, for example with zae install")
	}
	return nil
}

// CheckTemporarySupported fails if the installed CRD would drop spec.temporary from a new addon.
func (c *Client) CheckTemporarySupported(ctx context.Context, r *Resource) error {
	if r.Addon.Spec.Temporary || !isTemporary(r.Object) {
		return nil
	}
	if stored := r.Object.DeepCopy(); createOrUpdate(ctx, client.NewDryRunClient(c.API), stored) == nil && !isTemporary(stored) {
		return fault.New(fault.Unavailable, "the ZaentrumAddon CRD does not support temporary addons").
			WithHint("apply this release's CRDs, for example with zae install")
	}
	return nil
}

func createOrUpdate(ctx context.Context, w client.Writer, object client.Object) error {
	if object.GetUID() == "" {
		return w.Create(ctx, object, FieldManager)
	}
	return w.Update(ctx, object, FieldManager)
}

// Delete deletes exactly this version of the addon, so that its keep-values annotation cannot change between the read
// and the deletion.
func (c *Client) Delete(ctx context.Context, r *Resource) error {
	uid, version := r.Object.GetUID(), r.Object.GetResourceVersion()
	// Foreground deletion would remove the values Secrets before the finalizer has orphaned them.
	err := c.API.Delete(ctx, r.Object, client.Preconditions{UID: &uid, ResourceVersion: &version},
		client.PropagationPolicy(metav1.DeletePropagationBackground))
	if err == nil {
		c.writes.Record(r.Object.GetName(), lastwrite.Deletion(r.Object))
	}
	return err
}

// List returns all addons, unordered. The caller must not modify them. It reads from the watch's cache, which may
// briefly lag behind other replicas, but always includes this replica's own writes. Without a connected watch it
// queries the Kubernetes API server.
func (c *Client) List(ctx context.Context) ([]*v1alpha1.ZaentrumAddon, error) {
	w := c.watch.Load()
	if w == nil || !w.Current() {
		return c.ListLive(ctx)
	}
	// Read the version first, so that the cached objects below are at least this new.
	synced := w.GetStore().LastStoreSyncResourceVersion()
	pending := c.writes.Pending(func(name string, last lastwrite.Write) bool {
		cached := w.Get(name)
		return last.ReachedBy(synced) && (cached == nil || !last.AheadOf(cached))
	})
	out := slices.DeleteFunc(w.List(), func(a *v1alpha1.ZaentrumAddon) bool { return slices.Contains(pending, a.Name) })
	for _, name := range pending {
		r, err := c.Get(ctx, name)
		if err == nil {
			out = append(out, &r.Addon)
		} else if fault.CodeOf(err) != fault.NotFound {
			return nil, err
		}
	}
	return out, nil
}

// ListLive reads all addons from the Kubernetes API server, bypassing the cache.
func (c *Client) ListLive(ctx context.Context) ([]*v1alpha1.ZaentrumAddon, error) {
	var all v1alpha1.ZaentrumAddonList
	if err := c.API.List(ctx, &all, client.InNamespace(c.Namespace)); err != nil {
		return nil, c.Diagnose(ctx, err, "list chart addons")
	}
	out := make([]*v1alpha1.ZaentrumAddon, len(all.Items))
	for i := range all.Items {
		out[i] = &all.Items[i]
		matchSpecRef(out[i])
	}
	return out, nil
}
