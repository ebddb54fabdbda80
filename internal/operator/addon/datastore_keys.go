package addon

import (
	"context"
	"fmt"
	"slices"

	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/operator"
	"zaentrum.io/zae/internal/operator/addon/resources"
)

// takeBackKeys removes the record's owner reference from the generated values that a removed addon left for its
// datastores. Otherwise, deleting those would delete keys that are in use again. It waits for the data finalizer, which
// returns the keys to the record if the addon is deleted, even if it was never installed.
func (r *reconciler) takeBackKeys(ctx context.Context, a *v1alpha1.ZaentrumAddon) error {
	if !controllerutil.ContainsFinalizer(a, v1alpha1.FinalizerData) {
		return nil
	}
	secret, err := r.cachedGenerated(ctx, a)
	if err != nil {
		return err
	}
	if secret == nil || !resources.IsHeldByRecord(secret) {
		return nil
	}

	metadata := resources.MetadataOf(secret)
	before := operator.OptimisticPatch(metadata)
	metadata.OwnerReferences = slices.DeleteFunc(metadata.OwnerReferences, resources.IsRecordOf(a.Name))
	if err := r.client.Patch(ctx, metadata, before); client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("take back Secret %s: %w", secret.GetName(), err)
	}
	return nil
}
