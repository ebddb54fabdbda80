// Package apply reconciles a set of objects with the cluster: Observe, DryRun, Apply (server-side) and Prune.
//
// It never overwrites an object that the owner does not control, never waits (watch events trigger the caller's next
// reconcile), and by default never repeats API server messages, which can quote values. Labels, kinds, owner and field
// manager are parameters.
package apply

import (
	"cmp"
	"context"
	"crypto/sha256"
	"slices"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/managedfields"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/lastwrite"
	"zaentrum.io/zae/internal/kube/manifest"
)

// Owner is the resource that controls a set of objects.
type Owner = object.Owner

// Lister is the part of client.Reader that a cache must provide.
type Lister interface {
	List(ctx context.Context, list client.ObjectList, opts ...client.ListOption) error
}

// Cluster reads and writes owned objects. It is safe for concurrent use, but calls for the same owner must not overlap.
type Cluster struct {
	// Cache must hold every object of Kinds that has the OwnerLabel, optionally transformed by Compact or Pack. It may lag.
	Cache Lister
	// Live reads from the API server.
	Live   client.Reader
	Client client.Client
	// FieldManager is the server-side apply field manager.
	FieldManager string
	// Kinds are the kinds to manage. Other kinds are never written.
	Kinds []schema.GroupVersionKind
	// CheckKind, if set, fails for one of Kinds that the Cache cannot hold for now. Its objects then count as absent, and
	// the dry run of a set that has one fails.
	CheckKind func(schema.GroupVersionKind) error
	// OwnerLabel is the key of the label that holds the owner's name.
	OwnerLabel string
	// OwnerIndex is the Cache index on OwnerLabel. If empty, a label selector is used.
	OwnerIndex string
	// PruneLabels are required, in addition to OwnerLabel, for an object to be pruned.
	PruneLabels map[string]string
	// ReservedPrefix, if set, excludes objects with this name prefix from being observed, written or pruned.
	ReservedPrefix string
	// OwnerExists, if set, checks on the API server that the owner exists and is not terminating. It runs before a Job is
	// created, so that a garbage-collected Job does not run again.
	OwnerExists func(context.Context, Owner) (bool, error)
	// OwnerExistsCached, if set, is the same check against a cache. It runs before every create, so that a slow apply
	// does not recreate objects for a deleted owner.
	OwnerExistsCached func(context.Context, Owner) (bool, error)
	// CachedPods, if set, returns an owner's cached pods.
	CachedPods func(namespace, owner string) []*corev1.Pod
	// OnlyProxyConnects, if set, reports whether the only outside client of an owner's pods is a proxy that connects to
	// them directly, and so leaves a pod as soon as it is terminating.
	OnlyProxyConnects func(Owner) bool
	// Types provides the object schemas. If nil, the schemas of the built-in kinds are used.
	Types managedfields.TypeConverter
	// Ownership, if set, lets objects be cluster-scoped or in any namespace. IDs then include the namespace, and
	// OwnerLabel holds the owner's UID.
	Ownership Ownership
	// Preserve, if set, copies the fields that an update must not change from live to want.
	Preserve func(want, live map[string]any)
	// SkipSingleCreateDryRun omits the dry run if the only write is a create, because a failed create leaves nothing
	// partly applied. Apply then reports the refusal or conflict. Do not set it when only planning.
	SkipSingleCreateDryRun bool
	// DryRunTTL is how long an apply can rely on the accepted dry runs of the plan before it.
	DryRunTTL time.Duration
	// Now defaults to time.Now.
	Now func() time.Time
	// Replaceable, if set, reports whether an object may be deleted and recreated to change an immutable field.
	Replaceable func(want, live manifest.Object) bool
	// Isolate applies the other objects if some are foreign or refused, or if the API server fails a request for them.
	Isolate bool
	// ShowMessages adds the API server's message to the refusal of any object but a Secret. Set it only if no object
	// holds a secret value.
	ShowMessages bool
	// History, if set, replaces the Cluster's own. A caller whose options change can then create a Cluster for each call.
	History *History

	ownHistory History
	queued     sync.Map // types.UID to time.Time; see MarkQueued

	objectLists sharedResults[string, []*ForeignObject]        // by namespace and kind
	podLists    sharedResults[string, []Pod]                   // by namespace
	summaries   sharedResults[lastwrite.Write, *ForeignObject] // by object version
}

// History holds each owner's last writes and accepted dry runs. The zero value is empty.
type History struct {
	owners sync.Map // types.UID to *ownerState
}

// ownerState is kept between calls for one owner.
type ownerState struct {
	writes  lastwrite.Tracker[manifest.ID, write] // so that a lagging cache causes no second write
	dryRuns map[dryRunKey]dryRunResult
	checked [sha256.Size]byte // see MarkChecked

	unrepairable map[manifest.ID]string // see planRepair
}

type write struct {
	lastwrite.Write
	object string // the server's response, encoded; empty if deleted or released
}

// response returns a copy of the server's response, or nil.
func (w write) response() *unstructured.Unstructured {
	if w.object == "" {
		return nil
	}
	return &unstructured.Unstructured{Object: decode(w.object)}
}

func (c *Cluster) history() *History { return cmp.Or(c.History, &c.ownHistory) }

func (c *Cluster) state(owner types.UID) *ownerState {
	s, _ := c.history().owners.LoadOrStore(owner, &ownerState{})
	return s.(*ownerState)
}

// Forget drops all state for a deleted owner.
func (c *Cluster) Forget(owner types.UID) {
	c.history().owners.Delete(owner)
	c.queued.Delete(owner)
}

// Pods returns the owner's cached pods, if pods are watched.
func (c *Cluster) Pods(o Owner) []*corev1.Pod {
	if c.CachedPods == nil {
		return nil
	}
	return c.CachedPods(o.Namespace, o.Name)
}

func (c *Cluster) checkKind(gvk schema.GroupVersionKind) error {
	if c.CheckKind == nil {
		return nil
	}
	return c.CheckKind(gvk)
}

func (c *Cluster) manages(gvk schema.GroupVersionKind) bool { return slices.Contains(c.Kinds, gvk) }
