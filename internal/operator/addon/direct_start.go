package addon

import (
	"context"
	"errors"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/engine"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/operator/addon/kept"
	"zaentrum.io/zae/internal/operator/addon/redaction"
)

// A small backup keeps the addon stopped until it is complete, so the change that waited for it can be applied before the addon
// starts. That only concerns Deployments with the strategy Recreate. In a rolling update, the old pods serve if the new ones fail.

// startsDirectly reports whether the addon was stopped only for the backup before its change, and that backup is complete.
func (r *reconciler) startsDirectly(a *v1alpha1.ZaentrumAddon, deployments manifest.Set, bindings string) bool {
	dataMoved := slices.ContainsFunc(deployments, func(d manifest.Object) bool {
		return isStopped(a, d.Unstructured()) && resumeStateOf(d.Unstructured()).Bindings != bindings
	})
	return !dataMoved && a.Status.PreUpgrade == nil && r.backups.StoppedUntilSaved(a)
}

// applyAndResume applies the change, and then starts the addon whether or not that has succeeded.
func (r *reconciler) applyAndResume(
	ctx context.Context,
	a *v1alpha1.ZaentrumAddon,
	inherited *kept.Record,
	known *redaction.Secrets,
	bindings string,
) (*outcome, error) {
	remaining, err := r.resume(ctx, a, func(s resumeState) bool { return s.Bindings == bindings && !s.recreates })
	if err != nil {
		return nil, err
	}
	if !remaining {
		return startingOutcome(), nil
	}

	// The next reconcile reports the outcome, with the health of the started Deployments.
	_, applyErr := r.planAndApply(ctx, a, inherited, known, stoppedForBackup)
	if _, err := r.resume(ctx, a, func(s resumeState) bool { return s.Bindings == bindings }); err != nil {
		return nil, errors.Join(err, applyErr)
	}
	return startingOutcome(), applyErr
}

// pauseUntilStart pauses the stopped Deployments that the apply leaves without replicas. Their rollout would otherwise complete at
// once, so the new pods would have no progress deadline, and a crash at their start would count as an outage.
func (r *reconciler) pauseUntilStart(ctx context.Context, a *v1alpha1.ZaentrumAddon, p *engine.Previewed) error {
	return r.editDeployments(ctx, a, func(d *appsv1.Deployment) bool {
		desired, _ := p.Desired.Find(manifest.ID{APIVersion: "apps/v1", Kind: "Deployment", Name: d.Name})
		_, startsWithApply, _ := unstructured.NestedFieldNoCopy(desired.Tree, "spec", "replicas")
		if !isStopped(a, d) || d.Spec.Paused || startsWithApply {
			return false
		}
		state := resumeStateOf(d)
		state.Paused = true
		state.store(d)
		d.Spec.Paused = true
		return true
	})
}

// needsRunningAddon reports whether a change depends on the health of pods. Its pre-upgrade Jobs wait for the old version, and
// a stopped Deployment must not pass for the healthy one that permits a prune.
func needsRunningAddon(p *engine.Previewed) bool {
	return p.Order.Waits() || len(p.Plan.Changes.Removed)+len(p.Plan.DeletesData) > 0
}
