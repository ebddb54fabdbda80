package apply

import (
	"context"
	"encoding/json"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"zaentrum.io/zae/internal/kube/manifest"
)

func (e managedEntry) isUpdate() bool {
	return e.operation == string(metav1.ManagedFieldsOperationUpdate) && e.subresource == ""
}

func (c *Cluster) needsTakeover(live *unstructured.Unstructured, mine *fieldpath.Set) bool {
	return slices.ContainsFunc(managedEntries(live), func(e managedEntry) bool {
		if !e.isUpdate() {
			return false
		}
		set, ok := e.set()
		return ok && (e.manager == c.FieldManager || !set.Intersection(mine).Empty())
	})
}

// takeOver removes our fields from Update entries in managedFields. Unlike a manager that uses server-side apply, one
// that created or restored the object never releases its fields, so they would outlive their removal from the desired
// object. Our own Update entry, left by a patch from resolveConflicts, is dropped entirely.
func (c *Cluster) takeOver(ctx context.Context, u *unstructured.Unstructured) error {
	mine, ok := ownedFields(u, c.FieldManager, u.GetAPIVersion())
	if !ok || !c.needsTakeover(u, mine) {
		return nil
	}

	list := u.GetManagedFields()
	var rest []metav1.ManagedFieldsEntry
	for i, e := range managedEntries(u) {
		if set, ok := e.set(); ok && e.isUpdate() {
			set = set.Difference(mine)
			if set.Empty() || e.manager == c.FieldManager {
				continue
			}
			fields, err := set.ToJSON()
			if err != nil {
				return err
			}
			list[i].FieldsV1 = metav1.NewFieldsV1(string(fields))
		}

		rest = append(rest, list[i])
	}

	patch, err := json.Marshal([]map[string]any{
		{"op": "replace", "path": "/metadata/managedFields", "value": rest},
		// Makes the patch fail with a conflict if the object has changed.
		{"op": "replace", "path": "/metadata/resourceVersion", "value": u.GetResourceVersion()},
	})
	if err != nil {
		return err
	}

	id := c.id(manifest.Object{Tree: u.Object})
	err = c.Client.Patch(ctx, u, client.RawPatch(types.JSONPatchType, patch), client.FieldOwner(c.FieldManager))
	switch classify(err) {
	case accepted:
		return nil
	case conflict:
		return conflictError(id)
	default:
		return RequestError(err, "take over %s", id)
	}
}
