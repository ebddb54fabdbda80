package template

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/util/sets"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/template"
)

// obsoleteObject is a live object that its instance no longer renders.
type obsoleteObject struct {
	manifest.Object
	family string // of its instance
}

// familyOf returns the family of a root instance after the edit.
func (p *predictor) familyOf(root string) string {
	return template.FamilyOf(root, cmp.Or(p.inFiles[root], p.live[root]))
}

// findHandovers returns the obsolete objects that pass to another instance, by unversioned ID.
func (p *predictor) findHandovers(ctx context.Context) map[manifest.ID]obsoleteObject {
	names := sets.New[string]()
	for _, o := range p.obsolete {
		names.Insert(o.QualifiedID().String())
	}
	for _, r := range p.unaffected { // an instance that already renders such an object fails with a conflict
		if slices.ContainsFunc(r.Instance.Status.Failures, func(f templatesv1.ObjectFailure) bool { return names.Has(f.Object) }) {
			t := p.source.template(ctx, r.Instance.TemplateKey())
			p.recordRendered(p.renderer.Evaluate(ctx, p.source, t, r.Instance, r.Ancestors))
		}
	}
	handovers := map[manifest.ID]obsoleteObject{}
	for _, o := range p.obsolete {
		id := o.QualifiedID().Unversioned()
		families := p.rendered[id]
		if slices.Contains(families, o.family) || (len(families) > 0 && o.IsData()) {
			handovers[id] = o
		}
	}
	return handovers
}

func (p *predictor) recordRendered(r template.Result) {
	family := p.familyOf(r.Path()[0])
	for id := range r.OwnedIDs() {
		p.rendered[id] = append(p.rendered[id], family)
	}
}

func (p *predictor) recordObsolete(objects manifest.Set, root string) {
	for _, o := range objects {
		p.obsolete = append(p.obsolete, obsoleteObject{o, p.familyOf(root)})
	}
}

// existingObjects is what the cluster has of an instance's objects, by unversioned ID.
type existingObjects struct {
	writable   map[manifest.ID]manifest.Object // owned, adopted or handed over
	unreadable sets.Set[manifest.ID]
}

// findExisting looks up the rendered objects that an instance does not own yet, and records the conflicts in d.
func (p *predictor) findExisting(ctx context.Context, d *instanceDiff, owned map[manifest.ID]manifest.Object, after template.Result) existingObjects {
	existing := existingObjects{writable: maps.Clone(owned), unreadable: sets.New[manifest.ID]()}
	whole, _ := template.SplitPartial(after.Objects)
	for _, o := range whole {
		id := o.QualifiedID().Unversioned()
		if _, isOwned := owned[id]; isOwned {
			continue
		}
		if other := p.newOwners[id]; other != "" {
			d.addConflict(after.Instance, id, other)
			continue
		}
		live, err := p.source.lookUp(ctx, o.QualifiedID())
		if err != nil {
			existing.unreadable.Insert(id)
		}
		if live != nil {
			if _, handedOver := p.handovers[id]; !handedOver && !d.ownership.Adopts(d.owner, live) {
				d.addConflict(after.Instance, o.QualifiedID(), template.ManagerOf(id, live))
				continue
			}
			existing.writable[id] = manifest.Object{Tree: live.Object}
		}
		p.newOwners[id] = d.Instance
	}
	return existing
}

func (d *instanceDiff) addConflict(instance *templatesv1.TemplateInstance, id manifest.ID, owner string) {
	failure := templatesv1.ObjectFailure{
		Object:  id.String(),
		Reason:  templatesv1.ReasonOwnershipConflict,
		Message: id.String() + ": " + describeConflict(owner),
		Owner:   owner,
	}
	if owner == "" && template.ReadsKeyOf(instance, id) {
		failure.Message = id.String() + ": " + template.SourceConflict
	} else if owner == "" {
		failure.Adoptable = true
		d.unowned = append(d.unowned, id)
	}
	d.Failures = append(d.Failures, failure)
}

func describeConflict(owner string) string {
	if owner != "" {
		return "belongs to instance " + owner
	}
	return "already exists and is not managed by this instance"
}
