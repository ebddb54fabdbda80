package addon

import (
	"context"
	"errors"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/engine"
	"zaentrum.io/zae/internal/operator/addon/charts"
	"zaentrum.io/zae/internal/operator/addonbackup"
)

// awaitBackup holds a change of chart until the addon is backed up. An automatic rollback must not depend on the
// repository, and returns to a revision that was backed up just before.
func (r *reconciler) awaitBackup(ctx context.Context, a *v1alpha1.ZaentrumAddon, p *engine.Previewed) error {
	if !changesChart(a, p) || a.AtomicRequest().IsRollback() {
		return nil
	}
	return r.backups.AwaitBackup(ctx, a)
}

// backupEffects announces that backup in a plan.
func (r *reconciler) backupEffects(a *v1alpha1.ZaentrumAddon, p *engine.Previewed) []string {
	if p.Blocked() || !changesChart(a, p) {
		return nil
	}
	return r.backups.Effects(a)
}

// heldOutcome reports an addon whose spec is not applied for now, with the health of what is deployed.
func (r *reconciler) heldOutcome(ctx context.Context, a *v1alpha1.ZaentrumAddon, reason, message string) (*outcome, error) {
	o := &outcome{waiting: message, ready: condition{metav1.ConditionFalse, reason, message}}
	return r.withDeployedHealth(ctx, a, o)
}

// backupSources returns what the backup controller needs from this one. It runs concurrently, and so uses no addon state.
func (r *reconciler) backupSources(fetcher charts.Fetcher) addonbackup.Addons {
	return addonbackup.Addons{Fetch: fetcher.Fetch, DeployedSpec: func(ctx context.Context, a *v1alpha1.ZaentrumAddon) (spec v1alpha1.ZaentrumAddonSpec, err error) {
		a = a.DeepCopy()
		r.loadDeployedValues(ctx, a)
		spec, known := a.DeployedSpec()
		if !known {
			return spec, errors.New("the values of the deployed revision were not recorded, and the spec has others")
		}
		spec.Chart, err = new(charts.URLs).Restore(ctx, r.live, a, spec.Chart)
		return spec, err
	}}
}
