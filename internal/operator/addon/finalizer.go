package addon

import (
	"context"
	"fmt"
	"log/slog"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/carryover"
	"zaentrum.io/zae/internal/addon/engine"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/operator"
	"zaentrum.io/zae/internal/operator/addon/resources"
)

// finalizerHandlesValues reports whether a finalizer, instead of garbage collection, deletes the addon's values Secrets.
// This is always so for an addon with PVCs or generated values, whose data may be unreadable without them.
func finalizerHandlesValues(a *v1alpha1.ZaentrumAddon) bool {
	return a.KeepsValues() || controllerutil.ContainsFinalizer(a, v1alpha1.FinalizerData)
}

// needsDataFinalizer reports whether the addon has PVCs or deployed generated values, or gets them from next, which may
// be nil. A generated value counts as data, because it may be the key to an external database.
func (r *reconciler) needsDataFinalizer(ctx context.Context, a *v1alpha1.ZaentrumAddon, next *engine.Previewed) (bool, error) {
	hasData, err := r.removeDataOwnerReferences(ctx, a)
	if err != nil {
		return false, err
	}
	// The finalizer stays once it is set, because the cache may not show a new PVC or Secret yet.
	if hasData || controllerutil.ContainsFinalizer(a, v1alpha1.FinalizerData) {
		return true, nil
	}
	if a.Spec.Temporary { // its stored charts and unreferenced Secrets have no owner
		return true, nil
	}
	// The values Secrets of an addon that may be pruned have no owner, so only this finalizer lets a removal delete them.
	if a.KeepsData() && !a.AsksToKeepData() {
		return true, nil
	}
	recovered, err := r.cachedRecoveredData(ctx, a)
	if err != nil {
		return false, err
	}
	if len(recovered) > 0 {
		return true, nil
	}
	if next != nil && (next.UsesGenerated() || slices.ContainsFunc(next.Desired.IDs(), manifest.ID.IsDataKind)) {
		return true, nil
	}
	generated, err := r.cachedGenerated(ctx, a)
	if err != nil || generated == nil {
		return false, err
	}
	// A key that was only planned protects nothing.
	return a.Status.LastAppliedChart != nil || resources.IsHeldByRecord(generated), nil
}

// syncFinalizers sets finalizers only on addons that have data or keep their values, so that a stopped operator does not
// block the deletion of others. next is the plan that is about to be applied, or nil. It reports whether it patched the addon.
func (r *reconciler) syncFinalizers(ctx context.Context, a *v1alpha1.ZaentrumAddon, next *engine.Previewed) (bool, error) {
	guardsData, err := r.needsDataFinalizer(ctx, a, next)
	if err != nil {
		return false, err
	}
	active := !r.cachedNamespaceTerminating(a.Namespace)
	patched := a.DeepCopy()
	operator.SetFinalizer(patched, v1alpha1.FinalizerData, active && guardsData)
	operator.SetFinalizer(patched, v1alpha1.FinalizerValues, active && patched.KeepsValues())
	if slices.Equal(patched.Finalizers, a.Finalizers) {
		return false, nil
	}
	if active && finalizerHandlesValues(patched) {
		// Check with the API server: just after startup, the namespace watch may not have seen the deletion.
		if terminating, err := r.namespaceTerminating(ctx, a.Namespace); err != nil || terminating {
			return false, err
		}
		// Orphan the Secrets first, so that once a finalizer is set, even a foreground deletion keeps them.
		if err := r.orphanValuesSecrets(ctx, a, false); err != nil {
			return false, err
		}
	}
	if err := r.client.Patch(ctx, patched, operator.OptimisticPatch(a)); err != nil {
		return false, fmt.Errorf("finalizer: %w", err)
	}
	a.ObjectMeta = patched.ObjectMeta
	r.state(a).recordWrite(a, r.now())
	return true, nil
}

// finalize keeps or deletes a deleted addon's data and values Secrets, and removes the finalizers.
func (r *reconciler) finalize(ctx context.Context, a *v1alpha1.ZaentrumAddon) error {
	released := a.DeepCopy()
	operator.SetFinalizer(released, v1alpha1.FinalizerData, false)
	operator.SetFinalizer(released, v1alpha1.FinalizerValues, false)
	if len(released.Finalizers) == len(a.Finalizers) {
		return nil
	}
	// Since the cached version, keep-data may have been set, or the finalizers removed.
	if err := r.checkCurrent(ctx, a); err != nil {
		return client.IgnoreNotFound(err)
	}
	terminating, err := r.namespaceTerminating(ctx, a.Namespace)
	if err != nil {
		return err
	}
	if !terminating { // otherwise everything is deleted with the namespace
		if err := r.cleanUp(ctx, a); err != nil {
			return err
		}
		// The operator may be uninstalled as soon as the addon is gone. A refusal is left to releaseRecord.
		if err := r.recordStore(client.ObjectKeyFromObject(a)).ReleaseLive(ctx); err != nil && !apierrors.IsForbidden(err) {
			return err
		}
	}
	if err := r.client.Patch(ctx, released, operator.OptimisticPatch(a)); err != nil && !resources.IsStale(err) {
		return fmt.Errorf("finalizer: %w", err)
	}
	return nil
}

