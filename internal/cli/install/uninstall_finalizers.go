package install

import (
	"context"

	"k8s.io/client-go/util/retry"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/values"
)

// guardsOnlyKeys reports whether an addon has the data finalizer only for its generated values. No Secret depends on that
// finalizer to survive, because the operator has removed their owner references.
func guardsOnlyKeys(addon manifest.Object) bool {
	u := addon.Unstructured()
	claims, _ := values.Lookup(addon.Tree, "status.volumeClaims").([]any)
	onlyFinalizer := len(u.GetFinalizers()) == 1 && controllerutil.ContainsFinalizer(u, v1alpha1.FinalizerData)
	typed, _ := decodeAddon(addon) // the metadata is decoded first, and decides for an addon with this finalizer
	return onlyFinalizer && len(claims) == 0 && !typed.KeepsValues() && u.GetDeletionTimestamp() == nil
}

// blocksDeletion reports whether an addon still has a finalizer after the uninstall.
func blocksDeletion(addon manifest.Object) bool {
	return !hasNoFinalizer(addon) && !guardsOnlyKeys(addon)
}

// releaseAddons removes the finalizer that guards only keys, so that the namespace can be deleted without the operator, and the
// platform's operator can take over. The next operator sets it again.
func (r *removal) releaseAddons(ctx context.Context) error {
	if !deploys(r.Stored, operatorName) {
		return nil
	}
	for _, addon := range r.keptAddons {
		err := retry.RetryOnConflict(retry.DefaultBackoff, func() error { return r.releaseAddon(ctx, addon.QualifiedID()) })
		if ignoreAbsent(err) != nil {
			return err
		}
	}
	return nil
}

func (r *removal) releaseAddon(ctx context.Context, id manifest.ID) error {
	live, err := get(ctx, r.Kube, id)
	if err != nil {
		return err
	}
	if live == nil || !guardsOnlyKeys(manifest.Object{Tree: live.Object}) {
		return nil
	}
	live.SetFinalizers(nil)
	return r.Kube.Update(ctx, live)
}
