package template

import (
	"context"
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/sets"
	toolscache "k8s.io/client-go/tools/cache"

	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/template"
)

// partialObjects are the existing objects of which an instance owns only fields.
type partialObjects struct {
	live     map[manifest.ID]manifest.Object // of the desired ones; shared with the cache
	missing  []manifest.ID
	obsolete manifest.Set // live objects that have the instance's fields, but are no longer desired
}

// observePartial reads the partial objects from the caches, which it shares with parameters, and subscribes to their changes.
func (ob *observer) observePartial(ctx context.Context, desired *render, scopes inventory) (partialObjects, error) {
	ids := template.QualifiedIDs(desired.partial)
	label := fieldOwnerOf(ob.instance).Key()
	seen := sets.New[manifest.ID]()
	keys := sets.New[toolscache.ObjectName]()
	for _, id := range ids {
		seen.Insert(id.Unversioned())
		keys.Insert(toolscache.NewObjectName(id.Namespace, id.Name))
	}

	partial := partialObjects{live: map[manifest.ID]manifest.Object{}}
	for _, s := range sorted(partialScopes(scopes)) {
		store, err := ob.subscriber.read(ctx, s, func(e *event) bool {
			return keys.Has(toolscache.NewObjectName(e.namespace, e.name)) || slices.ContainsFunc(e.labels, func(set labels.Set) bool { return set.Has(label) })
		})
		if meta.IsNoMatchError(err) {
			if slices.ContainsFunc(ids, func(id manifest.ID) bool { return id.GVK() == s.kind }) {
				return partialObjects{}, waitingError("waiting for the cluster to serve " + s.kind.Kind)
			}
			continue
		}
		if err != nil {
			return partialObjects{}, err
		}

		for _, id := range ids {
			if u := store.Get(id.Namespace, id.Name); u != nil && id.GVK() == s.kind {
				partial.live[id] = manifest.Object{Tree: u.Object}
			}
		}

		for _, u := range store.ByIndex(indexLabel, label+"=true") {
			o := manifest.Object{Tree: u.Object}
			if id := o.QualifiedID().Unversioned(); !seen.Has(id) {
				seen.Insert(id)
				if !ob.history.patched[o.QualifiedID()].AheadOf(u) { // otherwise it is already released
					partial.obsolete = append(partial.obsolete, o)
				}
			}
		}
	}

	slices.SortFunc(partial.obsolete, func(a, b manifest.Object) int { return manifest.CompareIDs(a.QualifiedID(), b.QualifiedID()) })
	partial.missing = slices.DeleteFunc(ids, func(id manifest.ID) bool { return partial.live[id].Tree != nil })
	maps.DeleteFunc(ob.history.patched, func(id manifest.ID, _ appliedFields) bool { return !seen.Has(id.Unversioned()) })
	maps.DeleteFunc(ob.history.records, func(id manifest.ID, _ fieldRecord) bool { return partial.live[id].Tree == nil })
	return partial, nil
}

// listPartial returns the objects that have fields of the instance, from the API server. After an error, it still
// lists the other scopes.
func (ob *observer) listPartial(ctx context.Context, scopes inventory) (objects manifest.Set, firstErr error) {
	seen := sets.New[manifest.ID]()
	for _, s := range sorted(partialScopes(scopes)) {
		items, err := ob.listLive(ctx, s)
		if firstErr == nil && !meta.IsNoMatchError(err) {
			firstErr = err
		}
		for _, u := range items {
			if o := (manifest.Object{Tree: u.Object}); !seen.Has(o.QualifiedID().Unversioned()) {
				seen.Insert(o.QualifiedID().Unversioned())
				objects = append(objects, o)
			}
		}
	}
	return objects, firstErr
}
