package apply

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
)

// Cached returns the owner's objects from the cache, in apply order, without copying: callers must not modify them. ok
// is false until the cache has seen all our writes.
func (c *Cluster) Cached(ctx context.Context, o Owner) (owned manifest.Set, ok bool, err error) {
	if len(c.state(o.UID).writes.Pending(nil)) > 0 {
		return nil, false, nil
	}
	for _, gvk := range c.Kinds {
		items, err := c.list(ctx, o, gvk, client.UnsafeDisableDeepCopy)
		if err != nil {
			return nil, false, err
		}
		for i := range items {
			obj := manifest.Object{Tree: items[i].Object}
			if !c.reserved(items[i].GetName()) && c.controls(o, c.id(obj), &items[i]) {
				owned = append(owned, obj)
			}
		}
	}
	return owned.InApplyOrder(), true, nil
}

// list returns the cached objects of one kind that have the owner's label.
func (c *Cluster) list(ctx context.Context, o Owner, gvk schema.GroupVersionKind, opts ...client.ListOption) ([]unstructured.Unstructured, error) {
	opts = append(opts, client.InNamespace(c.namespace(o, manifest.ID{})))
	if c.OwnerIndex != "" {
		opts = append(opts, client.MatchingFields{c.OwnerIndex: c.labelValue(o)})
	} else {
		opts = append(opts, client.MatchingLabels{c.OwnerLabel: c.labelValue(o)})
	}
	items, _, err := listKind(ctx, c.Cache, gvk, opts...)
	if err != nil {
		return nil, err
	}
	for i := range items {
		items[i].Object = Unpack(items[i].Object)
	}
	return items, nil
}

// listKind returns one page of objects and the continue token. A kind that is not served has no objects.
func listKind(ctx context.Context, r Lister, gvk schema.GroupVersionKind, opts ...client.ListOption) ([]unstructured.Unstructured, string, error) {
	list := &unstructured.UnstructuredList{}
	list.SetGroupVersionKind(gvk.GroupVersion().WithKind(gvk.Kind + "List"))
	if err := r.List(ctx, list, opts...); err != nil && !meta.IsNoMatchError(err) {
		return nil, "", RequestError(err, "list %s objects", gvk.Kind)
	}
	for i := range list.Items {
		if u := &list.Items[i]; u.GetKind() == "" {
			u.Object = maps.Clone(u.Object) // may be shared with the cache
			u.SetGroupVersionKind(gvk)
		}
	}
	return list.Items, list.GetContinue(), nil
}

// Fingerprint holds hashes of an owner's objects, to detect cheaply whether they need to be applied again.
type Fingerprint map[manifest.ID]objectHash

type objectHash struct {
	version string // uid/resourceVersion
	sum     [sha256.Size]byte
}

// Fingerprint hashes the objects.
func (c *Cluster) Fingerprint(owned manifest.Set) Fingerprint {
	p := make(Fingerprint, len(owned))
	for _, o := range owned {
		u := o.Unstructured()
		p[c.id(o)] = objectHash{versionOf(u), c.hash(u)}
	}
	return p
}

// Matches reports whether the owned objects are unchanged since the fingerprint was taken. Status and other
// managers' fields are ignored unless exact is set.
func (p Fingerprint) Matches(c *Cluster, owned manifest.Set, exact bool) bool {
	if len(owned) != len(p) {
		return false
	}
	for _, o := range owned {
		id := c.id(o)
		u := o.Unstructured()
		was, known := p[id]
		if !known {
			return false
		}
		version := versionOf(u)
		if was.version == version {
			continue
		}
		if exact || c.hash(u) != was.sum {
			return false
		}
		p[id] = objectHash{version, was.sum} // avoids hashing this version again
	}
	return true
}

func versionOf(u *unstructured.Unstructured) string {
	return string(u.GetUID()) + "/" + u.GetResourceVersion()
}

// hash covers everything that upToDate and prunable read from a live object.
func (c *Cluster) hash(u *unstructured.Unstructured) [sha256.Size]byte {
	labels := u.GetLabels()
	state := struct {
		UID, OwnerLabel, Digest string
		PruneLabels             []string
		Terminating             bool
		Owners                  []metav1.OwnerReference
		ManagedFields           [][]string
		Data                    any
	}{
		UID:         string(u.GetUID()),
		OwnerLabel:  labels[c.OwnerLabel],
		Digest:      u.GetAnnotations()[v1alpha1.AnnotationApplied],
		Terminating: u.GetDeletionTimestamp() != nil,
		Owners:      u.GetOwnerReferences(),
	}

	for _, key := range slices.Sorted(maps.Keys(c.PruneLabels)) {
		state.PruneLabels = append(state.PruneLabels, labels[key])
	}

	for _, e := range managedEntries(u) {
		if e.manager == c.FieldManager {
			state.ManagedFields = append(state.ManagedFields, []string{e.operation, e.apiVersion, e.subresource, e.fields})
		}
	}

	if object.IsSecret(u.Object) {
		state.Data = digests(u.Object)
	}

	text, err := json.Marshal(state)
	if err != nil {
		return sha256.Sum256([]byte(versionOf(u)))
	}
	return sha256.Sum256(text)
}
