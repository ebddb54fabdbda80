package prune

import (
	"k8s.io/apimachinery/pkg/util/sets"

	"zaentrum.io/zae/internal/template"
)

// keepProtections orphans the protections of a Namespace that is orphaned with its pods, and those beside the data of a
// pruned root. rendered holds the namespaces in which the instance still renders objects.
func (in Inventory) keepProtections(objects []Object, rendered sets.Set[string]) {
	var protections []*Object
	namespaces := map[string]*Object{}
	for i := range objects {
		o := &objects[i]
		if o.Namespace != "" {
			namespaces[o.Namespace] = o
		}
		exempt := o.HandedOver || template.GrantsAccess(o.Live) || template.HasDeletionPolicy(o.Live.Unstructured())
		if o.Restricts != "" && !exempt {
			protections = append(protections, o)
		}
	}
	if len(protections) == 0 {
		return
	}

	kept := in.namespacesOfKeptData().Union(in.namespacesOrphanedBeneath(objects))
	for _, o := range protections {
		namespace := namespaces[o.Restricts]
		isLeft := namespace == nil && !rendered.Has(o.Restricts)
		switch {
		case namespace != nil && namespace.Orphan && !namespace.HandsOverData:
			// It waits exactly as long as the Namespace, because no later pass sees that orphan.
			o.NearFailure = namespace.NearFailure
			o.Replaced = namespace.Replaced
			o.orphan()
		case kept.HasAny(o.Restricts, template.AnyNamespace):
			o.orphan()
		case isLeft && in.IsOrphanedNamespace != nil && in.IsOrphanedNamespace(o.Restricts):
			o.orphan()
		}
	}
}

func (o *Object) orphan() {
	o.Orphan = true
	o.Impact = template.Impact{}
	o.DataUIDs = nil
	o.Weight = 0
}

// namespacesOfKeptData returns those in which a pruned root leaves data.
func (in Inventory) namespacesOfKeptData() sets.Set[string] {
	if !in.Family.KeepsData {
		return nil
	}
	namespaces := in.DataLeftIn.Clone()
	kept, _ := in.Family.Kept(in.Instance, in.Owned) // the root has noted what its descendants leave
	for _, o := range template.DataIn(kept) {
		namespaces.Insert(template.NamespaceOf(o.QualifiedID()))
	}
	return namespaces
}

// namespacesOrphanedBeneath returns the Namespaces that the teardown of obsolete children neither deletes nor hands over.
func (in Inventory) namespacesOrphanedBeneath(objects []Object) sets.Set[string] {
	namespaces := sets.New[string]()
	for _, child := range objects {
		if !child.Child || child.HandedOver {
			continue
		}
		beneath := in.Family.ObjectsBeneath(child.Live)
		others := template.UnversionedIDs(child.Impact.Data).Union(template.UnversionedIDs(in.Family.HandedOverData(beneath)))
		for _, id := range template.QualifiedIDs(beneath) {
			if template.IsNamespace(id) && !others.Has(id.Unversioned()) {
				namespaces.Insert(id.Name)
			}
		}
	}
	return namespaces
}

// OrphanedNamespaces returns the Namespaces that the plan orphans, now or after a wait, apart from handovers.
func (p Plan) OrphanedNamespaces() sets.Set[string] {
	namespaces := sets.New[string]()
	for _, d := range p.Decisions {
		if d.Namespace != "" && d.Orphan && !d.HandsOverData {
			namespaces.Insert(d.Namespace)
		}
	}
	return namespaces
}
