package apply

import (
	"slices"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	"sigs.k8s.io/structured-merge-diff/v6/value"

	"zaentrum.io/zae/internal/kube/apply/object"
)

// intact reports whether an object with an unknown schema is free of drift. Comparing values detects edits inside keyed
// lists, and checking field ownership detects additions to atomic lists and maps.
func intact(want, live map[string]any, mine *fieldpath.Set) bool {
	return contains(live, want) && ownsFields(mine.Union(neverOwned), want)
}

// contains reports whether live has all the fields of want, and its list items in the same order. It accepts a
// missing value for an empty map or list; see planRepair.
func contains(live, want any) bool {
	switch want := want.(type) {
	case map[string]any:
		for key, field := range want {
			if !contains(object.Map(live)[key], field) {
				return false
			}
		}
		return true
	case []any:
		rest, _ := live.([]any)
		for _, item := range want {
			i := slices.IndexFunc(rest, func(other any) bool { return contains(other, item) })
			if i < 0 {
				return false
			}
			rest = rest[i+1:]
		}
		return true
	default:
		return value.Equals(value.NewValueInterface(live), value.NewValueInterface(want)) // 1 equals 1.0
	}
}

// ownsFields reports whether mine covers every field of want. It does not descend into lists.
func ownsFields(mine *fieldpath.Set, want map[string]any) bool {
	for key, field := range want {
		element := fieldpath.PathElement{FieldName: &key}
		children, nested := mine.Children.Get(element)
		if nested && !ownsFields(children, object.Map(field)) {
			return false
		}
		if !nested && !mine.Members.Has(element) {
			return false
		}
	}
	return true
}
