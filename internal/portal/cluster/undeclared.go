package cluster

import (
	"maps"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/fieldset"
)

// Undeclared returns the parts of the spec that an apply cannot remove, because the addon's file has not set them.
func (r *Resource) Undeclared() []apitype.UndeclaredFields {
	declared := map[string]any{}
	_, lastApplied := r.lastApplied()
	addKeys(declared, lastApplied, "")
	for _, e := range r.Object.GetManagedFields() {
		if appliesFile(e) {
			addKeys(declared, specFields(e), "f:")
		}
	}
	object.Child(declared, "chart", "ref") // every file has it, and it can hold a credential
	if !r.Addon.Spec.Suspend {             // zae stores the default
		object.Child(declared, "suspend")
	}
	return undeclared(nil, object.Map(r.Object.Object["spec"]), declared)
}

// appliesFile reports whether an entry is a server-side apply of the addon's file. Another applier, which does not name
// the chart, keeps its own fields.
func appliesFile(e metav1.ManagedFieldsEntry) bool {
	return v1alpha1.AppliesSpec(e) && fieldset.Of(e).Owns("spec", "chart")
}

// addKeys adds the keys of tree that have a prefix to a tree of keys, without that prefix.
func addKeys(keys, tree map[string]any, prefix string) {
	for key, value := range tree {
		if name, ok := strings.CutPrefix(key, prefix); ok {
			addKeys(object.Child(keys, name), object.Map(value), prefix)
		}
	}
}

func undeclared(path []string, stored, declared map[string]any) (all []apitype.UndeclaredFields) {
	fields := map[string]any{}
	for _, key := range slices.Sorted(maps.Keys(stored)) {
		if declared[key] == nil {
			fields[key] = stored[key]
		} else {
			all = append(all, undeclared(slices.Concat(path, []string{key}), object.Map(stored[key]), object.Map(declared[key]))...)
		}
	}
	if len(fields) > 0 {
		all = append(all, apitype.UndeclaredFields{Path: path, Fields: fields})
	}
	return all
}
