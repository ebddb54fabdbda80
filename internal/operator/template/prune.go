package template

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"

	"zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/template"
)

// obsolete returns the owned objects that are no longer rendered, sorted by stage.
func (p *pass) obsolete() manifest.Set {
	objects := p.cluster.Obsolete(p.owner, p.ids, p.observed)
	slices.SortFunc(objects, func(a, b manifest.Object) int {
		x := a.QualifiedID()
		y := b.QualifiedID()
		return cmp.Or(cmp.Compare(template.Stage(x), template.Stage(y)), manifest.CompareIDs(x, y))
	})
	return objects
}

// classify decides what happens to the obsolete objects.
func (p *pass) classify(ctx context.Context) (template.Removal, error) {
	objects := p.obsolete()
	if len(objects) == 0 {
		return template.Removal{}, nil
	}
	if err := p.loadFamily(ctx); err != nil {
		return template.Removal{}, err
	}
	return p.classifyObjects(objects)
}

func (p *pass) classifyObjects(obsolete manifest.Set) (template.Removal, error) {
	removal, err := p.family.Classify(p.instance, p.observed.Owned, obsolete)
	if _, invalid := errors.AsType[*template.PolicyError](err); invalid {
		return template.Removal{}, because("InvalidDeletionPolicy", err)
	}
	if err != nil {
		return template.Removal{}, err
	}
	return removal.OrphaningPartial(p.partial.desired), nil
}

// loadFamily sets p.family from the caches, if the instance has children.
func (p *pass) loadFamily(ctx context.Context) error {
	if !slices.ContainsFunc(p.observed.Owned, func(o manifest.Object) bool { return template.IsInstance(o.ID()) }) {
		return nil
	}
	items, err := p.instances(ctx)
	if err != nil {
		return err
	}
	all := make([]*v1alpha1.TemplateInstance, len(items))
	for i := range items {
		all[i] = &items[i]
	}
	p.family = template.NewFamily(all, func(i *v1alpha1.TemplateInstance) (manifest.Set, error) { return p.dataOf(ctx, i) })
	return nil
}

// dataOf returns the cached objects of a descendant that hold data.
func (p *pass) dataOf(ctx context.Context, instance *v1alpha1.TemplateInstance) (data manifest.Set, _ error) {
	scopes, err := p.scopesOf(template.RenderedKinds(instance))
	if err != nil {
		return nil, err
	}
	for _, s := range sorted(ownedScopes(scopes)) {
		items, err := p.listOwned(ctx, s, instance, false)
		if err != nil && !meta.IsNoMatchError(err) && !p.deletedWithNamespace(ctx, s, err) {
			return nil, err
		}
		for _, u := range items {
			o := manifest.Object{Tree: u.Object}
			if o.IsData() && (ownership{}).Controls(ownerOf(instance), o.QualifiedID(), &u) {
				data = append(data, o)
			}
		}
	}
	return data, nil
}

func (p *pass) exceptKindsOf(objects manifest.Set, ids []manifest.ID) manifest.Set {
	return slices.DeleteFunc(objects, func(o manifest.Object) bool {
		sameKind := func(id manifest.ID) bool { return id.GVK().GroupKind() == o.ID().GVK().GroupKind() }
		return slices.ContainsFunc(ids, sameKind) && !p.family.IsGrant(o)
	})
}

// revoke prunes the grants that have no successor, although a failure prevents the apply. It leaves a removal that needs
// approval to a pass that can report it.
func (p *pass) revoke(ctx context.Context) error {
	if len(p.failures) == 0 {
		return nil
	}
	removal, err := p.classify(ctx)
	if err != nil {
		return err
	}
	revoked := template.Removal{Deletes: p.family.Revocations(removal.Deletes, slices.Concat(p.desired, p.partial.desired), p.observed.Owned)}
	if len(revoked.Deletes) == 0 || p.status.Brake.Engaged {
		return nil
	}
	p.status.Brake.Baseline = p.baseline(removal.Deletes)
	if p.brake().Holds(template.Impact{Objects: p.weigh(ctx, removal.Deletes)}, p.Now()) {
		return nil
	}
	return p.deleteCounted(ctx, revoked)
}

