package template

import (
	"slices"

	"k8s.io/apimachinery/pkg/util/sets"

	templates "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/manifest"
)

// HandedOver returns the obsolete data that another instance renders, and the obsolete Namespaces and CRDs that hold it.
// The IDs are unversioned.
func HandedOver(obsolete manifest.Set, renderedElsewhere sets.Set[manifest.ID]) manifest.Set {
	kept := holders{}
	for id := range renderedElsewhere {
		kept.add(id)
	}
	return slices.DeleteFunc(slices.Clone(obsolete), func(o manifest.Object) bool {
		return !renderedElsewhere.Has(o.QualifiedID().Unversioned()) && !kept.contains(o)
	})
}

// ObjectsBeneath returns the live objects of the instances in a set, and of their descendants. It omits those that are
// being deleted or cannot be listed; Impact returns that error.
func (f Family) ObjectsBeneath(objects ...manifest.Object) (beneath manifest.Set) {
	for uid := range f.Descendants(objects) {
		owned, _ := f.list(f.byUID[uid])
		beneath = append(beneath, owned...)
	}
	return slices.DeleteFunc(beneath, isTerminating)
}

// IDsBeneath returns the unversioned IDs that the instances in a set, and their descendants, own or rendered last.
func (f Family) IDsBeneath(objects manifest.Set) sets.Set[manifest.ID] {
	ids := sets.New[manifest.ID]()
	for uid := range f.Descendants(objects) {
		ids.Insert(f.idsOf(f.byUID[uid]).UnsortedList()...)
	}
	return ids
}

func (f Family) idsOf(instance *templates.TemplateInstance) sets.Set[manifest.ID] {
	owned, _ := f.list(instance) // Impact returns the error
	ids := UnversionedIDs(owned)
	if f.Rendered != nil {
		for _, id := range f.Rendered(instance) {
			ids.Insert(id.Unversioned())
		}
	}
	return ids
}

// IsHandedOver reports whether another instance renders an obsolete object.
func (f Family) IsHandedOver(o manifest.Object) bool {
	return f.HandedOver.Has(o.QualifiedID().Unversioned())
}

// countNotHandedOver returns the number of objects that the teardown of one instance removes.
func (f Family) countNotHandedOver(instance *templates.TemplateInstance) int {
	if len(f.HandedOver) == 0 {
		return instance.Status.Objects
	}
	ids := f.idsOf(instance)
	if rest := ids.Difference(f.HandedOver); len(rest) < len(ids) {
		return len(rest)
	}
	return instance.Status.Objects
}
