package cluster

import (
	"maps"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/kube/apply/object"
)

// Emptied returns the maps in the values that would stay but lose their last key, if a file with these values were
// applied server-side. Kubernetes stores null for such a map: https://github.com/kubernetes/kubernetes/issues/135841.
//
// If several managers have applied the addon's file, any of them may be next, so the result covers them all.
func (r *Resource) Emptied(inFile map[string]any) []apitype.EmptiedMap {
	entries := r.Object.GetManagedFields()
	stored := object.Map(object.Map(r.Object.Object["spec"])["values"])

	var all []apitype.EmptiedMap
	for i, entry := range entries {
		if appliesFile(entry) {
			all = append(all, valuesOwnership(entries, i).emptied(stored, inFile)...)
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

// ownership has the managed fields at and below one path of the spec.
type ownership struct {
	path    []string
	applier map[string]any
	// others has an item for each other manager that has such fields.
	others []map[string]any
}

// valuesOwnership returns the ownership of spec.values, for an apply by the manager of entries[applier].
func valuesOwnership(entries []metav1.ManagedFieldsEntry, applier int) ownership {
	var spec ownership
	for i, entry := range entries {
		fields := object.Map(fieldSet(entry)["f:spec"])
		if i == applier {
			spec.applier = fields
		} else {
			spec.others = append(spec.others, fields)
		}
	}
	return spec.child("values")
}

func (o ownership) child(key string) ownership {
	child := ownership{
		path:    slices.Concat(o.path, []string{key}),
		applier: object.Map(o.applier["f:"+key]),
	}
	for _, other := range o.others {
		if fields := object.Map(other["f:"+key]); fields != nil {
			child.others = append(child.others, fields)
		}
	}
	return child
}

// removable reports whether the apply removes the field, with all that it contains, if the file omits it.
func (o ownership) removable() bool {
	if inSchema := len(o.path) == 1; inSchema { // such a field belongs to each manager of a key in it
		return len(o.others) == 0
	}
	return ownsField(o.applier) && !slices.ContainsFunc(o.others, ownsField)
}

// ownsField reports whether a manager's fields include the field itself, and not only keys in it.
func ownsField(fields map[string]any) bool {
	isLeaf := fields != nil && len(fields) == 0
	return isLeaf || fields["."] != nil
}

// emptied returns the maps at and below o.path that lose their last key. It assumes that the map at o.path stays.
func (o ownership) emptied(stored, inFile map[string]any) []apitype.EmptiedMap {
	var below []apitype.EmptiedMap
	removed := 0
	for _, key := range slices.Sorted(maps.Keys(stored)) {
		child := o.child(key)
		value, isSet := inFile[key]
		if !isSet && child.removable() {
			removed++
			continue
		}
		if replaced := isSet && object.Map(value) == nil; !replaced {
			below = append(below, child.emptied(object.Map(stored[key]), object.Map(value))...)
		}
	}

	losesAll := removed > 0 && removed == len(stored)
	if losesAll && len(inFile) == 0 {
		return []apitype.EmptiedMap{{Path: o.path, Shared: !o.removable()}}
	}
	return below
}
