package addon

import (
	"context"
	"fmt"
	"log/slog"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/validate/content"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	"zaentrum.io/zae/api/v1alpha1"
)

func keepsValues(a *v1alpha1.ZaentrumAddon) bool {
	return a.Annotations[v1alpha1.AnnotationKeepValues] == "true"
}

// syncFinalizer sets the finalizer only while keep-values is on, so that a stopped operator does not block the deletion
// of other addons. It reports whether it patched the addon.
func (r *reconciler) syncFinalizer(ctx context.Context, a *v1alpha1.ZaentrumAddon) (bool, error) {
	keeps := keepsValues(a) && !r.namespace.terminating()
	if keeps == controllerutil.ContainsFinalizer(a, v1alpha1.FinalizerValues) {
		return false, nil
	}
	if keeps {
		// Check with the API server: just after startup, the namespace watch may not have seen the deletion.
		if terminating, err := r.namespaceTerminating(ctx, a.Namespace); err != nil || terminating {
			return false, err
		}
		// Orphan the Secrets first, so that once the finalizer is set, even a foreground deletion keeps them.
		if err := r.orphanValuesSecrets(ctx, a, false); err != nil {
			return false, err
		}
	}
	before := optimisticPatch(a)
	if keeps {
		controllerutil.AddFinalizer(a, v1alpha1.FinalizerValues)
	} else {
		controllerutil.RemoveFinalizer(a, v1alpha1.FinalizerValues)
	}
	if err := r.client.Patch(ctx, a, before); err != nil {
		return false, fmt.Errorf("finalizer: %w", err)
	}
	r.state(a).recordWrite(a, r.now())
	return true, nil
}

// finalize keeps a deleted addon's values Secrets, if requested, and removes the finalizer.
func (r *reconciler) finalize(ctx context.Context, a *v1alpha1.ZaentrumAddon) error {
	if !controllerutil.ContainsFinalizer(a, v1alpha1.FinalizerValues) {
		return nil
	}
	keep := keepsValues(a)
	if keep {
		var err error
		if keep, err = r.canKeepValues(ctx, a.Namespace); err != nil {
			return err
		}
	}
	if keep {
		if err := r.orphanValuesSecrets(ctx, a, true); err != nil {
			return err
		}
		r.logAddon(ctx, a, slog.LevelInfo, "values kept")
	}
	before := optimisticPatch(a)
	controllerutil.RemoveFinalizer(a, v1alpha1.FinalizerValues)
	if err := r.client.Patch(ctx, a, before); err != nil && !isStale(err) {
		return fmt.Errorf("finalizer: %w", err)
	}
	return nil
}

// canKeepValues returns false if the namespace or the platform is being deleted, as the values could never be reused.
func (r *reconciler) canKeepValues(ctx context.Context, namespace string) (bool, error) {
	if terminating, err := r.namespaceTerminating(ctx, namespace); err != nil || terminating {
		return false, err
	}
	var platforms v1alpha1.ZaentrumList
	if err := r.live.List(ctx, &platforms, client.InNamespace(namespace)); err != nil {
		return false, err
	}
	return slices.ContainsFunc(platforms.Items, func(z v1alpha1.Zaentrum) bool { return z.DeletionTimestamp == nil }), nil
}

func (r *reconciler) namespaceTerminating(ctx context.Context, namespace string) (bool, error) {
	var ns corev1.Namespace
	if err := r.live.Get(ctx, client.ObjectKey{Name: namespace}, &ns); err != nil {
		return apierrors.IsNotFound(err), client.IgnoreNotFound(err)
	}
	return ns.DeletionTimestamp != nil, nil
}

// orphanValuesSecrets removes the addon's owner reference from the values Secrets that it uses, and labels them as kept
// if keep is set. It bypasses the cache, because a missed Secret would be lost. Unreferenced Secrets are left to be
// deleted.
func (r *reconciler) orphanValuesSecrets(ctx context.Context, a *v1alpha1.ZaentrumAddon, keep bool) error {
	if len(a.Name) > content.LabelValueMaxLength {
		return nil // the name is not a valid label value, so no Secret is labeled with it
	}
	var secrets metav1.PartialObjectMetadataList
	secrets.SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind("SecretList"))
	err := r.live.List(ctx, &secrets, client.InNamespace(a.Namespace), client.MatchingLabels{v1alpha1.LabelAddon: a.Name})
	if err != nil {
		return fmt.Errorf("keep values: %w", err)
	}
	for i := range secrets.Items {
		s := &secrets.Items[i]
		if !isValuesSecret(s, a.Name) || !ownedBy(s, a) && (isKept(s) || !keep) || !references(a, s.Name) {
			continue
		}
		s.SetGroupVersionKind(secretKind)
		before := optimisticPatch(s)
		s.OwnerReferences = withoutOwner(s.OwnerReferences, a)
		if keep {
			metav1.SetMetaDataLabel(&s.ObjectMeta, v1alpha1.LabelKeep, "true")
			delete(s.Annotations, v1alpha1.AnnotationUnreferencedSince)
		}
		if err := r.client.Patch(ctx, s, before); client.IgnoreNotFound(err) != nil {
			return fmt.Errorf("keep Secret %s: %w", s.Name, err)
		}
	}
	return nil
}
