package addon

import (
	"context"
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/operator"
	"zaentrum.io/zae/internal/operator/addon/resources"
)

// A holder is an object whose annotations record the route and the revision of a removed addon.

// listHolders lists the objects that can outlive an addon: its data, then its values Secrets.
func (r *reconciler) listHolders(ctx context.Context, a *v1alpha1.ZaentrumAddon) ([]*metav1.PartialObjectMetadata, error) {
	objects, err := r.listLive(ctx, a, append(resources.DataKinds(), resources.SecretKind)...)
	return slices.DeleteFunc(objects, func(m *metav1.PartialObjectMetadata) bool {
		canOutlive := resources.IDOf(m).IsDataKind() || resources.IsValuesSecret(m, a.Name)
		return !canOutlive || m.DeletionTimestamp != nil
	}), err
}

// usedHolders is listHolders without the data of earlier addons, which keeps the records that it has.
func (r *reconciler) usedHolders(ctx context.Context, a *v1alpha1.ZaentrumAddon) ([]*metav1.PartialObjectMetadata, error) {
	holders, err := r.listHolders(ctx, a)
	if err != nil {
		return nil, err
	}
	return slices.DeleteFunc(holders, func(m *metav1.PartialObjectMetadata) bool {
		return resources.IDOf(m).IsDataKind() && !owner(a).Controls(resources.IDOf(m), m)
	}), nil
}

// keptHolders returns the data and the values that removed addons left for a, unless a is installed.
func (r *reconciler) keptHolders(ctx context.Context, a *v1alpha1.ZaentrumAddon) ([]*metav1.PartialObjectMetadata, error) {
	if a.Status.LastAppliedChart != nil {
		return nil, nil
	}
	found, err := r.mayHaveKeptObjects(ctx, client.ObjectKeyFromObject(a))
	if err != nil || !found {
		return nil, err
	}
	holders, err := r.listHolders(ctx, a) // the cache may not show the annotations yet
	if err != nil {
		return nil, err
	}
	return slices.DeleteFunc(holders, func(m *metav1.PartialObjectMetadata) bool {
		return !resources.IDOf(m).IsDataKind() && !resources.IsKept(m)
	}), nil
}

func (r *reconciler) mayHaveKeptObjects(ctx context.Context, key client.ObjectKey) (bool, error) {
	if data, err := resources.CachedData(ctx, r.client, key); err != nil || len(data) > 0 {
		return true, err
	}
	secrets, err := resources.ListCached(ctx, r.client, key, resources.SecretKind, client.UnsafeDisableDeepCopy)
	return slices.ContainsFunc(secrets, func(s unstructured.Unstructured) bool { return resources.IsKept(&s) }), err
}

func (r *reconciler) annotate(ctx context.Context, holders []*metav1.PartialObjectMetadata, key, value string) error {
	for _, m := range holders {
		if m.Annotations[key] == value {
			continue
		}
		before := operator.OptimisticPatch(m)
		metav1.SetMetaDataAnnotation(&m.ObjectMeta, key, value)
		if err := r.client.Patch(ctx, m, before); client.IgnoreNotFound(err) != nil {
			return fmt.Errorf("set the annotation %s: %w", key, err)
		}
	}
	return nil
}
