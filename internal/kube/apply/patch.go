package apply

import (
	"context"
	"fmt"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"zaentrum.io/zae/internal/kube/manifest"
)

// Patch changes an object that the owner does not control from live to target, and returns the API server's response or
// its refusal. It never creates the object: if that was changed or deleted, the error is a fault.Conflict.
func (c *Cluster) Patch(ctx context.Context, live, target manifest.Object, opts ...client.PatchOption) (manifest.Object, *Refusal, error) {
	s := step{id: c.id(live), want: target}
	patch, err := client.MergeFromWithOptions(patchable(live.Tree), client.MergeFromWithOptimisticLock{}).Data(patchable(target.Tree))
	if err != nil {
		return manifest.Object{}, nil, err
	}
	response := &unstructured.Unstructured{}
	response.SetGroupVersionKind(s.id.GVK())
	response.SetNamespace(s.id.Namespace)
	response.SetName(s.id.Name)
	// A separate field manager keeps an owner of the whole object from taking these fields for its own.
	manager := c.FieldManager + "-fields"
	opts = append(opts, client.FieldOwner(manager), client.FieldValidation(metav1.FieldValidationStrict))
	err = c.Client.Patch(ctx, response, client.RawPatch(types.MergePatchType, patch), opts...)
	if apierrors.IsNotFound(err) {
		return manifest.Object{}, nil, conflictError(s.id)
	}
	stored := err == nil && !slices.Contains(opts, client.PatchOption(client.DryRunAll))
	if stored {
		err = c.disownContent(ctx, response, manager)
	}
	refusal, err := c.interpret(err, s, "patch")
	return manifest.Object{Tree: response.Object}, refusal, err
}

// disownContent limits a manager's entry in managedFields to metadata. Changing one item of an atomic list or map takes
// over all of it, which would make every later server-side apply of the object conflict.
func (c *Cluster) disownContent(ctx context.Context, u *unstructured.Unstructured, manager string) error {
	for i, e := range managedEntries(u) {
		if e.manager != manager {
			continue
		}

		owned, _ := e.set() // an unreadable entry is empty
		content := owned.RecursiveDifference(fieldpath.NewSet(fieldpath.MakePathOrDie("metadata")))
		if content.Empty() {
			continue
		}

		entry := fmt.Sprint("/metadata/managedFields/", i)
		change := fmt.Sprintf(`{"op": "remove", "path": %q}`, entry)
		if metadata := owned.Difference(content); !metadata.Empty() {
			fields, err := metadata.ToJSON()
			if err != nil {
				return err
			}
			change = fmt.Sprintf(`{"op": "replace", "path": "%s/fieldsV1", "value": %s}`, entry, fields)
		}

		patch := fmt.Appendf(nil, `[{"op": "test", "path": "%s/manager", "value": %q}, %s]`, entry, manager, change)
		disowned := u.DeepCopy()
		err := c.Client.Patch(ctx, disowned, client.RawPatch(types.JSONPatchType, patch), client.FieldOwner(manager))
		if classify(err) == refused { // the entries have changed; the next patch tries again
			return nil
		}
		if err != nil {
			return err
		}

		// This patch has no lock. Another writer's change must not pass for the result of the caller's patch.
		if len(ChangedFields(u.Object, disowned.Object)) == 0 {
			*u = *disowned
		}
		return nil
	}

	return nil
}
