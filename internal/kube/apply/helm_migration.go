package apply

import (
	"context"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
)

// dryRunFromHelm dry-runs the adoption of an object from Helm. A plain apply would leave behind the fields that only
// the Helm release sets, so this function sets s.patch to one patch that takes over Helm's fields and makes the desired
// changes.
func (c *Cluster) dryRunFromHelm(ctx context.Context, o Owner, s *step) (*unstructured.Unstructured, error) {
	migrated := c.withHelmFields(s.live)
	if target, ok := c.applyLocally(migrated, s.want); ok {
		return c.dryRunPatch(ctx, s, s.live, target)
	}
	// The object has fields that our schema lacks. The patch only moves ownership, and the apply removes the fields.
	want := s.want.Unstructured()
	migrated.SetOwnerReferences(want.GetOwnerReferences())
	if s.id.IsDataKind() {
		object.MarkData(migrated, o.Mark(s.id.Name))
	}
	if _, err := c.dryRunPatch(ctx, s, s.live, migrated.Object); err != nil {
		return nil, err
	}
	return c.write(ctx, o, *s, client.DryRunAll)
}

// applyLocally computes the result of applying want to live. It returns false if either does not match our schema.
func (c *Cluster) applyLocally(live *unstructured.Unstructured, want manifest.Object) (map[string]any, bool) {
	base, desired, _ := c.splitFields(live, want)
	if base == nil {
		return nil, false
	}
	merged, err := base.Merge(desired)
	if err != nil {
		return nil, false
	}
	return object.Map(merged.AsValue().Unstructured()), true
}

// withHelmFields returns a copy of live in which Helm's fields belong to our field manager, whether Helm used
// client-side or server-side apply. The copy has no Helm release annotations.
func (c *Cluster) withHelmFields(live *unstructured.Unstructured) *unstructured.Unstructured {
	out := live.DeepCopy()
	entries := live.GetManagedFields()
	mine := fieldpath.NewSet()
	var others []metav1.ManagedFieldsEntry
	for i, e := range managedEntries(live) {
		// Helm names its field manager after its executable, such as helm3 or helm.exe.
		isHelm := strings.HasPrefix(e.manager, "helm") && e.subresource == ""
		if set, ok := e.set(); ok && (c.ours(e) || isHelm) {
			mine = mine.Union(set)
		} else {
			others = append(others, entries[i])
		}
	}
	fields, _ := mine.ToJSON() // cannot fail: the set was parsed from JSON
	out.SetManagedFields(append(others, metav1.ManagedFieldsEntry{
		Manager:    c.FieldManager,
		Operation:  metav1.ManagedFieldsOperationApply,
		APIVersion: live.GetAPIVersion(),
		FieldsType: "FieldsV1",
		FieldsV1:   metav1.NewFieldsV1(string(fields)),
	}))
	unstructured.RemoveNestedField(out.Object, "metadata", "annotations", object.HelmReleaseName)
	unstructured.RemoveNestedField(out.Object, "metadata", "annotations", object.HelmReleaseNamespace)
	return out
}
