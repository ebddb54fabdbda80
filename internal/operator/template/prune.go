package template

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"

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
	obsolete := p.obsolete()
	p.others = otherInstances{}
	p.state.grants.update(uidsOf(obsolete), time.Now())
	if len(obsolete) == 0 {
		return template.Removal{}, nil
	}
	if err := p.loadFamily(ctx); err != nil {
		return template.Removal{}, err
	}
	if err := p.findSuccessors(ctx, obsolete); err != nil {
		return template.Removal{}, err
	}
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
	if !p.hasChildren() {
		return nil
	}
	items, err := p.instances(ctx)
	if err != nil {
		return err
	}
	all := make([]*v1alpha1.TemplateInstance, len(items))
	objects := make(map[types.UID]func() (manifest.Set, error), len(items))
	for i := range items {
		all[i] = &items[i]
		objects[items[i].UID] = sync.OnceValues(func() (manifest.Set, error) { return p.objectsOf(ctx, &items[i]) })
	}
	p.family = template.NewFamily(all, func(i *v1alpha1.TemplateInstance) (manifest.Set, error) { return objects[i.UID]() })
	p.family.Rendered = func(i *v1alpha1.TemplateInstance) []manifest.ID { return p.results.get(i).ids }
	return nil
}

// hasChildren reports whether the instance may own instances.
func (p *pass) hasChildren() bool {
	recorded := slices.ContainsFunc(p.status.Kinds, func(k v1alpha1.RenderedKind) bool { return k.Kind == instanceKind.Kind })
	return recorded || slices.Contains(p.cluster.Kinds, instanceKind)
}

// objectsOf returns the cached objects of a descendant.
func (p *pass) objectsOf(ctx context.Context, instance *v1alpha1.TemplateInstance) (objects manifest.Set, _ error) {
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
			if p.takeover.Controls(template.OwnerOf(instance), o.QualifiedID(), &u) {
				objects = append(objects, o)
			}
		}
	}
	return objects, nil
}

// without returns the live objects that are not among the others.
func without(objects, others manifest.Set) manifest.Set {
	uids := sets.New(uidsOf(others)...)
	return slices.DeleteFunc(slices.Clone(objects), func(o manifest.Object) bool { return uids.Has(o.Unstructured().GetUID()) })
}

func uidsOf(objects manifest.Set) []types.UID {
	uids := make([]types.UID, len(objects))
	for i, o := range objects {
		uids[i] = o.Unstructured().GetUID()
	}
	return uids
}

func (p *pass) exceptKindsOf(objects manifest.Set, ids []manifest.ID) manifest.Set {
	return slices.DeleteFunc(objects, func(o manifest.Object) bool {
		sameKind := func(id manifest.ID) bool { return id.GVK().GroupKind() == o.ID().GVK().GroupKind() }
		return slices.ContainsFunc(ids, sameKind) && !p.isGrant(o)
	})
}

// prune removes obsolete objects, unless the brake holds them. Data waits for its grace period.
func (p *pass) prune(ctx context.Context, removal template.Removal) (*v1alpha1.HeldPrune, *v1alpha1.PendingPrune, error) {
	removal, err := p.deleteApprovedData(ctx, removal)
	if err != nil {
		return nil, nil, err
	}
	impact, err := p.family.Impact(removal.Deletes...)
	if err != nil {
		return nil, nil, err
	}
	approved := p.approved(removal, impact)
	held := !approved && p.brakeHolds(ctx, removal, impact)
	engages := held && !p.status.Brake.Engaged
	if p.others.unsettled && (approved || engages) { // the removal may yet prove to be a handover
		p.staying = append(p.staying, removal.Deletes...)
		return nil, nil, nil
	}
	p.status.Brake.Engaged = held
	if held {
		p.state.grace = graceTimers{}
		p.noteRemainingAccess(removal.Counted()...)
		return p.describeHeld(removal, impact), nil, nil
	}
	if err := p.orphan(ctx, removal.Orphans); err != nil {
		// Other deletions could cascade to the objects that were to be orphaned.
		removal.Deletes = p.grants(removal.Deletes)
		_, _ = p.deleteDue(ctx, removal, approved) // the first error is reported, and the pass is retried
		return nil, nil, err
	}
	pending, err := p.deleteDue(ctx, removal, approved)
	if err != nil {
		return nil, nil, err
	}
	if pending == nil && len(p.staying) == 0 {
		p.status.Brake.Baseline = 0
	}
	return nil, pending, nil
}

// deleteDue deletes objects and releases fields, and describes the data that waits for its grace period.
func (p *pass) deleteDue(ctx context.Context, removal template.Removal, approved bool) (*v1alpha1.PendingPrune, error) {
	if approved { // the user has seen the data by name, and the approval also covers the deletions that led to the hold
		p.status.Brake.Recent = nil
		p.result.obsolete = obsoleteData{}
		_, err := p.deleteAndRelease(ctx, removal)
		return nil, err
	}
	obsolete := removal.Deletes
	due, pending, err := p.deferData(ctx, obsolete)
	if err != nil {
		return nil, err
	}
	removal.Deletes = p.withoutMoving(due)
	if err := p.deleteCounted(ctx, removal); err != nil {
		return nil, err
	}
	return pending, p.retireChildren(ctx, without(obsolete, removal.Deletes))
}

// orphan releases objects that are sorted by stage. It starts with Namespaces and CRDs: after a restart, nothing would
// show that they hold data that was released before them.
func (p *pass) orphan(ctx context.Context, objects manifest.Set) error {
	objects = slices.Clone(objects)
	slices.Reverse(objects) // remove iterates backward
	heir := func(id manifest.ID) string {
		if successor := p.cachedInstance(ctx, p.others.successors[id.Unversioned()]); successor != nil {
			return p.lineage(ctx, successor)[0]
		}
		return p.root()
	}
	_, err := p.remove(ctx, objects, orphaning{all: true, siblings: p.observed.Owned, root: heir}, "Orphaned")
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
	return p.remove(ctx, objects, orphaning{instance: p.instance, root: func(manifest.ID) string { return p.root() }}, "Pruned")
}

// remove starts with the last object. After a failure, it continues only with grants.
func (p *pass) remove(ctx context.Context, objects manifest.Set, policy orphaning, reason string) ([]manifest.ID, error) {
	var ids []manifest.ID
	var firstErr, unsaved error
	for _, o := range slices.Backward(objects) {
		if firstErr != nil && !p.isGrant(o) {
			continue
		}
		if !policy.all {
			var err error
			if o, err = p.keys.saveBeforeDeletion(ctx, o); err != nil {
				unsaved = err
				p.noteRemainingAccess(o)
				continue
			}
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
	if firstErr == nil {
		firstErr = unsaved
	}
	return ids, because("PruneFailed", firstErr)
}

// announce counts changed objects and records an event, if there are any.
func (p *pass) announce(reason, prefix string, ids []manifest.ID) {
	if len(ids) > 0 {
		p.Telemetry.Changed(strings.ToLower(reason), ids)
		p.event(corev1.EventTypeNormal, reason, prefix+summarize(ids))
	}
}
