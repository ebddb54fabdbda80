package install

import (
	"context"
	"slices"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/cli/shared/cmdutil"
	"zaentrum.io/zae/internal/cli/shared/embeddedchart"
	"zaentrum.io/zae/internal/kube/manifest"
	kuberemoval "zaentrum.io/zae/internal/kube/removal"
)

// addonsLosingData returns the addons whose data the plan deletes.
func (r *removal) addonsLosingData() (addons manifest.Set) {
	for _, o := range r.addons {
		addon, _ := decodeAddon(o) // findAddonData has decoded it
		if slices.Contains(addon.Finalizers, v1alpha1.FinalizerData) && !addon.KeepsData() {
			addons = append(addons, o)
		}
	}
	return addons
}

// deleteAddonsWithData starts their deletion as a confirmed removal. A plain deletion would keep the data that an addon has
// taken back and not used yet.
func (r *removal) deleteAddonsWithData(ctx context.Context) error {
	for _, addon := range r.addonsLosingData() {
		u := addon.Clone().Unstructured()
		u.SetResourceVersion("") // the operator may have updated the status since the plan
		confirmed := kuberemoval.Removal{
			Client:   r.Kube,
			Owner:    embeddedchart.Manager,
			Resource: u,
			Data:     v1alpha1.ChoiceDelete,
		}
		if err := confirmed.Delete(ctx, client.PropagationPolicy(deletionPolicy(addon))); ignoreAbsent(err) != nil {
			return cmdutil.KubeError(err)
		}
	}
	return nil
}
