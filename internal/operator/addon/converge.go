package addon

import (
	"context"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/engine"
	"zaentrum.io/zae/internal/addon/plan"
	"zaentrum.io/zae/internal/operator/addon/kept"
	"zaentrum.io/zae/internal/operator/addon/redaction"
)

// converge plans and applies an addon.
func (r *reconciler) converge(
	ctx context.Context,
	a *v1alpha1.ZaentrumAddon,
	request engine.Request,
	inherited *kept.Record,
	known *redaction.Secrets,
	stop stopKind,
) (*outcome, error) {
	// Deployed pods need their VPN policy even if the chart cannot be fetched or the plan is blocked.
	ensurePolicy := r.vpnEnsurer(a, request.Platform.Spec.VPN)
	if err := ensurePolicy(ctx, request.Workloads); err != nil {
		return nil, err
	}

	if stop == stoppedForCopy && anyStoppedForCopy(a, request.Workloads) {
		request.UpgradedRevision = upgradeAfterCopy(a)
	}

	request.Atomic = a.AtomicRequest()
	request.Claims.KeptByRollback = plan.KeptByRollback(a)
	pin, err := r.pinDigest(ctx, a)
	if err != nil {
		return nil, err
	}
	request.Chart.Digest = pin.digest

	checked, err := r.check(ctx, a, request, known)
	if err != nil {
		return nil, pin.explain(a, err)
	}
	checked.Objects = r.state(a).render.stabilize(a.Generation, checked, r.now(), r.resync)

	prepared, err := r.engine.Prepare(ctx, request, checked, owner(a))
	if err != nil {
		return nil, err
	}
	if stop == stoppedForBackup && needsRunningAddon(prepared) {
		return startingOutcome(), nil
	}

	if prepared.Objects != nil { // also for a refused plan, so that the status lists a PVC that it renders again as kept
		if err := r.endConfirmations(ctx, a, prepared.Plan); err != nil {
			return nil, err
		}
	}

	if prepared.Changeset != nil { // objects are about to be written
		if held := r.awaitIssuer(a, prepared); held != nil {
			return held, nil
		}
		held, err := r.holdChange(ctx, a, prepared)
		if err != nil {
			return nil, err
		}
		if held != nil {
			return held, nil
		}
		if err := r.backups.AssignOrigin(ctx, a, renderedClaims(prepared)); err != nil {
			return nil, err
		}
		if _, err := r.syncFinalizers(ctx, a, prepared); err != nil {
			return nil, err
		}
		if err := r.storeRandom(ctx, a, request.Random, checked.Random.Record); err != nil {
			return nil, err
		}
		if err := ensurePolicy(ctx, prepared.Desired); err != nil {
			return nil, err
		}
		r.trackNewClaims(a, prepared.Plan)
	}

	hasRecord, err := r.recordRevision(ctx, a, inherited, prepared, known)
	if err != nil {
		return nil, err
	}

	if !prepared.Blocked() && isNewRevision(a.Status.History, a, deployedChart(a, prepared.Chart.Facts)) {
		request.Revised = r.now()
	}
	r.recordSkippedWaits(ctx, a, known, prepared)

	risks := r.findDataRisks(ctx, a, request, prepared, known)
	if prepared.Order.Waits() && !prepared.Blocked() {
		if err := r.suspendSchedules(ctx, a, v1alpha1.SuspendedForUpgrade); err != nil {
			return nil, err
		}
	}

	if stop == stoppedForBackup {
		if err := r.pauseUntilStart(ctx, a, prepared); err != nil {
			return nil, err
		}
	}

	r.announceRecreate(ctx, a, prepared)
	converged, err := r.engine.Converge(ctx, request, prepared, owner(a))
	if prepared.Changeset != nil { // also after an error, which may follow some writes
		r.recordApply(ctx, a, known, converged.Report)
		r.recordDataRisks(ctx, a, known, risks, converged)
	}
	if err != nil {
		return nil, err
	}

	r.recordPrune(ctx, a, known, converged)
	o := convergeOutcome(a, converged)
	if hasRecord && o.applied != nil {
		if err := r.recordRoute(ctx, a, o.appliedRoute()); err != nil {
			return nil, err
		}
	}
	if err := r.stopForJobs(ctx, a, o.order); err != nil {
		return nil, err
	}

	o.addPin(a, pin)
	r.releasePolicies(ctx, a, converged, o)
	return o, nil
}
