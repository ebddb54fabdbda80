package template

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/util/sets"

	"zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/template"
)

// An obsolete object that a relative renders is not deleted, and the brake does not count it. It keeps its owner until the
// successor's apply takes it over, so it is still pruned if the successor drops it first. Plans list it as orphaned.
//
//   - Data is orphaned at once instead, together with the Namespace or CRD that holds it, and the family may adopt it. That
//     also protects data which an instance outside the family renders.
//   - A grant is deleted if it is not taken over within maxGrantWait.
//   - While a relative cannot render, data and the objects in a namespace that the instance has left may have moved to it.

// maxGrantWait spares the subjects that both owners of a binding admit a gap in their access.
const maxGrantWait = 2 * time.Second

// handOverData orphans the obsolete data that another instance renders. It precedes the dry run, because two instances
// that swap data each fail until the other has let go.
func (p *pass) handOverData(ctx context.Context) error {
	if !slices.ContainsFunc(p.observed.Owned, manifest.Object.IsData) {
		return nil
	}
	obsolete := p.obsolete()
	data := template.UnversionedIDs(template.DataIn(obsolete))
	if len(data) == 0 {
		return nil
	}
	others, err := p.consultOthers(ctx, data, data, nil)
	if err != nil {
		return err
	}
	p.others = others
	handed := template.HandedOver(obsolete, sets.KeySet(others.successors))
	if err := p.orphan(ctx, handed); err != nil {
		return err
	}
	orphaned := sets.New(qualifiedIDs(handed)...)
	p.observed.Owned = slices.DeleteFunc(p.observed.Owned, func(o manifest.Object) bool { return orphaned.Has(o.QualifiedID()) })
	return nil
}

// findSuccessors sets p.others and p.family.HandedOver for the obsolete objects and everything beneath them.
func (p *pass) findSuccessors(ctx context.Context, obsolete manifest.Set) error {
	ids := template.UnversionedIDs(obsolete).Union(p.family.IDsBeneath(obsolete))
	data := template.DataIn(slices.Concat(obsolete, p.family.ObjectsBeneath(obsolete...)))
	planning := p.instance.Spec.Suspend && len(p.desired) > 0
	outdated := obsolete
	if planning {
		outdated = p.observed.Owned // the children are rendered below
	}
	others, err := p.consultOthers(ctx, ids, template.UnversionedIDs(data), p.family.Descendants(outdated))
	if err != nil {
		return err
	}
	p.others = others
	p.family.HandedOver = sets.KeySet(others.successors)
	if planning {
		nested, _ := template.FindResources(p.desired) // the dry run reports an invalid child
		planned := p.renderDescendants(ctx, nested, p.lineage(ctx, p.instance))
		maps.Copy(p.family.HandedOver, planned.Intersection(ids))
	}
	return nil
}

// awaitsTakeover reports whether an obsolete object stays with the instance until its successor applies it.
func (p *pass) awaitsTakeover(o manifest.Object) bool {
	return p.family.IsHandedOver(o) && !o.IsData()
}

// mayMove reports whether deleting an obsolete object now could delete something that a relative needs.
func (p *pass) mayMove(o manifest.Object) bool {
	moving := p.others.unsettled || p.family.IsHandedOver(o) || slices.ContainsFunc(p.family.ObjectsBeneath(o), p.family.IsHandedOver)
	if !p.isGrant(o) {
		return moving || p.blockerOf(o) != ""
	}
	wait := time.Until(p.state.grants.since[o.Unstructured().GetUID()].Add(maxGrantWait))
	if !moving || wait <= 0 {
		return false
	}
	p.requeue(wait)
	return true
}

// blockerOf returns the key of a relative to which an obsolete object may have moved, but which cannot show that.
func (p *pass) blockerOf(o manifest.Object) string {
	if !p.family.MayHaveMoved(p.instance, template.Namespaces(p.ids), o) {
		return ""
	}
	if template.IsInstance(o.ID()) && p.result.unwritten != "" {
		return p.result.unwritten
	}
	return p.others.unrendered
}

// withoutMoving returns the objects that may be deleted now, and adds the others to p.staying.
func (p *pass) withoutMoving(objects manifest.Set) (due manifest.Set) {
	for _, o := range objects {
		if p.mayMove(o) {
			p.staying = append(p.staying, o)
		} else {
			due = append(due, o)
		}
	}
	return due
}

// revokeHandedOver deletes the grants that their successor has not taken over in time.
func (p *pass) revokeHandedOver(ctx context.Context, removal template.Removal) error {
	handed := slices.DeleteFunc(slices.Clone(removal.Orphans), func(o manifest.Object) bool { return !p.awaitsTakeover(o) })
	_, err := p.delete(ctx, p.withoutMoving(handed))
	return err
}

// awaitsRelatives reports whether obsolete objects remain only for a moment, so that the instance is not Ready yet.
func (p *pass) awaitsRelatives() bool {
	return slices.ContainsFunc(p.staying, func(o manifest.Object) bool { return p.others.unsettled || p.isGrant(o) })
}

// describeStaying returns a suffix for the status message, or "".
func (p *pass) describeStaying() string {
	if len(p.staying) == 0 {
		return ""
	}
	text := "; keeping " + summarize(qualifiedIDs(p.staying))
	successors := sets.New[string]()
	blocker := ""
	for _, o := range slices.Concat(p.staying, p.family.ObjectsBeneath(p.staying...)) {
		if key := p.others.successors[o.QualifiedID().Unversioned()]; key != "" {
			successors.Insert(key)
		} else if blocker == "" {
			blocker = p.blockerOf(o)
		}
	}
	switch {
	case blocker != "":
		return text + untilRendered(blocker)
	case len(successors) > 0:
		return fmt.Sprintf("%s for a handover from %s to %s", text, p.instance.Key(), fault.JoinFirst(sets.List(successors)))
	default:
		return text + " until the other instances are reconciled"
	}
}

// renderDescendants returns the unversioned IDs that instances and their descendants would own once they are applied. It
// skips those that fail.
func (p *pass) renderDescendants(ctx context.Context, nested template.Resources, ancestors []string) sets.Set[manifest.ID] {
	ids := sets.New[manifest.ID]()
	for _, child := range nested.Instances {
		key := child.TemplateKey()
		t := nested.Templates[key]
		if t == nil {
			t = new(v1alpha1.Template)
			if err := p.client.Get(ctx, key, t); err != nil {
				continue
			}
		}
		if !slices.Contains(p.TemplateNamespaces, key.Namespace) || t.Spec.Sync == v1alpha1.SyncOnce {
			continue
		}
		result := p.Renderer.Evaluate(ctx, p.source(), t, child, ancestors)
		maps.Copy(ids, result.OwnedIDs())
		if len(result.Nested.Instances) > 0 {
			templates := maps.Clone(nested.Templates)
			maps.Copy(templates, result.Nested.Templates)
			maps.Copy(ids, p.renderDescendants(ctx, template.Resources{Templates: templates, Instances: result.Nested.Instances}, result.Path()))
		}
	}
	return ids
}
