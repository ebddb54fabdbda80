package engine

import (
	"context"
	"time"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apply"
	"zaentrum.io/zae/internal/apply/health"
	"zaentrum.io/zae/internal/manifest"
)

// Converged is the result of Converge.
type Converged struct {
	*Previewed
	// Applied is set if every desired object was applied and every obsolete one was pruned. It is false if the plan is
	// blocked, a write was rejected, or an object waits for its predecessor to be deleted.
	Applied bool
	Report  apply.Report
	// Pruned lists the objects that were deleted because the chart no longer renders them.
	Pruned []manifest.ID
	// Live are the addon's objects after the apply.
	Live manifest.Set
}

// Converge applies the chart unless the plan is blocked. If it is blocked only because the cluster rejects an object,
// Converge still corrects drift in the other objects.
func (e *Engine) Converge(ctx context.Context, r Request, owner apply.Owner) (*Converged, error) {
	previewed, err := e.preview(ctx, r, owner, false)
	if err != nil {
		return nil, err
	}
	out := &Converged{Previewed: previewed, Live: previewed.Observed.Owned}
	if previewed.Changeset != nil {
		if err := e.converge(ctx, r, owner, out); err != nil {
			return nil, err
		}
	}
	out.Health = e.Health(owner, out.Live, out.currentRuns(r, owner))
	out.Health.MarkWaiting(out.Report.Waiting)
	return out, nil
}

// Health assesses an addon's live objects and cached pods. runs are the Job runs recorded in its status.
func (e *Engine) Health(owner apply.Owner, live manifest.Set, runs []v1alpha1.JobRun) health.Status {
	now := time.Now
	if e.Now != nil {
		now = e.Now
	}
	return health.Assess(live, e.Cluster.Pods(owner), health.FinishedRuns(runs), now())
}

func (e *Engine) converge(ctx context.Context, r Request, owner apply.Owner, out *Converged) error {
	if r.BeforeApply != nil {
		if err := r.BeforeApply(ctx, out.Desired); err != nil {
			return err
		}
	}
	var err error
	end := e.step(ctx, StepApply)
	out.Report, err = e.Cluster.Apply(ctx, owner, out.Changeset)
	end(err)
	if r.OnApplied != nil {
		r.OnApplied(out.Report)
	}
	if err != nil {
		return err
	}
	if len(out.Report.Refused) > 0 {
		return nil
	}
	out.Live = out.Report.Live
	if !out.Report.Complete() {
		return nil
	}
	end = e.step(ctx, StepPrune)
	out.Pruned, err = e.Cluster.Prune(ctx, owner, out.Desired.IDs(), out.Observed)
	end(err)
	out.Applied = err == nil
	return err
}
