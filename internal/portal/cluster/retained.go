package cluster

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/kube/apply/object"
)

// Retained returns the stored values that would stay although a file with these values omits them. Unlike Undeclared,
// it also finds those that the file has set, but that another manager owns too, such as kubectl patch.
//
// That holds only for server-side apply by one manager. If the file has been applied in another way too, it returns nothing.
func (r *Resource) Retained(inFile map[string]any) []apitype.UndeclaredFields {
	all := r.Object.GetManagedFields()
	aboutToBeDisowned := func(e metav1.ManagedFieldsEntry) bool { return sharesSpec(e, all) }
	entries := slices.DeleteFunc(slices.Clone(all), aboutToBeDisowned)

	applier := slices.IndexFunc(entries, appliesFile)
	_, appliedClientSide := r.lastApplied()
	if applier < 0 || slices.ContainsFunc(entries[applier+1:], appliesFile) || appliedClientSide != nil {
		return nil
	}

	owners := valuesOwnership(entries, applier)
	if len(inFile) == 0 && owners.removable() {
		return nil
	}
	retained := owners.retained(object.Map(object.Map(r.Object.Object["spec"])["values"]), inFile)
	if len(retained) == 0 {
		return nil
	}
	return []apitype.UndeclaredFields{{Fields: map[string]any{"values": retained}}}
}

// retained returns the part of the map at o.path that stays although the file omits it. It leaves out the maps that lose
// their last key, which emptied reports.
func (o ownership) retained(stored, inFile map[string]any) map[string]any {
	retained := map[string]any{}
	for key, value := range stored {
		child := o.child(key)
		fromFile, isSet := inFile[key]
		replaced := isSet && object.Map(fromFile) == nil
		removed := !isSet && child.removable()
		if replaced || removed {
			continue
		}

		if below := child.retained(object.Map(value), object.Map(fromFile)); len(below) > 0 {
			retained[key] = below
		} else if isLeaf := len(object.Map(value)) == 0; isLeaf && !isSet {
			retained[key] = value
		}
	}
	return retained
}
