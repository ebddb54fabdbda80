package autoupdate

import (
	"context"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/api/addons"
	"zaentrum.io/zae/internal/portal/audit"
	"zaentrum.io/zae/internal/portal/cluster"
	"zaentrum.io/zae/internal/portal/httpx"
)

const maxTried = 20

// judgment is the result of planning a version.
type judgment struct {
	planned apitype.AddonChart
	// Either hold is why the version needs review, or request is the atomic request that installs it.
	hold    *apitype.Hold
	request *v1alpha1.AtomicRequest
}

func (c *Controller) judge(ctx context.Context, a *v1alpha1.ZaentrumAddon, policy apitype.AutoUpdatePolicy, version string) (judgment, error) {
	patch := apitype.PatchRequest{Version: &version, Generation: &a.Generation}
	preview, err := c.Previews.Plan(ctx, addons.UpdateUser, apitype.PreviewRequest{Name: a.Name, Patch: &patch})
	if code := fault.CodeOf(err); code == fault.Chart || code == fault.Invalid {
		return judgment{hold: &apitype.Hold{Reason: apitype.HeldRefused, Detail: err.Error()}}, nil
	}
	if err != nil {
		return judgment{}, err
	}

	j := judgment{planned: preview.Addon, hold: preview.Addon.Hold()}
	if j.hold != nil {
		listed := chart.WithOrigins(ctx, chart.Origins{j.planned.Chart.Ref: chart.OriginsOf(a).Of(a.Spec.Chart.Ref)}) // by the same index
		if j.hold.Reason == apitype.HeldRefused && c.Addons.VersionCache.IsUnverified(listed, v1alpha1.ChartSource(j.planned.Chart)) {
			j.hold.Reason = apitype.HeldUntrusted
		}
		return j, nil
	}

	pending := a.DeepCopy()
	pending.Spec.Suspend, pending.Status.Plan = true, j.planned.Plan
	j.request, err = c.Addons.NewAtomicRequest(ctx, pending, apitype.AtomicOptions{TimeoutSeconds: policy.TimeoutSeconds})
	switch {
	case fault.CodeOf(err) == fault.Invalid:
		j.hold = &apitype.Hold{Reason: apitype.HeldIrreversible, Detail: "the deployed values were not recorded"}
	case err != nil:
		return j, err
	case j.request.Irreversible:
		j.hold = &apitype.Hold{Reason: apitype.HeldIrreversible, Detail: j.request.Note}
	}

	return j, nil
}

// plan judges a candidate. It starts the update if it may, and otherwise records the result.
func (c *Controller) plan(ctx context.Context, a *v1alpha1.ZaentrumAddon, status addons.UpdateStatus, candidate addons.Candidate) (started bool, _ error) {
	policy := addons.AutoUpdateOf(a).AutoUpdatePolicy
	j, err := c.judge(ctx, a, policy, candidate.Version)
	if err != nil {
		return false, err
	}
	now := c.Addons.Now()
	candidate.Generation, candidate.PlannedAt, candidate.Review = a.Generation, now, nil
	if plan := j.planned.Plan; j.planned.Phase == v1alpha1.PhasePlanned && plan != nil && plan.Chart.Digest != candidate.Digest {
		candidate.Digest, candidate.FirstSeen = plan.Chart.Digest, now
	}
	if j.hold != nil {
		j.hold.Detail = httpx.Sanitize(j.hold.Detail)
		candidate.Review = &apitype.AutoUpdateResult{
			Version:    candidate.Version,
			Outcome:    apitype.AutoUpdateHeld,
			Reason:     j.hold.Reason,
			Difference: j.hold.Difference,
			Message:    j.hold.String(),
		}
	}
	if !mayStart(candidate, policy, now) {
		return false, c.record(ctx, a, status, candidate)
	}
	j.request.ApplyBy.Time = addons.WindowEnd(policy, now)
	err = c.start(ctx, a, status, candidate.Version, j)
	return err == nil, err
}

// record stores a candidate. It reports a hold only once per version and reason.
func (c *Controller) record(ctx context.Context, a *v1alpha1.ZaentrumAddon, status addons.UpdateStatus, candidate addons.Candidate) error {
	previous, review := status.Find(candidate.Version).Review, candidate.Review
	status.Planned = append(without(status.Planned, candidate.Version), candidate)
	switch {
	case review == nil:
	case previous == nil || previous.Reason != review.Reason || previous.Difference != review.Difference:
		status.Last = review
		return c.report(ctx, a, status, addons.Step{})
	default:
		review.Time = previous.Time
		if last := status.Last; last != nil && last.Version == review.Version {
			status.Last = review
		}
	}
	return c.store(ctx, a, status, addons.Step{})
}

func without(planned []addons.Candidate, version string) []addons.Candidate {
	return slices.DeleteFunc(planned, func(c addons.Candidate) bool { return c.Version == version })
}

