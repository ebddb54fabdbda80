package template

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/util/sets"

	"zaentrum.io/zae/internal/kube/lastwrite"
	"zaentrum.io/zae/internal/kube/manifest"
)

// releasable returns the obsolete partial objects that no failure could explain, split by whether they lose fields.
func (p *pass) releasable() (losing, keeping manifest.Set) {
	isolation := p.isolation()
	for _, o := range p.partial.obsolete {
		switch id := o.QualifiedID(); {
		case isolation.KeepsFields(id):
		case !slices.Contains(p.ids, id) && p.fieldOwner().Removes(o):
			losing = append(losing, o)
		default:
			keeping = append(keeping, o)
		}
	}
	return losing, keeping
}

// release removes the instance's fields from live objects, and returns those that it released. One failure does not stop
// the others.
func (p *pass) release(ctx context.Context, objects manifest.Set) (released []manifest.ID, err error) {
	for _, live := range objects {
		if failure := p.releaseObject(ctx, live); failure == nil {
			released = append(released, live.QualifiedID())
		} else if err = cmp.Or(err, failure); ctx.Err() != nil {
			break
		}
	}
	p.announce("Released", "released the fields of ", released)
	if err != nil {
		err = fmt.Errorf("cannot release fields: %w; to leave them in place, remove the label %s from the object", err, p.fieldOwner().Key())
	}
	return released, because("PruneFailed", err)
}

// releaseObject keeps the fields of an object that the instance now owns as a whole. A teardown also keeps those whose
// removal the cluster refuses.
func (p *pass) releaseObject(ctx context.Context, live manifest.Object) error {
	live, err := p.withManagedFields(ctx, live)
	if err != nil {
		return err
	}
	id := live.QualifiedID()
	switch written, refusal, err := p.cluster.Patch(ctx, live, p.fieldOwner().Release(live, slices.Contains(p.ids, id))); {
	case err != nil:
		return err
	case refusal == nil:
		p.state.patched[id] = appliedFields{Write: lastwrite.Of(written.Unstructured())}
		return nil
	case p.instance.DeletionTimestamp == nil:
		return errors.New(refusal.String())
	default:
		p.event(corev1.EventTypeWarning, "ReleaseRefused", "left the fields in place: "+refusal.String())
	}
	_, _, err = p.cluster.Patch(ctx, live, p.fieldOwner().Release(live, true))
	return err
}

// listPartial returns the objects that have fields of the instance, from the API server.
func (p *pass) listPartial(ctx context.Context, scopes inventory) (objects manifest.Set, err error) {
	seen := sets.New[manifest.ID]()
	for _, s := range sorted(partialScopes(scopes)) {
		items, failure := p.listLive(ctx, s)
		if !meta.IsNoMatchError(failure) {
			err = cmp.Or(err, failure)
		}
		for _, u := range items {
			if o := (manifest.Object{Tree: u.Object}); !seen.Has(o.QualifiedID().Unversioned()) {
				seen.Insert(o.QualifiedID().Unversioned())
				objects = append(objects, o)
			}
		}
	}
	return objects, err
}
