package addon

import (
	"context"
	"fmt"
	"log/slog"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	marks "zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/operator"
	"zaentrum.io/zae/internal/operator/addon/resources"
)

// An addon's data has no owner reference, so no kind of garbage collection deletes it. Only pruning and deleteData do.

// removeDataOwnerReferences replaces the owner references that earlier versions put on data, even if the addon is
// suspended or cannot be planned. It reports whether the addon owns data.
func (r *reconciler) removeDataOwnerReferences(ctx context.Context, a *v1alpha1.ZaentrumAddon) (hasData bool, _ error) {
	data, err := resources.CachedData(ctx, r.client, client.ObjectKeyFromObject(a))
	if err != nil {
		return false, err
	}
	for _, o := range data {
		u := o.Unstructured()
		if !owner(a).Controls(o.ID(), u) {
			continue
		}
		hasData = true
		if ownedBy(u, a) {
			if err := r.markData(ctx, a, resources.MetadataOf(u), owner(a).Mark(u.GetName())); err != nil {
				return false, err
			}
		}
	}
	return hasData, nil
}

// markData sets the owner annotation of a data object and removes the addon's owner reference.
func (r *reconciler) markData(ctx context.Context, a *v1alpha1.ZaentrumAddon, m *metav1.PartialObjectMetadata, mark string) error {
	id := resources.IDOf(m)
	before := operator.OptimisticPatch(m)
	m.OwnerReferences = withoutOwner(m.OwnerReferences, a)
	marks.MarkData(m, mark)
	if err := r.client.Patch(ctx, m, before); client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("update the owner of a %s: %w", id.Kind, err)
	}
	return nil
}

// keepData marks a deleted addon's data as kept, so that a new addon of the same name takes it back.
func (r *reconciler) keepData(ctx context.Context, a *v1alpha1.ZaentrumAddon) error {
	data, err := r.listLive(ctx, a, resources.DataKinds()...)
	if err != nil {
		return err
	}
	for _, m := range data {
		if owner(a).Controls(resources.IDOf(m), m) {
			if err := r.markData(ctx, a, m, v1alpha1.OwnerKept); err != nil {
				return err
			}
		}
	}
	r.logAddon(ctx, a, slog.LevelInfo, "data kept")
	return nil
}

// becomesKeptData reports whether a PVC of a deleted addon is kept, although the addon's other data is deleted.
func (r *reconciler) becomesKeptData(a *v1alpha1.ZaentrumAddon, claim *metav1.PartialObjectMetadata) bool {
	id := resources.IDOf(claim)
	if !owner(a).Controls(id, claim) || claim.DeletionTimestamp != nil {
		return false
	}

	takenBack := marks.WasKept(id, claim) // and no healthy revision has used it since
	optedOut := a.Annotations[v1alpha1.AnnotationKeepData] == "false"
	if isFailedInstall(a) { // no user has chosen to delete anything
		return takenBack || (!optedOut && r.mayHaveBeenUsed(a, id.Name))
	}
	return takenBack && !optedOut && !v1alpha1.RemovalDeletesData(a)
}

// isFailedInstall reports whether a deleted addon was removed because its atomic install failed.
func isFailedInstall(a *v1alpha1.ZaentrumAddon) bool {
	request := a.LastAtomicRequest()
	if request == nil || request.State != v1alpha1.AtomicRemoving {
		return false
	}
	return a.Generation <= request.Current+1 // the deletion increments the generation
}

// deleteData deletes a deleted addon's data, unless it becomesKeptData, and its values Secrets if withValues is set.
func (r *reconciler) deleteData(ctx context.Context, a *v1alpha1.ZaentrumAddon, withValues bool) error {
	if requested, err := r.dataDeletionRequested(ctx, a); err != nil || !requested {
		return err
	}

	data, err := r.listLive(ctx, a, resources.DataKinds()...)
	if err != nil {
		return err
	}
	for _, m := range data {
		if owner(a).OriginOf(resources.IDOf(m), m).Restored { // it outlives the addon, and may be unreadable without the values
			withValues = false
		}
	}

	var toDelete []*metav1.PartialObjectMetadata
	for _, m := range data {
		if r.becomesKeptData(a, m) {
			if err := r.markData(ctx, a, m, v1alpha1.OwnerKept); err != nil {
				return err
			}
			r.logAddon(ctx, a, slog.LevelInfo, "data kept")
		} else if owner(a).Controls(resources.IDOf(m), m) {
			toDelete = append(toDelete, m)
		}
	}

	if withValues {
		secrets, err := r.listLive(ctx, a, resources.SecretKind)
		if err != nil {
			return err
		}
		for _, s := range secrets {
			if resources.IsValuesSecret(s, a.Name) && !resources.IsKept(s) && everReferenced(a, s.Name) {
				toDelete = append(toDelete, s)
			}
		}
	}

	for _, m := range toDelete {
		// As in garbage collection, another owner keeps the object.
		if m.DeletionTimestamp != nil || len(withoutOwner(m.OwnerReferences, a)) > 0 {
			continue
		}

		kind := m.Kind
		unmodified := client.Preconditions{UID: &m.UID, ResourceVersion: &m.ResourceVersion}
		if err := r.client.Delete(ctx, m, unmodified); client.IgnoreNotFound(err) != nil {
			return fmt.Errorf("delete a %s: %w", kind, err)
		}
	}

	return nil
}

// everReferenced reports whether the addon uses a values Secret, or a recorded revision did. Any other Secret may be meant
// for the addon's successor, and is left to expire.
func everReferenced(a *v1alpha1.ZaentrumAddon, secret string) bool {
	return references(a, secret) || slices.ContainsFunc(a.Status.History, func(revision v1alpha1.Installation) bool {
		return readsSecret(revision.ValuesFrom, secret)
	})
}

// dataDeletionRequested reports whether the addon's deletion includes its dependents.
func (r *reconciler) dataDeletionRequested(ctx context.Context, a *v1alpha1.ZaentrumAddon) (bool, error) {
	if slices.Contains(a.Finalizers, metav1.FinalizerOrphanDependents) {
		return false, nil
	}
	// The garbage collector may already have finished a deletion with --cascade=orphan and removed that finalizer. Every
	// chart renders a Service, which has then lost its owner. Other deletions leave it owned, or delete it.
	services, err := r.listLive(ctx, a, corev1.SchemeGroupVersion.WithKind("Service"))
	if err != nil {
		return false, err
	}
	owned := slices.ContainsFunc(services, func(m *metav1.PartialObjectMetadata) bool { return ownedBy(m, a) })
	orphaned := slices.ContainsFunc(services, func(m *metav1.PartialObjectMetadata) bool {
		return owner(a).OriginOf(resources.IDOf(m), m).Restored
	})
	return owned || !orphaned, nil
}
