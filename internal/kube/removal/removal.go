// Package removal records what a removal does with a resource's data, so that its controller does not take the deletion for
// a prune. See v1alpha1.AnnotationRemoval.
package removal

import (
	"context"
	"encoding/json"
	"encoding/json/jsontext"
	"fmt"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
)

const withdrawTimeout = 10 * time.Second

// clockManager is the field manager of the dry run that reads the API server's clock. It is never stored.
const clockManager = client.FieldOwner("zae-clock")

// ServerTime returns the time of the Kubernetes API server, from the managed fields of a dry run that updates u. It returns
// the local time if the server tracks no fields of u.
func ServerTime(ctx context.Context, w client.Writer, u *unstructured.Unstructured) (metav1.Time, error) {
	probe := u.DeepCopy()
	probe.SetAnnotations(labels.Merge(u.GetAnnotations(), labels.Set{v1alpha1.AnnotationRemoval: string(clockManager)}))
	if err := w.Update(ctx, probe, client.DryRunAll, clockManager); err != nil {
		return metav1.Time{}, err
	}
	return timeOfProbe(probe), nil
}

func timeOfProbe(probe *unstructured.Unstructured) metav1.Time {
	for _, entry := range probe.GetManagedFields() {
		if entry.Manager == string(clockManager) && entry.Time != nil {
			return *entry.Time
		}
	}
	return metav1.Now()
}

// Removal is the removal of one resource. Besides the permission to delete it, it needs only that to patch it.
type Removal struct {
	Client client.Writer
	Owner  client.FieldOwner
	// Resource is the resource as the user's plan saw it. Its UID is a precondition, and so is its resourceVersion if it
	// has one.
	Resource *unstructured.Unstructured
	Data     v1alpha1.Choice
}

// Run records the choice, and then calls remove with the resource as it is stored now. If either fails, it withdraws the
// choice, unless the deletion has started.
func (r Removal) Run(ctx context.Context, remove func(recorded *unstructured.Unstructured) error) error {
	probe := r.patch(string(clockManager))
	if err := r.Client.Patch(ctx, probe, client.Merge, client.DryRunAll, clockManager); err != nil {
		return err
	}
	choice := v1alpha1.RemovalChoice{
		UID:  r.Resource.GetUID(),
		Time: timeOfProbe(probe),
		Data: r.Data,
	}

	recorded := r.patch(choice.String())
	err := r.Client.Patch(ctx, recorded, client.Merge, r.Owner)
	if apierrors.IsConflict(err) || apierrors.IsForbidden(err) { // nothing was written
		return err
	}
	if err == nil {
		err = remove(recorded)
	}
	if err == nil {
		return nil
	}

	if withdrawErr := r.withdraw(ctx, choice); withdrawErr != nil {
		const format = "%w; the annotation %s of %s/%s could not be removed, so a prune in the next five minutes counts as this removal"
		return fmt.Errorf(format, err, v1alpha1.AnnotationRemoval, r.Resource.GetKind(), r.Resource.GetName())
	}
	return err
}

// Delete is Run with a plain deletion.
func (r Removal) Delete(ctx context.Context, options ...client.DeleteOption) error {
	return r.Run(ctx, func(recorded *unstructured.Unstructured) error {
		unchanged := client.Preconditions{UID: new(r.Resource.GetUID())}
		if r.Resource.GetResourceVersion() != "" {
			unchanged.ResourceVersion = new(recorded.GetResourceVersion())
		}
		return r.Client.Delete(ctx, recorded, append(options, unchanged)...)
	})
}

// patch returns a merge patch that sets the annotation.
func (r Removal) patch(value string) *unstructured.Unstructured {
	u := &unstructured.Unstructured{}
	u.SetGroupVersionKind(r.Resource.GroupVersionKind())
	u.SetNamespace(r.Resource.GetNamespace())
	u.SetName(r.Resource.GetName())
	u.SetUID(r.Resource.GetUID())
	u.SetResourceVersion(r.Resource.GetResourceVersion())
	u.SetAnnotations(map[string]string{v1alpha1.AnnotationRemoval: value})
	return u
}

// withdraw restores the previous annotation, even if ctx was canceled. It changes nothing if a later removal has recorded
// its own choice.
func (r Removal) withdraw(ctx context.Context, choice v1alpha1.RemovalChoice) error {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), withdrawTimeout)
	defer cancel()

	type operation = map[string]any
	path := jsontext.Pointer("/metadata/annotations").AppendToken(v1alpha1.AnnotationRemoval)
	restore := operation{"op": "remove", "path": path}
	if previous := r.Resource.GetAnnotations()[v1alpha1.AnnotationRemoval]; previous != "" {
		restore = operation{"op": "replace", "path": path, "value": previous}
	}
	patch, err := json.Marshal([]operation{
		{"op": "test", "path": "/metadata/deletionTimestamp", "value": r.Resource.GetDeletionTimestamp()},
		{"op": "test", "path": path, "value": choice.String()},
		restore,
	})
	if err != nil {
		return err
	}

	err = r.Client.Patch(ctx, r.patch(""), client.RawPatch(types.JSONPatchType, patch), r.Owner)
	if apierrors.IsInvalid(err) { // a test failed
		return nil
	}
	return client.IgnoreNotFound(err)
}
