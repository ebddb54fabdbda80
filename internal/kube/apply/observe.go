package apply

import (
	"context"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/api/validate/content"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
)

// Observation is a snapshot of an owner's objects. Writes based on it carry preconditions.
type Observation struct {
	// Owned are the live objects that the owner controls or is about to adopt, in apply order.
	Owned manifest.Set
	// Adopted are the Owned objects that are not controlled yet: kept data, and those that match Owner.Adopt.
	Adopted []manifest.ID
	// UnusedKept is the data that a removed owner of the same name kept, and that is not desired.
	UnusedKept []manifest.ID
	// Foreign are desired objects that exist but are not controlled by the owner.
	Foreign []manifest.ID
	// ForeignOwners names the controller of each Foreign object, if that controller is of the same kind as the owner.
	ForeignOwners map[manifest.ID]string
	// KeptBy names the removed addon that has kept a Foreign object as its data.
	KeptBy map[manifest.ID]string
	// Adoptable holds the origin of each Foreign object that could be adopted.
	Adoptable map[manifest.ID]object.Origin
	// ForeignTerminating are the Foreign objects that are being deleted, or that await garbage collection because they
	// belonged to a deleted owner of the same name.
	ForeignTerminating []manifest.ID
	// Terminating are the Owned objects that are being deleted.
	Terminating []manifest.ID
	// CacheMiss is set if a desired object was not cached.
	CacheMiss bool
}

// Observe reads the owner's objects from the cache, and from the API server only for desired objects that are not
// cached. For foreign objects it fetches only metadata. IDs with an unmanaged or unserved kind or an invalid name are
// treated as absent.
func (c *Cluster) Observe(ctx context.Context, o Owner, desired []manifest.ID) (*Observation, error) {
	return c.observe(ctx, o, desired, false)
}

// ObserveCached is like Observe, but assumes that uncached objects do not exist unless we just wrote them, which saves
// a request for each. If one does exist, its dry run and its write fail with a conflict.
func (c *Cluster) ObserveCached(ctx context.Context, o Owner, desired []manifest.ID) (*Observation, error) {
	return c.observe(ctx, o, desired, true)
}

func (c *Cluster) observe(ctx context.Context, o Owner, desired []manifest.ID, assumeAbsent bool) (*Observation, error) {
	obs := &Observation{Adoptable: map[manifest.ID]object.Origin{}}
	seen := map[manifest.ID]bool{}
	listed := map[manifest.ID]bool{}
	for _, gvk := range c.Kinds {
		items, err := c.list(ctx, o, gvk)
		if err != nil {
			return nil, err
		}

		for i := range items {
			id := c.id(manifest.Object{Tree: items[i].Object})
			listed[id] = true
			u := c.newest(o, id, &items[i])
			if u == nil {
				continue
			}

			kept := c.Ownership == nil && o.OriginOf(id, u).Kept
			if kept && !slices.Contains(desired, id) {
				obs.UnusedKept = append(obs.UnusedKept, id)
			}
			if c.reserved(id.Name) || c.adopts(o, id, u) { // adoption needs the current, complete object
				continue
			}

			if c.controls(o, id, u) || (c.mayWrite(o, id, u) && slices.Contains(desired, id)) {
				seen[id] = true
				obs.addOwned(id, u)
			} else if slices.Contains(desired, id) {
				seen[id] = true
				obs.addForeign(id, u, o)
			}
		}
	}

	// Forget the deletions that the cache has seen.
	c.state(o.UID).writes.Pending(func(id manifest.ID, w write) bool { return w.object == "" && !listed[id] })
	for _, id := range desired {
		if seen[id] {
			continue
		}
		seen[id] = true
		obs.CacheMiss = true
		if assumeAbsent && !listed[id] && c.state(o.UID).writes.Last(id).object == "" {
			continue
		}
		if err := c.getLive(ctx, o, id, obs); err != nil {
			return nil, err
		}
	}

	obs.sort()
	return obs, nil
}

