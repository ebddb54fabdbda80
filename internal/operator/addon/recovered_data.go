package addon

import (
	"context"
	"slices"
	"strings"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/operator/addon/resources"
)

// A restore creates a PVC that the chart does not render as kept data. Such a PVC outlives the addon, and may be unreadable
// without the addon's values. While it exists, a deletion therefore keeps them.

func (r *reconciler) cachedRecoveredData(ctx context.Context, a *v1alpha1.ZaentrumAddon) (manifest.Set, error) {
	data, err := resources.CachedData(ctx, r.client, client.ObjectKeyFromObject(a))
	if err != nil {
		return nil, err
	}
	return slices.DeleteFunc(data, func(o manifest.Object) bool { return !resources.IsRecoveredData(o.Unstructured()) }), nil
}

// markKeptForRecoveredData marks the Secrets that a deletion would keep for such a PVC, so that a removal lists them. They
// get the keep label only then, because the PVC may be taken back or deleted first.
func (r *reconciler) markKeptForRecoveredData(ctx context.Context, a *v1alpha1.ZaentrumAddon, secrets []v1alpha1.ValuesSecret) {
	recovered, _ := r.cachedRecoveredData(ctx, a) // after an error, a removal only keeps more than it lists
	if len(recovered) == 0 {
		return
	}
	for i, secret := range secrets {
		isBinding := strings.HasPrefix(secret.Name, v1alpha1.BindingSecretPrefix(a.Name))
		if references(a, secret.Name) && !isBinding {
			secrets[i].Kept = true
		}
	}
}
