package template

import (
	"slices"

	"k8s.io/apimachinery/pkg/util/sets"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/manifest"
)

// HandedOverData returns the obsolete data that another instance renders, and the obsolete Namespaces and CRDs that hold
// such data or such a key.
func (f Family) HandedOverData(obsolete manifest.Set) manifest.Set {
	kept := holders{}
	for _, o := range slices.Concat(DataIn(obsolete), f.KeysIn(obsolete)) {
		if f.IsHandedOver(o) {
			kept.add(o.QualifiedID())
		}
	}
	return slices.DeleteFunc(DataIn(obsolete), func(o manifest.Object) bool { return !f.IsHandedOver(o) && !kept.contains(o) })
}

// KeysIn returns the Secrets with keys among live objects and beneath them.
func (f Family) KeysIn(objects manifest.Set) manifest.Set {
	all := slices.Concat(objects, f.ObjectsBeneath(objects...))
	return slices.DeleteFunc(all, func(o manifest.Object) bool { return !HoldsKeys(o) })
}

// ObjectsBeneath returns the live objects of the instances in a set, and of their descendants. It omits those that are
// being deleted or cannot be listed; Impact returns that error.
func (f Family) ObjectsBeneath(objects ...manifest.Object) (beneath manifest.Set) {
	for uid := range f.Descendants(objects) {
		owned, _ := f.list(f.byUID[uid])
		beneath = append(beneath, owned...)
	}
	return slices.DeleteFunc(beneath, manifest.Object.IsTerminating)
}

// IDsBeneath returns the unversioned IDs that the instances in a set, and their descendants, own or rendered last.
func (f Family) IDsBeneath(objects manifest.Set) sets.Set[manifest.ID] {
	ids := sets.New[manifest.ID]()
	for uid := range f.Descendants(objects) {
		ids.Insert(f.idsOf(f.byUID[uid]).UnsortedList()...)
	}
	return ids
}

func (f Family) idsOf(instance *templatesv1.TemplateInstance) sets.Set[manifest.ID] {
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
func (f Family) countNotHandedOver(instance *templatesv1.TemplateInstance) int {
	if len(f.HandedOver) == 0 {
		return instance.Status.Objects
	}
	ids := f.idsOf(instance)
	if rest := ids.Difference(f.HandedOver); len(rest) < len(ids) {
		return len(rest)
	}
	return instance.Status.Objects
}

// Namespaces returns the namespaces of objects.
func Namespaces(ids []manifest.ID) sets.Set[string] {
	namespaces := sets.New[string]()
	for _, id := range ids {
		namespaces.Insert(id.Namespace)
	}
	return namespaces
}

// MayHaveMoved reports whether an instance's obsolete object may be needed by a relative that cannot render. That holds for
// data, and for an object in a namespace in which the instance no longer renders anything, unless it is a role or belongs
// to a grant. A child leaves all its namespaces.
func (f Family) MayHaveMoved(instance *templatesv1.TemplateInstance, rendered sets.Set[string], o manifest.Object) bool {
	if !IsInstance(o.ID()) {
		return mayHaveMoved(instance, rendered, o)
	}
	for uid := range f.Descendants(manifest.Set{o}) {
		child := f.byUID[uid]
		owned, err := f.list(child)
		moved := func(o manifest.Object) bool { return !IsInstance(o.ID()) && mayHaveMoved(child, nil, o) }
		if err != nil || slices.ContainsFunc(owned, moved) {
			return true
		}
	}
	return false
}

func mayHaveMoved(instance *templatesv1.TemplateInstance, rendered sets.Set[string], o manifest.Object) bool {
	if o.IsTerminating() {
		return false
	}
	if o.IsData() {
		return true
	}
	id := o.QualifiedID()
	isAccess := IsRBAC(id) || GrantsAccess(o) || IsGrantInstance(instance)
	return !isAccess && id.Namespace != "" && !rendered.Has(id.Namespace)
}
