package cluster

import (
	"slices"

	"zaentrum.io/zae/internal/apitype"
)

// Emptied returns the maps in the values that would stay but lose their last key, if a file with these values were
// applied server-side. Kubernetes stores null for such a map: https://github.com/kubernetes/kubernetes/issues/135841.
//
// If several managers have applied the addon's file, any of them may be next, so the result covers them all.
func (r *Resource) Emptied(inFile map[string]any) []apitype.EmptiedMap {
	entries := r.Object.GetManagedFields()

	var all []apitype.EmptiedMap
	for i, entry := range entries {
		if appliesFile(entry) {
			all = append(all, valuesOwnership(entries, i).predictApply(r.storedValues(), inFile).emptied...)
		}
	}

	slices.SortStableFunc(all, func(a, b apitype.EmptiedMap) int { return slices.Compare(a.Path, b.Path) })
	return slices.CompactFunc(all, func(a, b apitype.EmptiedMap) bool { return slices.Equal(a.Path, b.Path) })
}

// AppliedClientSide reports whether the addon's file has been applied, but only client-side.
func (r *Resource) AppliedClientSide() bool {
	_, spec := r.lastApplied()
	return spec != nil && !slices.ContainsFunc(r.Object.GetManagedFields(), appliesFile)
}
