package engine

import (
	"context"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/engine/preupgrade"
	"zaentrum.io/zae/internal/addon/plan"
	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/kube/apply/health"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/values"
)

// orderUpgrade returns the next action of a plan that has to wait for its pre-upgrade Jobs, and nil for any other plan.
func (e *Engine) orderUpgrade(ctx context.Context, r Request, owner apply.Owner, p *Previewed) (*preupgrade.Order, error) {
	pods := e.Cluster.Pods(owner)
	jobs := p.preUpgradeJobs(r, pods)
	adopts := slices.ContainsFunc(p.Observed.Adopted, func(id manifest.ID) bool { return id.Kind == "Deployment" })
	if len(jobs) == 0 || r.UpgradedRevision == nil || adopts {
		return nil, nil
	}

	previous, err := r.UpgradedRevision(ctx, p.Chart.Facts, r.History != nil && r.History.Restored)
	if err != nil {
		return nil, err
	}
	if previous == nil {
		return nil, nil
	}

	change := object.Hash([]any{owner.UID, p.Chart.Facts.Digest, p.Checksum})
	deployed := health.Assess(p.Observed.Owned, pods, health.Recorded{Components: r.Components}, e.now())
	upgrade := preupgrade.Upgrade{
		Previous:   *previous,
		Change:     change[:len(change)/2],
		Desired:    p.Desired,
		Live:       p.Observed.Owned,
		Primary:    p.primary(),
		Jobs:       jobs,
		Components: deployed.Components,
		Pods:       pods,
	}
	return upgrade.Order(), nil
}

// preUpgradeJobs returns the Jobs that an upgrade waits for. One that the chart suspends would never complete.
func (p *Previewed) preUpgradeJobs(r Request, pods []*corev1.Pod) (jobs []preupgrade.Job) {
	for _, job := range p.Objects.InApplyOrder() {
		if object.IsPreUpgradeJob(job) && !values.At[bool](job.Tree, "spec", "suspend") {
			jobs = append(jobs, preupgrade.Job{Object: job, State: p.desiredRunState(r, job.ID(), pods)})
		}
	}
	return jobs
}

// desiredRunState returns the state of the run of a Job that the plan asks for, or JobWaiting if it has not been created.
func (p *Previewed) desiredRunState(r Request, id manifest.ID, pods []*corev1.Pod) v1alpha1.JobState {
	live, exists := p.Observed.Owned.Find(id)
	desired, isDesired := p.Desired.Find(id)
	if exists && isDesired && !live.IsTerminating() && runOf(live) == runOf(desired) {
		if health.HasSucceeded(live, pods) {
			return v1alpha1.JobComplete
		}
		return health.RunOf(live).State
	}
	if !slices.Contains(p.SkippedJobs, id) {
		return v1alpha1.JobWaiting
	}

	// It has finished, and was deleted. The status may not have its result yet.
	runs := r.Jobs
	if exists {
		runs = slices.Concat([]v1alpha1.JobRun{health.RunOf(live)}, runs)
	}
	for _, run := range health.FinishedRuns(runs) {
		if run.Name == id.Name {
			return run.State
		}
	}
	return v1alpha1.JobWaiting
}

// addOrderEffects shows the order in a plan. It does not name the Deployments that wait: they depend on the readiness of
// pods, which can change between the confirmation of a plan and its apply.
func addOrderEffects(p *v1alpha1.Plan, order *preupgrade.Order) {
	if !order.Waits() {
		return
	}
	for _, job := range order.Incomplete {
		plan.AddEffect(p, v1alpha1.DetailRunsFirst, v1alpha1.ObjectRef{Kind: "Job", Name: job},
			"must complete before any serving Deployment changes (pre-upgrade hook)")
	}
	for _, name := range order.Stopped {
		plan.AddEffect(p, v1alpha1.DetailStoppedForJob, v1alpha1.ObjectRef{Kind: "Deployment", Name: name},
			"stops while the pre-upgrade Job runs, because they share a PVC (strategy Recreate)")
	}
}

// Postpones reports whether Converge leaves an object as it is, until the pre-upgrade Jobs have completed.
func (p *Previewed) Postpones(ref v1alpha1.ObjectRef) bool {
	return p.Order.Waits() && slices.ContainsFunc(p.Order.Postponed, func(id manifest.ID) bool { return plan.Ref(id) == ref })
}

// assessWait computes the health of an addon that waits for its pre-upgrade Jobs. Only they decide its state: any other
// problem is one of the previous revision, which the rest of the upgrade may fix.
func (e *Engine) assessWait(r Request, owner apply.Owner, c *Converged) health.Status {
	live := slices.Clone(c.Live)
	for _, o := range e.Cluster.Obsolete(owner, c.Desired.IDs(), c.Observed) {
		if object.IsDeployment(o) { // it still serves
			live = append(live, o)
		}
	}

	// The new primary Service may select no pod yet, so it is not checked.
	status := e.Assess(owner, live, "", health.Recorded{Components: r.Components, Jobs: r.Jobs, Revised: r.Revised})
	pods := e.Cluster.Pods(owner)
	var waiting []manifest.ID
	for _, job := range c.preUpgradeJobs(r, pods) {
		_, exists := live.Find(job.ID())
		if job.State == v1alpha1.JobWaiting && !exists {
			waiting = append(waiting, job.ID())
		}
	}
	status.MarkWaiting(waiting)

	isOtherWorkload := func(o manifest.Object) bool {
		return object.IsDeployment(o) || (object.IsJob(o) && !slices.Contains(c.Order.Jobs, o.ID().Name))
	}
	isOtherRun := func(run v1alpha1.JobRun) bool { return !slices.Contains(c.Order.Jobs, run.Name) }
	recorded := health.Recorded{Jobs: slices.DeleteFunc(slices.Clone(status.Jobs), isOtherRun)}
	ofJobs := health.Assess(slices.DeleteFunc(live, isOtherWorkload), pods, recorded, e.now())

	status.Advice = ""
	switch {
	case ofJobs.State == health.Degraded && c.Order.Restored:
		status.State = health.Degraded
		status.Reason = ofJobs.Reason + "; the addon's primary waits for it before it starts on the restored data"
	case ofJobs.State == health.Degraded:
		status.State = health.Degraded
		status.Reason = ofJobs.Reason + "; the upgrade waits for it, and no serving Deployment has changed"
	case c.Order.Action == preupgrade.AwaitStop:
		status.State = health.Installing
		status.Reason = "stopping " + listNames("Deployment", c.Order.Stopped) + " for the pre-upgrade " + listNames("Job", c.Order.Incomplete)
	default:
		status.State = health.Installing
		status.Reason = "waiting for the pre-upgrade " + listNames("Job", c.Order.Incomplete) + " to complete"
	}
	return status
}

func listNames(kind string, names []string) string {
	const maxNames = 3
	var refs []string
	for _, name := range names {
		refs = append(refs, kind+"/"+name)
	}
	return display.JoinFirst(refs, maxNames)
}