// newest returns cached, or our last write if the cache has not seen it yet. It returns nil if that write was a
// deletion.
func (c *Cluster) newest(o Owner, id manifest.ID, cached *unstructured.Unstructured) *unstructured.Unstructured {
	writes := &c.state(o.UID).writes
	if w := writes.Last(id); w.AheadOf(cached) {
		return w.response()
	}
	writes.Forget(id)
	return cached
}

func (c *Cluster) reserved(name string) bool {
	return c.ReservedPrefix != "" && strings.HasPrefix(name, c.ReservedPrefix)
}

// getLive looks up an uncached object. It may be absent, foreign, too new for the cache, or missing its label.
func (c *Cluster) getLive(ctx context.Context, o Owner, id manifest.ID, obs *Observation) error {
	gvk := id.GVK()
	validName := id.Name != "" && len(content.IsPathSegmentName(id.Name)) == 0
	available := c.manages(gvk) && c.checkKind(gvk) == nil
	if !available || !validName {
		return nil
	}

	key := client.ObjectKey{Namespace: c.namespace(o, id), Name: id.Name}
	head := &metav1.PartialObjectMetadata{}
	head.SetGroupVersionKind(gvk)
	err := c.Live.Get(ctx, key, head)
	if apierrors.IsNotFound(err) || meta.IsNoMatchError(err) {
		c.state(o.UID).writes.Forget(id)
		return nil
	}
	if err != nil {
		return RequestError(err, "get %s", id)
	}
	if !c.mayWrite(o, id, head) {
		obs.addForeign(id, head, o)
		return nil
	}

	if w := c.state(o.UID).writes.Last(id); w.object != "" && w.ResourceVersion == head.ResourceVersion {
		obs.addOwned(id, w.response())
		return nil
	}

	u := &unstructured.Unstructured{}
	u.SetGroupVersionKind(gvk)
	err = c.Live.Get(ctx, key, u)
	if apierrors.IsNotFound(err) {
		return nil
	}
	if err != nil {
		return RequestError(err, "read %s", id)
	}
	if c.adopts(o, id, u) {
		obs.Adopted = append(obs.Adopted, id)
	}
	if c.mayWrite(o, id, u) {
		obs.addOwned(id, u)
	} else {
		obs.addForeign(id, u, o)
	}

	return nil
}

func (o *Observation) addOwned(id manifest.ID, u *unstructured.Unstructured) {
	obj := manifest.Object{Tree: u.Object}
	o.Owned = append(o.Owned, obj)
	if u.GetDeletionTimestamp() != nil {
		o.Terminating = append(o.Terminating, id)
	}
}

func (o *Observation) addForeign(id manifest.ID, m metav1.Object, owner Owner) {
	o.Foreign = append(o.Foreign, id)
	if origin := owner.OriginOf(id, m); origin != (object.Origin{}) {
		o.Adoptable[id] = origin
	}
	if addon := object.KeptBy(id, m); addon != "" {
		if o.KeptBy == nil {
			o.KeptBy = map[manifest.ID]string{}
		}
		o.KeptBy[id] = addon
	}
	ref := metav1.GetControllerOf(m)
	sameKind := ref != nil && ref.APIVersion == owner.APIVersion && ref.Kind == owner.Kind
	former := sameKind && ref.Name == owner.Name
	if m.GetDeletionTimestamp() != nil || former {
		o.ForeignTerminating = append(o.ForeignTerminating, id)
	}
	if sameKind && !former && len(content.IsDNS1123Subdomain(ref.Name)) == 0 { // the API server does not validate this name
		if o.ForeignOwners == nil {
			o.ForeignOwners = map[manifest.ID]string{}
		}
		o.ForeignOwners[id] = ref.Name
	}
}

func (o *Observation) sort() {
	o.Owned = o.Owned.InApplyOrder()
	for _, ids := range [][]manifest.ID{o.Adopted, o.UnusedKept, o.Foreign, o.ForeignTerminating, o.Terminating} {
		slices.SortFunc(ids, manifest.CompareIDs)
	}
}
