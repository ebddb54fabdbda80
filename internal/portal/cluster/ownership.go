package cluster

import (
	"maps"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/kube/apply/object"
)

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
		fields := specFields(entry)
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
	if inSchema := len(o.path) == 1; inSchema { // a field of the schema belongs to every manager that owns a key in it
		return len(o.others) == 0
	}
	return ownsField(o.applier) && !slices.ContainsFunc(o.others, ownsField)
}

// ownsField reports whether a manager's fields include the field itself, and not only keys in it.
func ownsField(fields map[string]any) bool {
	isLeaf := fields != nil && len(fields) == 0
	return isLeaf || fields["."] != nil
}

// leftovers is what an apply leaves of the values that its file omits.
type leftovers struct {
	// emptied lists the maps that stay but lose their last key.
	emptied []apitype.EmptiedMap
	// retained has the values that stay, without those maps.
	retained map[string]any
}

// predictApply returns the leftovers at and below o.path. It assumes that the map at o.path stays.
func (o ownership) predictApply(stored, inFile map[string]any) leftovers {
	left := leftovers{retained: map[string]any{}}
	removed := 0
	for _, key := range slices.Sorted(maps.Keys(stored)) {
		child := o.child(key)
		fromFile, isSet := inFile[key]
		if !isSet && child.removable() {
			removed++
			continue
		}
		if replaced := isSet && object.Map(fromFile) == nil; replaced {
			continue
		}

		value := stored[key]
		below := child.predictApply(object.Map(value), object.Map(fromFile))
		left.emptied = append(left.emptied, below.emptied...)
		if len(below.retained) > 0 {
			left.retained[key] = below.retained
		} else if isLeaf := len(object.Map(value)) == 0; isLeaf && !isSet {
			left.retained[key] = value
		}
	}

	losesAll := removed > 0 && removed == len(stored)
	if losesAll && len(inFile) == 0 {
		left.emptied = []apitype.EmptiedMap{{Path: o.path, Shared: !o.removable()}}
	}
	return left
}

func (r *Resource) storedValues() map[string]any {
	return object.Map(object.Map(r.Object.Object["spec"])["values"])
}
