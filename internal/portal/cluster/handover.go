package cluster

import (
	"context"
	"encoding/json"
	"maps"
	"reflect"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/util/retry"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/fieldset"
)

// DeclaredFields returns the top-level spec fields that an external manager applies, client-side or server-side.
func (r *Resource) DeclaredFields() []string {
	_, spec := r.lastApplied()
	declared := slices.Collect(maps.Keys(spec))
	for _, e := range r.Object.GetManagedFields() {
		if v1alpha1.AppliesSpec(e) {
			for field := range specFields(e) {
				declared = append(declared, strings.TrimPrefix(field, "f:"))
			}
		}
	}
	return declared
}

// HandOver records the given top-level spec fields of a saved addon as applied by its external manager. An apply
// removes only fields that the same manager applied before, and conflicts on fields that other managers own. After
// HandOver, the manager's next apply restores exactly what its file declares. This takes a second update, because
// Kubernetes makes the writer of a change the owner of the changed fields.
func (c *Client) HandOver(ctx context.Context, saved *Resource, fields []string) error {
	return retry.RetryOnConflict(retry.DefaultRetry, func() error {
		r, err := c.Get(ctx, saved.Addon.Name)
		if err != nil || r.Addon.UID != saved.Addon.UID || r.Addon.Generation != saved.Addon.Generation {
			return err // the writer of a later change does its own handover
		}
		before := r.Object.DeepCopy()
		r.updateLastApplied(fields)
		r.transferOwnership(fields)
		if reflect.DeepEqual(before, r.Object) {
			return nil
		}
		return c.Save(ctx, r)
	})
}

// lastApplied decodes the record of the last client-side apply. Both results are nil if there is none.
func (r *Resource) lastApplied() (applied, spec map[string]any) {
	tree, _ := JSONTree(json.RawMessage(r.Object.GetAnnotations()[corev1.LastAppliedConfigAnnotation]))
	applied, _ = tree.(map[string]any)
	spec, _ = applied["spec"].(map[string]any)
	return applied, spec
}

func (r *Resource) updateLastApplied(fields []string) {
	applied, spec := r.lastApplied()
	if spec == nil {
		return
	}
	delete(spec, "suspend") // it may be left from an earlier handover
	for _, field := range fields {
		if value, found, _ := unstructured.NestedFieldNoCopy(r.Object.Object, "spec", field); found {
			spec[field] = value
		}
	}
	encoded, _ := json.Marshal(applied) // decoded from JSON, so it cannot fail
	r.SetAnnotation(corev1.LastAppliedConfigAnnotation, string(encoded)+"\n")
}

// transferOwnership moves portal-api's ownership of the given fields to the external manager. portal-api also gives up
// its other spec fields, so that an apply neither removes them nor conflicts with them.
func (r *Resource) transferOwnership(fields []string) {
	entries := r.Object.GetManagedFields()
	to := slices.IndexFunc(entries, v1alpha1.AppliesSpec)
	if to < 0 {
		// kubectl migrates this entry when a pipeline switches to server-side apply.
		to = slices.IndexFunc(entries, func(e metav1.ManagedFieldsEntry) bool { return e.Manager == "kubectl-client-side-apply" })
	}
	from := slices.IndexFunc(entries, func(e metav1.ManagedFieldsEntry) bool { return e.Manager == string(FieldManager) })
	if from < 0 || to < 0 {
		return
	}
	ours := fieldset.Of(entries[from]).Tree()
	theirs := fieldset.Of(entries[to]).Tree()
	delete(object.Child(theirs, "f:spec"), "f:suspend") // it may be left from an earlier handover
	for _, field := range fields {
		if _, found, _ := unstructured.NestedFieldNoCopy(r.Object.Object, "spec", field); found {
			union(object.Child(theirs, "f:spec", "f:"+field), object.Child(ours, "f:spec", "f:"+field))
		}
	}
	delete(ours, "f:spec")
	entries[from].FieldsV1 = fieldset.EncodeTree(ours)
	entries[to].FieldsV1 = fieldset.EncodeTree(theirs)
	r.Object.SetManagedFields(entries)
}

func union(into, from map[string]any) {
	for key := range from {
		union(object.Child(into, key), object.Child(from, key))
	}
}
