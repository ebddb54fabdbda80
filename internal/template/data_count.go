package template

import (
	"cmp"
	"maps"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/manifest"
)

// DataCount is a number of data objects by DataKind.
type DataCount map[string]int

// DataKind returns the kind and group of an object.
func DataKind(id manifest.ID) string { return id.GVK().GroupKind().String() }

// CountData counts the data among live objects. It omits the data that is marked to be orphaned, which would make the
// loss of all the rest look like a small share.
func CountData(objects manifest.Set) DataCount {
	count := DataCount{}
	for _, o := range DataIn(objects) {
		live := o.Unstructured()
		orphaned, _ := Orphaned(live.GetAnnotations()) // an invalid policy may yet be corrected to Delete
		adopted := live.GetAnnotations()[templatesv1.AnnotationAdopted] != "" && !HasDeletionPolicy(live)
		if !orphaned && !adopted {
			count[DataKind(o.ID())]++
		}
	}
	return count
}

// Total returns the number of objects of all kinds.
func (c DataCount) Total() (total int) {
	for _, n := range c {
		total += n
	}
	return total
}

// Add adds another count to c.
func (c DataCount) Add(other DataCount) {
	for kind, n := range other {
		c[kind] += n
	}
}

// Baseline returns what remains of an earlier count c, so that newer objects do not dilute the deletions. It uses the
// current count if there is no earlier one, and for a deleted kind that is new.
func (c DataCount) Baseline(current DataCount, deleted []manifest.ID) DataCount {
	if len(c) == 0 {
		return maps.Clone(current)
	}

	baseline := DataCount{}
	for kind, n := range c {
		baseline[kind] = min(n, current[kind])
	}
	for _, id := range deleted {
		kind := DataKind(id)
		baseline[kind] = cmp.Or(baseline[kind], current[kind])
	}
	return baseline
}