// cleanUp keeps what the addon's annotations or GitOps marks ask to keep, and deletes what garbage collection does not.
func (r *reconciler) cleanUp(ctx context.Context, a *v1alpha1.ZaentrumAddon) error {
	purges, err := r.temporary(a).purges(ctx)
	if err != nil {
		return err
	}
	if purges {
		return r.purge(ctx, a)
	}

	keepValues, err := r.valuesOutlive(ctx, a)
	if err != nil {
		return err
	}
	if err := r.finalizeRecord(ctx, a); err != nil {
		r.warnOnce(ctx, a, reasonRecordNotStored, err.Error())
		// What is kept would lose its access rule, and a datastore its keys.
		if keepValues || len(carryover.KeyDatastores(a)) > 0 {
			return err
		}
	}
	if keepValues {
		if err := r.orphanValuesSecrets(ctx, a, true); err != nil {
			return err
		}
		r.logAddon(ctx, a, slog.LevelInfo, "values kept")
	} else if err := r.recordStore(client.ObjectKeyFromObject(a)).HoldKeys(ctx, a.UID); err != nil {
		return err
	}
	switch {
	case a.KeepsData():
		return r.keepData(ctx, a)
	case controllerutil.ContainsFinalizer(a, v1alpha1.FinalizerData):
		return r.deleteData(ctx, a, !keepValues)
	default: // a client that sets the values finalizer may have replaced the whole list
		return r.deleteData(ctx, a, false)
	}
}

// purge deletes everything of a temporary addon, unless it is deleted with --cascade=orphan.
func (r *reconciler) purge(ctx context.Context, a *v1alpha1.ZaentrumAddon) error {
	requested, err := r.dataDeletionRequested(ctx, a)
	if err != nil || !requested {
		return err
	}
	return r.temporary(a).purge(ctx)
}

// valuesOutlive reports whether the values Secrets of a deleted addon are kept. It bypasses the cache.
func (r *reconciler) valuesOutlive(ctx context.Context, a *v1alpha1.ZaentrumAddon) (bool, error) {
	if a.KeepsData() {
		return true, nil
	}
	data, err := r.listLive(ctx, a, resources.DataKinds()...)
	if err != nil {
		return false, err
	}
	outlives := func(m *metav1.PartialObjectMetadata) bool {
		return resources.IsRecoveredData(m) || r.becomesKeptData(a, m)
	}
	if slices.ContainsFunc(data, outlives) {
		return true, nil
	}
	if !a.KeepsValues() {
		return false, nil
	}
	return r.hasPlatform(ctx, a.Namespace) // without it, the values could never be reused
}

// hasPlatform reports whether the namespace has a platform that is not being deleted.
func (r *reconciler) hasPlatform(ctx context.Context, namespace string) (bool, error) {
	var platforms v1alpha1.ZaentrumList
	if err := r.live.List(ctx, &platforms, client.InNamespace(namespace)); err != nil {
		return false, err
	}
	return slices.ContainsFunc(platforms.Items, func(z v1alpha1.Zaentrum) bool { return z.DeletionTimestamp == nil }), nil
}

func (r *reconciler) namespaceTerminating(ctx context.Context, namespace string) (bool, error) {
	var ns corev1.Namespace
	err := r.live.Get(ctx, client.ObjectKey{Name: namespace}, &ns)
	if apierrors.IsNotFound(err) {
		return true, nil
	}
	if err != nil {
		return false, err
	}
	return ns.DeletionTimestamp != nil, nil
}

// orphanValuesSecrets removes the addon's owner reference from the values Secrets that it uses, and labels them as kept
// if keep is set. It bypasses the cache, because a missed Secret would be lost. Unreferenced Secrets are left to be
// deleted.
func (r *reconciler) orphanValuesSecrets(ctx context.Context, a *v1alpha1.ZaentrumAddon, keep bool) error {
	secrets, err := r.listLive(ctx, a, resources.SecretKind)
	if err != nil {
		return err
	}
	for _, s := range secrets {
		inputs := deployedInputs(a, s.Name)
		markedKept := resources.IsKept(s) && s.Annotations[v1alpha1.AnnotationKeptInputs] == inputs
		needsPatch := ownedBy(s, a) || (keep && !markedKept)
		if !needsPatch || !resources.IsValuesSecret(s, a.Name) || !references(a, s.Name) {
			continue
		}
		before := operator.OptimisticPatch(s)
		s.OwnerReferences = withoutOwner(s.OwnerReferences, a)
		if keep {
			metav1.SetMetaDataLabel(&s.ObjectMeta, v1alpha1.LabelKeep, "true")
			delete(s.Annotations, v1alpha1.AnnotationUnreferencedSince)
			delete(s.Annotations, v1alpha1.AnnotationKeptInputs)
			if inputs != "" {
				metav1.SetMetaDataAnnotation(&s.ObjectMeta, v1alpha1.AnnotationKeptInputs, inputs)
			}
		}
		if err := r.client.Patch(ctx, s, before); client.IgnoreNotFound(err) != nil {
			return fmt.Errorf("keep Secret %s: %w", s.Name, err)
		}
	}
	return nil
}

// listLive lists the metadata of the objects with the addon's label from the API server.
func (r *reconciler) listLive(
	ctx context.Context,
	a *v1alpha1.ZaentrumAddon,
	gvks ...schema.GroupVersionKind,
) ([]*metav1.PartialObjectMetadata, error) {
	return resources.ListLive(ctx, r.live, client.ObjectKeyFromObject(a), gvks...)
}