// start stores the new version, pinned to the archive that was planned, and the atomic request in one write. The addon is
// never suspended, so a crash cannot leave it that way.
func (c *Controller) start(ctx context.Context, a *v1alpha1.ZaentrumAddon, status addons.UpdateStatus, version string, j judgment) error {
	j.request.User = addons.UpdateUser
	spec := a.Spec.DeepCopy()
	spec.Chart = v1alpha1.ChartSource{Ref: j.planned.Chart.Ref, Version: j.planned.Chart.Version, Digest: j.planned.Plan.Chart.Digest}
	return c.report(ctx, a, addons.UpdateStatus{
		Last:       &apitype.AutoUpdateResult{Version: version, Outcome: apitype.AutoUpdateStarted},
		Generation: j.request.Generation,
		Unpin:      a.Spec.Chart.Digest == "" && j.planned.Chart.Digest == "",
		Tried:      append(status.Tried[max(0, len(status.Tried)-maxTried+1):], version),
		Planned:    without(status.Planned, version),
	}, addons.Step{
		Spec:         spec,
		Precondition: func(live *v1alpha1.ZaentrumAddon) bool { return addons.AutoUpdateObstacle(live) == "" },
		Annotate:     func(r *cluster.Resource, _ int64) { addons.SetAtomicRequest(r, j.request) },
	})
}

// finish records the outcome of the started update, which is in decided.Review.
func (c *Controller) finish(ctx context.Context, a *v1alpha1.ZaentrumAddon, status addons.UpdateStatus, decided addons.Candidate) error {
	var step addons.Step
	if status.Unpin && a.Generation == status.Generation {
		// A leftover digest would block a version change that is made by editing the resource.
		step.Spec = a.Spec.DeepCopy()
		step.Spec.Chart.Digest = ""
	}
	if decided.Reverted() {
		status.Planned = append(status.Planned, decided)
	}
	return c.report(ctx, a, addons.UpdateStatus{Last: decided.Review, Tried: status.Tried, Planned: status.Planned}, step)
}

// withdraw restores the deployed chart, which ends the atomic request, and makes the version a candidate again.
func (c *Controller) withdraw(ctx context.Context, a *v1alpha1.ZaentrumAddon, status addons.UpdateStatus) error {
	deployed, err := addons.RollbackTarget(a, a.AtomicRequest().Revision)
	if err != nil {
		return err
	}
	spec := a.Spec.DeepCopy()
	spec.Chart = v1alpha1.ChartSource(deployed.Chart)
	if !deployed.DigestPinned {
		spec.Chart.Digest = ""
	}
	version := status.Last.Version
	candidate := addons.Candidate{Version: version, Digest: a.Spec.Chart.Digest, FirstSeen: status.Last.Time.Time}
	if auto := addons.AutoUpdateOf(a); auto != nil { // it has reached the minimum age
		candidate.FirstSeen = candidate.FirstSeen.Add(-time.Duration(auto.MinAgeSeconds) * time.Second)
	}
	return c.report(ctx, a, addons.UpdateStatus{
		Last: &apitype.AutoUpdateResult{
			Version: version,
			Outcome: apitype.AutoUpdateWithdrawn,
			Message: "the window closed before the addon was backed up; the update is tried again in the next one",
		},
		Tried:   slices.DeleteFunc(status.Tried, func(tried string) bool { return tried == version }),
		Planned: append(status.Planned, candidate),
	}, addons.Step{
		Spec:         spec,
		RollbackTo:   deployed.Revision,
		Precondition: func(live *v1alpha1.ZaentrumAddon) bool { return live.BackupWait() != "" },
	})
}

// store writes a status together with a step.
func (c *Controller) store(ctx context.Context, a *v1alpha1.ZaentrumAddon, status addons.UpdateStatus, step addons.Step) error {
	annotate := step.Annotate
	step.User = addons.UpdateUser
	step.Annotate = func(r *cluster.Resource, generation int64) {
		if status.Store(r); annotate != nil {
			annotate(r, generation)
		}
	}
	return c.Addons.Commit(ctx, a, step)
}

// report is like store, and also records the last outcome as an audit entry, an event and a metric.
func (c *Controller) report(ctx context.Context, a *v1alpha1.ZaentrumAddon, status addons.UpdateStatus, step addons.Step) error {
	result := status.Last
	result.Time = metav1.NewTime(c.Addons.Now())
	outcome := string(result.Outcome)
	note := "version " + result.Version + " " + outcomeTexts[result.Outcome]
	detailed := note // details can quote values, so they stay out of the audit log
	switch {
	case result.Outcome == apitype.AutoUpdateHeld:
		hold := apitype.Hold{Reason: result.Reason, Difference: result.Difference}
		detailed = note + ": " + result.Message
		note += ": " + hold.Summary()
	case result.Message != "":
		detailed = "version " + result.Version + ": " + result.Message
	}
	err := c.Audit.Background(ctx, "autoUpdate"+outcome, a.Name, addons.UpdateUser, func(ctx context.Context) error {
		audit.From(ctx).SetNote(note)
		return c.store(ctx, a, status, step)
	})
	if err != nil {
		return err
	}
	eventType := corev1.EventTypeWarning
	if result.Outcome == apitype.AutoUpdateStarted || result.Outcome == apitype.AutoUpdateInstalled {
		eventType = corev1.EventTypeNormal
	}
	c.Metrics.AutoUpdate(result.Outcome)
	c.Addons.RecordEvent(ctx, a, eventType, "Update", "AutoUpdate"+outcome, detailed)
	return nil
}

var outcomeTexts = map[apitype.AutoUpdateOutcome]string{
	apitype.AutoUpdateStarted:     "is being installed",
	apitype.AutoUpdateInstalled:   "is installed",
	apitype.AutoUpdateHeld:        "is waiting for review",
	apitype.AutoUpdateRolledBack:  "was rolled back",
	apitype.AutoUpdateFailed:      "failed and could not be rolled back",
	apitype.AutoUpdateInterrupted: "was interrupted",
	apitype.AutoUpdateWithdrawn:   "was withdrawn",
}
