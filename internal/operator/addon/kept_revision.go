package addon

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/engine"
	"zaentrum.io/zae/internal/operator/addon/resources"
)

// annotationKeptRevision on a kept PVC or values Secret is the v1alpha1.KeptRevision of the removed addon, as JSON.
const annotationKeptRevision = "zaentrum.io/kept-revision"

// maxKeptRevisionBytes is half of what Kubernetes allows for all annotations of an object.
const maxKeptRevisionBytes = 128 << 10

// recordRevision stores a deleted addon's deployed revision on the objects that it uses. A failed atomic install
// records nothing, so that the next attempt does not start from what failed.
func (r *reconciler) recordRevision(ctx context.Context, a *v1alpha1.ZaentrumAddon) error {
	request := a.LastAtomicRequest()
	undone := request != nil && request.State == v1alpha1.AtomicRemoving
	if len(a.Status.History) == 0 || undone {
		return nil
	}
	holders, err := r.usedHolders(ctx, a)
	if err != nil {
		return err
	}
	holders = slices.DeleteFunc(holders, func(m *metav1.PartialObjectMetadata) bool {
		isRead := slices.ContainsFunc(a.Status.History[0].ValuesFrom, func(src v1alpha1.ValuesSource) bool { return src.Name == m.Name })
		return !isRead && !resources.IDOf(m).IsDataKind() && m.Name != v1alpha1.GeneratedSecretName(a.Name)
	})
	kept := r.deployedRevision(ctx, a)
	encoded, _ := json.Marshal(kept) // cannot fail
	if len(encoded) > maxKeptRevisionBytes {
		encoded, _ = json.Marshal(kept.WithoutValues())
	}
	return r.annotate(ctx, holders, annotationKeptRevision, string(encoded))
}

func (r *reconciler) deployedRevision(ctx context.Context, a *v1alpha1.ZaentrumAddon) *v1alpha1.KeptRevision {
	a = a.DeepCopy()
	deployed := &a.Status.History[0]
	r.loadDeployedValues(ctx, a)
	// A foreground deletion may already have deleted the ConfigMaps that hold large values.
	if len(deployed.ValuesConfigMaps) > 0 && deployed.HasValues(a.Spec.Values) {
		deployed.Values = a.Spec.Values
		deployed.ValuesLeftOut = false
	}
	return &v1alpha1.KeptRevision{
		ChartName: deployed.ChartName, Version: deployed.ChartVersion, AppImage: deployed.AppImage,
		Values: deployed.Values, ValuesLeftOut: deployed.ValuesLeftOut, RemovedAt: *a.DeletionTimestamp,
	}
}

// keptRevision returns the revision of the addon that was removed last, or nil if no holder records one.
func keptRevision(holders []*metav1.PartialObjectMetadata) (*v1alpha1.KeptRevision, error) {
	var latest *v1alpha1.KeptRevision
	for _, holder := range holders {
		kept, err := recordedRevision(holder)
		if err != nil {
			return nil, err
		}
		if kept != nil && (latest == nil || latest.RemovedAt.Before(&kept.RemovedAt)) {
			latest = kept
		}
	}
	return latest, nil
}

// recordedRevision returns the revision in an object's annotation, or nil.
func recordedRevision(o metav1.Object) (*v1alpha1.KeptRevision, error) {
	encoded, found := o.GetAnnotations()[annotationKeptRevision]
	if !found {
		return nil, nil
	}
	problem := fmt.Errorf("the annotation %s of %s is not a revision; correct or remove it", annotationKeptRevision, o.GetName())
	var kept v1alpha1.KeptRevision
	if err := json.Unmarshal([]byte(encoded), &kept); err != nil || kept.RemovedAt.IsZero() {
		return nil, &preconditionError{reasonUndecodable, problem}
	}
	if kept.Values != nil && json.Unmarshal(kept.Values.Raw, new(map[string]any)) != nil {
		return nil, &preconditionError{reasonUndecodable, problem}
	}
	return &kept, nil
}

// clearKeptRevision removes the record from the objects that an installed addon uses again. It would be outdated after
// an upgrade, and a removal that runs no finalizer would not replace it.
func (r *reconciler) clearKeptRevision(ctx context.Context, a *v1alpha1.ZaentrumAddon, c *engine.Converged) error {
	if !c.Applied || a.AtomicOpen() {
		return nil
	}
	objects, err := resources.ValuesSecrets(ctx, r.client, client.ObjectKeyFromObject(a), client.UnsafeDisableDeepCopy)
	if err != nil {
		return err
	}
	for _, o := range c.Live {
		objects = append(objects, *o.Unstructured())
	}
	for i := range objects {
		if _, found := objects[i].GetAnnotations()[annotationKeptRevision]; !found {
			continue
		}
		holder := resources.MetadataOf(&objects[i])
		if err := r.client.Patch(ctx, holder, removeKeptRevision); client.IgnoreNotFound(err) != nil {
			return fmt.Errorf("remove the annotation %s: %w", annotationKeptRevision, err)
		}
	}
	return nil
}

var removeKeptRevision = client.RawPatch(types.MergePatchType, []byte(`{"metadata":{"annotations":{"`+annotationKeptRevision+`":null}}}`))
