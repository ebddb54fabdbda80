package template

import (
	"context"
	"errors"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/template"
)

// observation is the live state of an instance's objects in some scopes.
type observation struct {
	*apply.Observation
	cache     snapshot // what Observation was made from
	partial   partialObjects
	unwatched bool // a kind was not served, so no event will report its objects
	unlisted  bool // a scope could not be listed
}

// observer reads the objects of an instance and its descendants, and subscribes to their changes.
type observer struct {
	applier    applier
	watches    *watches
	subscriber *subscriber
	namespaces *namespaceReader
	schedule   scheduler
	store      *instanceStore
	failures   *failureSet
	history    fieldHistory
	instance   *templatesv1.TemplateInstance
	outputs    []templatesv1.Output
	owners     *template.VolumeOwners

	sawChildren bool // an observed scope is that of instances
}

// observeRendered reads the objects in the recorded and the rendered scopes from the caches, and returns those scopes.
func (ob *observer) observeRendered(ctx context.Context, desired *render, recorded inventory) (observation, inventory, error) {
	scopes := recorded.Union(desired.scopes())
	ob.subscriber.prefetch(scopes.UnsortedList()...)
	observed, err := ob.observeCached(ctx, desired, scopes)
	if err != nil {
		return observation{}, nil, err
	}

	// Nothing is written to a scope that cannot be listed, and recording it would block the teardown.
	unreadable := inventoryOf(ob.failures.ids().UnsortedList())
	return observed, scopes.Difference(unreadable.Difference(recorded)), nil
}

// observeCached reads the whole and the partial objects from the caches.
func (ob *observer) observeCached(ctx context.Context, desired *render, scopes inventory) (observation, error) {
	observed, err := ob.observe(ctx, desired, scopes, ob.cached(desired))
	if err != nil {
		return observation{}, err
	}
	observed.partial, err = ob.observePartial(ctx, desired, scopes)
	return observed, err
}

// observe reads the objects that the instance owns as a whole. A kind that is not served has none.
func (ob *observer) observe(ctx context.Context, desired *render, scopes inventory, list lister) (observed observation, err error) {
	observed.cache = snapshot{}
	for _, s := range sorted(ownedScopes(scopes)) {
		items, err := list(ctx, s)
		switch {
		case meta.IsNoMatchError(err):
			observed.unwatched = true
		case err != nil && !ob.namespaces.deletedWith(ctx, s, err) && !ob.failures.isolateScope(desired, s, err):
			return observation{}, err
		}
		observed.cache[s.kind] = append(observed.cache[s.kind], items...)
		ob.sawChildren = ob.sawChildren || s.kind == instanceKind
	}

	observed.Observation, err = ob.applier.observe(ctx, observed.cache, nil)
	return observed, err
}

// observeListable is like observe, but skips the scopes that cannot be listed, and returns the first such error as listErr.
func (ob *observer) observeListable(ctx context.Context, desired *render, scopes inventory, list lister) (observed observation, listErr, err error) {
	observed, err = ob.observe(ctx, desired, scopes, func(ctx context.Context, s scope) ([]unstructured.Unstructured, error) {
		items, err := list(ctx, s)
		failed := err != nil && !meta.IsNoMatchError(err) && !ob.namespaces.deletedWith(ctx, s, err)
		if failed && listErr == nil {
			listErr = err
		}
		return items, nil
	})
	observed.unlisted = listErr != nil
	return observed, listErr, err
}

// findOccupied returns those of the unused scopes in which the API server still lists objects of the instance. A terminating
// object counts if others must wait for it.
func (ob *observer) findOccupied(ctx context.Context, desired *render, unused inventory) (inventory, error) {
	observed, err := ob.observe(ctx, desired, unused, ob.listLive)
	if err != nil {
		return nil, err
	}
	partial, err := ob.listPartial(ctx, unused)
	if err != nil {
		return nil, err
	}
	dependents := slices.DeleteFunc(slices.Clone(observed.Owned), func(o manifest.Object) bool {
		return !o.IsTerminating() || len(template.Requirements(o)) == 0
	})
	whole := template.QualifiedIDs(slices.Concat(ob.applier.obsolete(desired, observed), dependents))
	return inventoryOf(whole).Union(partialInventoryOf(partial)), nil
}

// hasChildren reports whether the instance may own instances.
func (ob *observer) hasChildren() bool {
	return ob.sawChildren || slices.ContainsFunc(ob.store.status.Kinds, func(k templatesv1.RenderedKind) bool { return k.Kind == instanceKind.Kind })
}

