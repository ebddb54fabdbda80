package prune

import (
	"reflect"

	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/template"
)

// Withdrawn access ends without an approval, as far as a revert can restore it.

// observeAccess sets Revocable or Remainder, if either applies.
func (in Inventory) observeAccess(o *Object) {
	if o.Child {
		return
	}

	if template.IsTenantProject(in.Instance, o.Live) {
		o.Access = true
		if !o.HandedOver && !in.Family.RootDeleted { // removing an extension withdraws no tenant's access
			in.setRemainder(o, template.WithoutMembers(o.Live))
		}
		return
	}
	if !template.GrantsAccess(o.Live) || !o.Grant || o.Orphan {
		return
	}

	if own := in.ownSubjects(o.Live); len(own) > 0 {
		remainder := o.Live.Clone()
		remainder.Tree["subjects"] = own
		in.setRemainder(o, remainder)
		return
	}
	o.Revocable = in.isRestorable(o.Live)
}

// areFieldsRevocable is Revocable for a grant of which the instance owns only fields.
func (in Inventory) areFieldsRevocable(o *Object) bool {
	if o.Orphan || !template.GrantsAccess(o.Live) || !in.isRestorable(o.Live) {
		return false
	}
	released := template.FieldOwner(in.Instance.Key()).Release(o.Live, false)
	return len(in.ownSubjects(released)) == len(in.ownSubjects(o.Live))
}

// ownSubjects returns the subjects of a binding that may be the controller. Without them, it might be unable to delete the
// held objects, or to restore the binding.
func (in Inventory) ownSubjects(o manifest.Object) []any {
	return template.SubjectsIn(o, in.Instance.Namespace, in.ControllerNamespace)
}

func (in Inventory) isRestorable(o manifest.Object) bool {
	return !in.appliesOnce() && !in.Ignored.HaveContent(o.Tree)
}

func (in Inventory) appliesOnce() bool { return template.CheckpointOf(in.Instance).AppliedOnce != nil }

// setRemainder does nothing if a revert would not undo the update.
func (in Inventory) setRemainder(o *Object, remainder manifest.Object) {
	preserved := remainder.Clone()
	in.Ignored.Preserve(preserved.Tree, o.Live.Tree)
	if !in.appliesOnce() && reflect.DeepEqual(preserved.Tree, remainder.Tree) {
		o.Remainder = &remainder
	}
}