// prune removes obsolete objects, unless the brake holds them. Data waits for its grace period.
func (p *pass) prune(ctx context.Context, removal template.Removal) (*v1alpha1.HeldPrune, *v1alpha1.PendingPrune, error) {
	impact, err := p.family.Impact(removal.Deletes...)
	if err != nil {
		return nil, nil, err
	}
	approved := p.approved(removal, impact)
	held := !approved && p.brakeHolds(ctx, removal, impact)
	p.status.Brake.Engaged = held
	if held {
		p.state.grace = graceTimers{}
		if len(impact.Data)+len(p.family.HandedOver) > 0 { // no event reports what other instances render
			p.requeue(p.MaxRetryDelay)
		}
		return p.describeHeld(removal, impact), nil, nil
	}
	if err := p.orphan(ctx, removal.Orphans); err != nil {
		// Other deletions could cascade to the objects that were to be orphaned.
		removal.Deletes = p.family.Grants(removal.Deletes)
		_, _ = p.deleteDue(ctx, removal, approved) // the first error is reported, and the pass is retried
		return nil, nil, err
	}
	pending, err := p.deleteDue(ctx, removal, approved)
	if err != nil {
		return nil, nil, err
	}
	if pending == nil {
		p.status.Brake.Baseline = 0
	}
	return nil, pending, nil
}

// deleteDue deletes objects and releases fields, and describes the data that waits for its grace period.
func (p *pass) deleteDue(ctx context.Context, removal template.Removal, approved bool) (*v1alpha1.PendingPrune, error) {
	if approved { // the user has seen the data by name, and the approval also covers the deletions that led to the hold
		p.status.Brake.Recent = nil
		_, err := p.deleteAndRelease(ctx, removal)
		return nil, err
	}
	due, pending, err := p.deferData(removal.Deletes)
	if err != nil {
		return nil, err
	}
	removal.Deletes = due
	return pending, p.deleteCounted(ctx, removal)
}

// orphan releases objects that are sorted by stage. It starts with Namespaces and CRDs: after a restart, nothing would
// show that they hold data that was released before them.
func (p *pass) orphan(ctx context.Context, objects manifest.Set) error {
	objects = slices.Clone(objects)
	slices.Reverse(objects) // remove iterates backward
	_, err := p.remove(ctx, objects, orphaning{all: true, siblings: p.observed.Owned, root: p.root}, "Orphaned")
	return err
}

// deleteAndRelease returns the objects for which it succeeded.
func (p *pass) deleteAndRelease(ctx context.Context, r template.Removal) ([]manifest.ID, error) {
	deleted, deleteErr := p.delete(ctx, r.Deletes)
	released, releaseErr := p.release(ctx, r.Releases) // even if a deletion failed, because fields can grant access
	removed := slices.Concat(deleted, released)
	if deleteErr != nil {
		return removed, deleteErr
	}
	return removed, releaseErr
}

func (p *pass) delete(ctx context.Context, objects manifest.Set) ([]manifest.ID, error) {
	return p.remove(ctx, objects, orphaning{instance: p.instance, root: p.root}, "Pruned")
}

// remove starts with the last object. After a failure, it continues only with grants.
func (p *pass) remove(ctx context.Context, objects manifest.Set, policy orphaning, reason string) ([]manifest.ID, error) {
	var ids []manifest.ID
	var firstErr error
	for _, o := range slices.Backward(objects) {
		if firstErr != nil && !p.family.IsGrant(o) {
			continue
		}
		removed, err := p.cluster.DeleteOrOrphan(ctx, p.owner, o, policy.release)
		if err != nil && firstErr == nil {
			firstErr = err
		}
		if removed {
			ids = append(ids, o.QualifiedID())
		}
	}
	p.announce(reason, strings.ToLower(reason)+" ", ids)
	return ids, because("PruneFailed", firstErr)
}

// announce counts changed objects and records an event, if there are any.
func (p *pass) announce(reason, prefix string, ids []manifest.ID) {
	if len(ids) > 0 {
		p.Telemetry.Changed(strings.ToLower(reason), ids)
		p.event(corev1.EventTypeNormal, reason, prefix+summarize(ids))
	}
}
