package template

import (
	"context"
	"errors"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/util/sets"

	"zaentrum.io/zae/internal/kube/lastwrite"
	"zaentrum.io/zae/internal/kube/manifest"
)

// release removes the instance's fields from a live object, unless it now owns that as a whole. A teardown also keeps those
// whose removal the cluster refuses.
func (p *pass) release(ctx context.Context, live manifest.Object) error {
	live, err := p.withManagedFields(ctx, live)
	if err != nil {
		return err
	}
	id := live.QualifiedID()
	written, refusal, err := p.cluster.Patch(ctx, live, p.fieldOwner().Release(live, slices.Contains(p.ids, id)))
	if err != nil {
		return err
	}
	if refusal == nil {
		p.state.patched[id] = appliedFields{Write: lastwrite.Of(written.Unstructured())}
		return nil
	}
	if p.instance.DeletionTimestamp == nil {
		return errors.New(refusal.String())
	}
	p.event(corev1.EventTypeWarning, "ReleaseRefused", "left the fields in place: "+refusal.String())
	_, _, err = p.cluster.Patch(ctx, live, p.fieldOwner().Release(live, true))
	return err
}

// listPartial returns the objects that have fields of the instance, from the API server. After an error, it still
// lists the other scopes.
func (p *pass) listPartial(ctx context.Context, scopes inventory) (objects manifest.Set, firstErr error) {
	seen := sets.New[manifest.ID]()
	for _, s := range sorted(partialScopes(scopes)) {
		items, err := p.listLive(ctx, s)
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
