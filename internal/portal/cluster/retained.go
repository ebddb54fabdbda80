package cluster

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/internal/apitype"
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
	retained := owners.predictApply(r.storedValues(), inFile).retained
	if len(retained) == 0 {
		return nil
	}
	return []apitype.UndeclaredFields{{Fields: map[string]any{"values": retained}}}
}
