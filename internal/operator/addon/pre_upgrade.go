package addon

import (
	"context"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/engine"
	"zaentrum.io/zae/internal/addon/engine/preupgrade"
	"zaentrum.io/zae/internal/addon/route"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/operator/addon/resources"
)

// This file carries out and records the actions of preupgrade.Order that the engine's apply does not cover.

// holdChange returns the outcome for a change that may not be applied yet, or nil. That outcome stores which Deployments
// wait for the pre-upgrade Jobs, because a backup stops them all.
func (r *reconciler) holdChange(ctx context.Context, a *v1alpha1.ZaentrumAddon, p *engine.Previewed) (held *outcome, err error) {
	if p.Order != nil && p.Order.Started {
		return nil, nil
	}

	if hold := r.awaitBackup(ctx, a, p); hold != nil {
		held, err = r.outcomeOfError(ctx, a, hold)
	} else if p.Order.Waits() && p.Order.Action == preupgrade.AwaitStart && !p.Blocked() {
		held, err = r.heldOutcome(ctx, a, reasonProgressing,
			"waiting for the deployed version to become ready before the pre-upgrade Job/"+strings.Join(p.Order.Incomplete, ", Job/")+" runs")
	}
	if err != nil {
		return nil, err
	}

	if held != nil && p.Order.Waits() {
		held.order = p.Order
	}
	return held, nil
}

// markWaiting records a revision whose Deployments wait. Its Jobs may change the data, so later backups belong to it.
func (o *outcome) markWaiting(a *v1alpha1.ZaentrumAddon, c *engine.Converged) {
	o.order = c.Order
	o.applied = deployedChart(a, c.Chart.Facts)
	o.upgradeHooks = c.UpgradeHooks

	// The previous version may not be safe with wider access. The proxy enforces the narrower parts of the spec itself.
	o.route = a.Status.Route
	isolates := c.PlannedRoute().Isolated() && !a.DeployedRoute().Isolated()
	if isolates || !route.Widens(a.DeployedRoute(), c.PlannedRoute()) {
		o.route = c.AppliedRoute()
	}
}

// nextPreUpgrade returns status.preUpgrade after this outcome.
func (o *outcome) nextPreUpgrade(current *v1alpha1.PreUpgrade) *v1alpha1.PreUpgrade {
	if o.order == nil && o.applied == nil {
		return current
	}
	if o.order == nil {
		return nil
	}

	next := &v1alpha1.PreUpgrade{Change: o.order.Change, Immediate: o.order.Immediate}
	if o.applied != nil || o.order.Started {
		next.Jobs = o.order.Jobs
	}
	return next
}

// stopForJobs scales the Deployments to zero that cannot run beside the pre-upgrade Jobs.
func (r *reconciler) stopForJobs(ctx context.Context, a *v1alpha1.ZaentrumAddon, order *preupgrade.Order) error {
	if order == nil || order.Action != preupgrade.AwaitStop {
		return nil
	}

	stops := func(deployment string) bool { return slices.Contains(order.Stopped, deployment) }
	r.announceStop(ctx, a, stops)
	return r.editDeployments(ctx, a, func(d *appsv1.Deployment) bool {
		if !stops(d.Name) || *d.Spec.Replicas == 0 {
			return false
		}
		resumeState{Replicas: *d.Spec.Replicas, ForJobs: true}.store(d)
		d.Spec.Replicas = new(int32(0))
		return true
	})
}

// resumeAfterJobs starts the Deployments that stopForJobs has stopped, once no Job needs that. It follows every outcome, so
// that neither a suspension nor a later change that is refused prolongs the stop. It returns the outcome to report.
func (r *reconciler) resumeAfterJobs(ctx context.Context, a *v1alpha1.ZaentrumAddon, o *outcome) (*outcome, error) {
	if o.needsStop(a) {
		return o, nil
	}

	deployments, err := resources.Cached(ctx, r.client, client.ObjectKeyFromObject(a), "Deployment")
	if err != nil {
		return nil, err
	}
	isStoppedForJobs := func(d manifest.Object) bool {
		return isStopped(a, d.Unstructured()) && resumeStateOf(d.Unstructured()).ForJobs
	}
	if !slices.ContainsFunc(deployments, isStoppedForJobs) {
		return o, nil
	}

	if _, err := r.resume(ctx, a, func(s resumeState) bool { return s.ForJobs }); err != nil {
		return nil, err
	}
	return startingOutcome(), nil
}

// needsStop reports whether a pre-upgrade Job may be using the PVC of a stopped Deployment, or is about to.
func (o *outcome) needsStop(a *v1alpha1.ZaentrumAddon) bool {
	switch {
	case o.applied != nil:
		return o.order != nil && len(o.order.Stopped) > 0
	case o.health == nil:
		return true
	}
	return a.Status.AwaitsPreUpgrade() && slices.ContainsFunc(o.health.Jobs, func(run v1alpha1.JobRun) bool {
		return run.State == v1alpha1.JobRunning
	})
}

// anyStoppedForCopy reports whether a backup, a restore or a service's copy has stopped one of the Deployments.
func anyStoppedForCopy(a *v1alpha1.ZaentrumAddon, workloads manifest.Set) bool {
	return slices.ContainsFunc(workloads, func(o manifest.Object) bool {
		return isStopped(a, o.Unstructured()) && !resumeStateOf(o.Unstructured()).ForJobs
	})
}
