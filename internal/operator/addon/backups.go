package addon

import (
	"context"
	"errors"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apply/health"
	"zaentrum.io/zae/internal/operator/addon/charts"
	"zaentrum.io/zae/internal/operator/backup"
)

// awaitBackup holds a change of chart until the addon is backed up. An automatic rollback must not depend on the
// repository, and returns to a revision that was backed up just before.
func (r *reconciler) awaitBackup(ctx context.Context, a *v1alpha1.ZaentrumAddon, digest string) error {
	deployed := a.Status.LastAppliedChart
	if deployed == nil || a.AtomicRequest().IsRollback() || specIsDeployed(a) && (digest == "" || digest == deployed.Digest || r.sameArchive(ctx, a, digest)) {
		return nil
	}
	return r.backups.AwaitBackup(ctx, a)
}

// sameArchive reports whether a pinned digest, which may be that of an OCI manifest, selects the deployed archive.
func (r *reconciler) sameArchive(ctx context.Context, a *v1alpha1.ZaentrumAddon, digest string) bool {
	if digest != a.Spec.Chart.Digest {
		return false
	}
	current, err := r.resolveChart(ctx, a)
	return err == nil && current.digest == a.Status.LastAppliedChart.Digest
}

// backupEffects announces that backup in a plan.
func (r *reconciler) backupEffects(a *v1alpha1.ZaentrumAddon, digest string) []string {
	if deployed := a.Status.LastAppliedChart; deployed == nil || digest == "" || specIsDeployed(a) && digest == deployed.Digest {
		return nil
	}
	return r.backups.Effects(a)
}

// heldOutcome reports an addon whose spec is not applied for now, with the health of what is deployed.
func (r *reconciler) heldOutcome(ctx context.Context, a *v1alpha1.ZaentrumAddon, reason, message string) (*outcome, error) {
	observed, err := r.engine.Cluster.Observe(ctx, owner(a), nil)
	if err != nil {
		return nil, err
	}
	return &outcome{
		waiting: message, ready: condition{metav1.ConditionFalse, reason, message},
		health: new(r.engine.Assess(owner(a), observed.Owned, health.Recorded{Components: a.Status.Components, Jobs: a.Status.Jobs})),
	}, nil
}

// backupSources returns what the backup controller needs from this one. It runs concurrently, and so uses no addon state.
func (r *reconciler) backupSources(fetcher charts.Fetcher) backup.Addons {
	return backup.Addons{Fetch: fetcher.Fetch, DeployedSpec: func(ctx context.Context, a *v1alpha1.ZaentrumAddon) (spec v1alpha1.ZaentrumAddonSpec, err error) {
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
