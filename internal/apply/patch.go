package apply

import (
	"context"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/internal/manifest"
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
	opts = append(opts, client.FieldOwner(c.FieldManager+"-fields"), client.FieldValidation(metav1.FieldValidationStrict))
	err = c.Client.Patch(ctx, response, client.RawPatch(types.MergePatchType, patch), opts...)
	if apierrors.IsNotFound(err) {
		return manifest.Object{}, nil, conflictError(s.id)
	}
	refusal, err := c.interpret(err, s, "patch")
	return manifest.Object{Tree: response.Object}, refusal, err
}
