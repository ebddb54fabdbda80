package template

import (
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
		id := o.QualifiedID()
		if isolation.KeepsFields(id) {
			continue
		}
		if !slices.Contains(p.ids, id) && p.fieldOwner().Removes(o) {
			losing = append(losing, o)
		} else {
			keeping = append(keeping, o)
		}
	}
	return losing, keeping
}

// release removes the instance's fields from live objects, and returns those that it released. One failure does not stop
// the others.
func (p *pass) release(ctx context.Context, objects manifest.Set) (released []manifest.ID, firstErr error) {
	for _, live := range objects {
		if err := p.releaseObject(ctx, live); err != nil {
			if firstErr == nil {
				firstErr = fmt.Errorf("cannot release fields: %w; to leave them in place, remove the label %s from the object", err, p.fieldOwner().Key())
			}
			if ctx.Err() != nil {
				break
			}
			continue
		}
		released = append(released, live.QualifiedID())
	}
	p.announce("Released", "released the fields of ", released)
	return released, because("PruneFailed", firstErr)
}

// releaseAll removes the instance's fields from every object that it can list.
func (p *pass) releaseAll(ctx context.Context, scopes inventory) error {
	partial, err := p.listPartial(ctx, scopes)
	if err != nil {
		_, _ = p.release(ctx, partial) // the first error is reported, and the pass is retried
		return err
	}
	_, err = p.release(ctx, partial)
	return err
}

// releaseObject keeps the fields of an object that the instance now owns as a whole. A teardown also keeps those whose
// removal the cluster refuses.
func (p *pass) releaseObject(ctx context.Context, live manifest.Object) error {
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