// objectsOf returns the cached objects of a descendant.
func (ob *observer) objectsOf(ctx context.Context, instance *templatesv1.TemplateInstance) (objects manifest.Set, _ error) {
	scopes, err := ob.scopesOf(template.RenderedKinds(instance))
	if err != nil {
		return nil, err
	}
	for _, s := range sorted(ownedScopes(scopes)) {
		items, err := ob.listOwned(ctx, s, instance, false)
		if err != nil && !meta.IsNoMatchError(err) && !ob.namespaces.deletedWith(ctx, s, err) {
			return nil, err
		}
		for _, u := range items {
			o := manifest.Object{Tree: u.Object}
			if ob.applier.ownership.Controls(template.OwnerOf(instance), o.QualifiedID(), &u) {
				objects = append(objects, o)
			}
		}
	}
	ob.owners.Mark(ctx, objects)
	return objects, nil
}

// lister returns the instance's objects in one scope.
type lister func(context.Context, scope) ([]unstructured.Unstructured, error)

// cached lists the instance's objects from the cache and subscribes to their changes. The objects are shared with the cache
// and must not be modified.
func (ob *observer) cached(desired *render) lister {
	return func(ctx context.Context, s scope) ([]unstructured.Unstructured, error) {
		readsStatus := slices.ContainsFunc(ob.outputs, func(o templatesv1.Output) bool {
			return o.Kind == s.kind.Kind && !strings.HasPrefix(o.JSONPath, ".metadata.annotations.")
		})
		if s.kind == instanceKind {
			ob.watchChildren(desired, s)
		}
		return ob.listOwned(ctx, s, ob.instance, readsStatus)
	}
}

// listOwned includes the objects of the owner's predecessors.
func (ob *observer) listOwned(ctx context.Context, s scope, owner *templatesv1.TemplateInstance, watchStatus bool) (out []unstructured.Unstructured, _ error) {
	uid := string(owner.UID)
	key := owner.Key()
	affects := func(e *event) bool { return watchStatus || !e.statusOnly }
	if _, err := ob.subscriber.subscribe(topic{s, key}, affects); err != nil {
		return nil, err
	}
	store, err := ob.subscriber.readTopic(ctx, topic{s, uid}, affects)
	if err != nil {
		return nil, err
	}
	// An object that is relabeled between the two reads is in both.
	inherited := sets.New[types.UID]()
	for _, u := range store.ByIndex(indexLabel, templatesv1.AnnotationOwner+"="+key) {
		if ownerUID(u) != uid {
			inherited.Insert(u.GetUID())
			out = append(out, *u)
		}
	}
	for _, u := range store.ByIndex(indexLabel, templatesv1.LabelOwner+"="+uid) {
		if !inherited.Has(u.GetUID()) {
			out = append(out, *u)
		}
	}
	return out, nil
}

// liveSelector selects the objects of the instance and its predecessors, whose UIDs only the cache can find.
func (ob *observer) liveSelector(ctx context.Context, s scope) (string, error) {
	if !s.owned {
		return fieldOwnerOf(ob.instance).Key(), nil
	}
	cached, err := ob.listOwned(ctx, s, ob.instance, false)
	if _, loading := errors.AsType[loadingError](err); loading {
		return "", err
	}
	if err != nil { // list the objects of all instances; the applier ignores those of others
		return templatesv1.LabelOwner, nil //nolint:nilerr // the list reports a lasting error
	}
	uids := sets.New(string(ob.instance.UID))
	for i := range cached {
		uids.Insert(ownerUID(&cached[i]))
	}
	return templatesv1.LabelOwner + " in (" + strings.Join(sets.List(uids), ",") + ")", nil
}

func (ob *observer) listLive(ctx context.Context, s scope) ([]unstructured.Unstructured, error) {
	mapping, err := ob.watches.mapping(s.kind.GroupKind(), s.kind.Version)
	if err != nil {
		return nil, err
	}
	selector, err := ob.liveSelector(ctx, s)
	if err != nil {
		return nil, err
	}
	list, err := ob.watches.client.Resource(mapping.Resource).Namespace(s.namespace).List(ctx, metav1.ListOptions{LabelSelector: selector})
	if err != nil {
		return nil, ob.watches.listError(s.kind, err)
	}
	return list.Items, nil
}

// listBesidesDeletedData is listLive for a teardown that keeps data. That must not wait for the finalizers of data that was
// deleted earlier, because the instance cannot be recreated until it is gone.
func (ob *observer) listBesidesDeletedData(ctx context.Context, s scope) ([]unstructured.Unstructured, error) {
	items, err := ob.listLive(ctx, s)
	return slices.DeleteFunc(items, func(u unstructured.Unstructured) bool {
		return u.GetDeletionTimestamp() != nil && manifest.Object{Tree: u.Object}.IsData()
	}), err
}
