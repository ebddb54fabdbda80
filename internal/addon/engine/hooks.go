package engine

import (
	"context"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/engine/decorate"
	"zaentrum.io/zae/internal/addon/plan"
	"zaentrum.io/zae/internal/addon/schedule"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/kube/apply/health"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/render"
)

// An install hook of a wrapped chart may reset a password or a database, so it runs only on new data. Afterwards it is
// omitted from the desired objects, which prunes its Job, and stays in the status so that it can be rerun.

// The reasons in the status of an omitted install hook.
const (
	hookRanOnce = "install hook; runs again only on request"
	hookNotRun  = "install hook; not run on existing data"
)

// ExistingData describes the data that an addon already has.
type ExistingData struct {
	// HealthyCharts are the names of the charts that have been healthy on it. An empty name matches any chart.
	HealthyCharts []string
	// Restored is set if it comes from a backup.
	Restored bool
	// Kept is set if a removed addon left it. PendingJobs are the install hooks that had not completed on it.
	Kept        bool
	PendingJobs []string
}

// Deployable returns the rendered objects without the Jobs that are never created. A Job that has a schedule becomes a CronJob.
func (c *Checked) Deployable() manifest.Set {
	return schedule.CronJobs(slices.DeleteFunc(slices.Clone(c.Objects), c.Chart.Wrapped.NeverRuns))
}

// installHooks decides which install hooks are applied.
type installHooks struct {
	request Request
	checked *Checked
	owner   apply.Owner
	jobs    manifest.Set
	data    ExistingData
}

func newInstallHooks(ctx context.Context, r Request, checked *Checked, owner apply.Owner) (_ installHooks, err error) {
	hooks := installHooks{request: r, checked: checked, owner: owner}
	for _, o := range checked.Objects {
		if checked.Chart.Wrapped.ScheduleOf(o) == render.AtInstall {
			hooks.jobs = append(hooks.jobs, o)
		}
	}
	if len(hooks.jobs) > 0 && r.ExistingData != nil {
		hooks.data, err = r.ExistingData(ctx)
	}
	return hooks, err
}

// hookDecisions is the result of installHooks.decide.
type hookDecisions struct {
	// pending names the hooks that have yet to complete on this data.
	pending []string
	omitted []omittedHook
}

// omittedHook is an install hook that is not applied.
type omittedHook struct {
	id  manifest.ID
	run v1alpha1.JobRun // for the status
	// recorded is set if the status already has it as complete and deleted.
	recorded bool
}

func (h installHooks) decide(observed *apply.Observation) (decisions hookDecisions) {
	live := without(observed.Owned, observed.Adopted)
	for _, job := range h.jobs {
		id := job.ID()
		last := h.lastRun(id, observed)
		if last.State != v1alpha1.JobComplete && h.hasNewData(id.Name, observed) {
			decisions.pending = append(decisions.pending, id.Name)
			continue
		}

		run := decorate.RunID(h.request.withRestarts(manifest.Set{job}, live)[0], h.checked.Decoration(h.owner))
		if h.isRerun(last) || h.isUnchanged(last, run) {
			continue
		}

		omitted := omittedHook{id: id, run: last, recorded: last.State == v1alpha1.JobComplete && last.Deleted}
		if last.State != v1alpha1.JobComplete {
			omitted.run = v1alpha1.JobRun{Name: id.Name, State: v1alpha1.JobComplete, Reason: hookNotRun}
		} else if last.Reason == "" {
			omitted.run.Reason = hookRanOnce
		}
		if at := h.request.lastRestart(job, live); !at.IsZero() {
			omitted.run.RerunAt = &metav1.Time{Time: at}
		}
		omitted.run.Run = run
		omitted.run.Deleted = true
		decisions.omitted = append(decisions.omitted, omitted)
	}
	return decisions
}

// lastRun returns the addon's own last run of a Job, or the zero value.
func (h installHooks) lastRun(id manifest.ID, observed *apply.Observation) v1alpha1.JobRun {
	if slices.Contains(observed.Adopted, id) {
		return v1alpha1.JobRun{}
	}
	if live, exists := observed.Owned.Find(id); exists {
		run := health.RunOf(live)
		run.Deleted = live.IsTerminating()
		return run
	}
	for _, run := range h.request.Jobs {
		if run.Name == id.Name {
			run.Deleted = true
			return run
		}
	}
	return v1alpha1.JobRun{}
}

// hasNewData reports whether a hook that has not completed may run.
func (h installHooks) hasNewData(job string, observed *apply.Observation) bool {
	isSameChart := func(name string) bool { return name == "" || name == h.checked.Chart.Facts.Name }
	adopts := h.owner.Adopt != object.Origin{}
	if h.data.Restored || adopts || slices.ContainsFunc(h.data.HealthyCharts, isSameChart) {
		return false
	}
	if h.data.Kept {
		return slices.Contains(h.data.PendingJobs, job)
	}
	// A kept PVC can outlive its record.
	isKept := func(o manifest.Object) bool { return wasKept(o) || h.owner.OriginOf(o.ID(), o.Unstructured()).Kept }
	return h.request.Established || !slices.ContainsFunc(observed.Owned, isKept)
}

// isRerun reports whether a user has requested a run that has not finished.
func (h installHooks) isRerun(last v1alpha1.JobRun) bool {
	requested := v1alpha1.RequestTime(h.request.Annotations[v1alpha1.AnnotationRerunPrefix+last.Name])
	if last.Name == "" || requested.IsZero() { // a new addon's manifest may have the request of an earlier one
		return false
	}
	started := last.RerunAt != nil && !last.RerunAt.Before(&requested)
	return !started || !last.Finished()
}

// isUnchanged reports whether applying a hook leaves its last run as it is, with its logs or its failure.
func (h installHooks) isUnchanged(last v1alpha1.JobRun, run string) bool {
	if last.Name == "" || (last.Deleted && last.State != v1alpha1.JobFailed) {
		return false
	}
	if last.Run == "" && !last.Deleted { // the platform's operator created it
		return h.request.DeployedDigest == h.checked.Chart.Facts.Digest && !h.request.ChangesValues(h.checked)
	}
	return last.Run == run
}

// omittedIDs returns the Jobs that are not applied.
func (d hookDecisions) omittedIDs() (ids []manifest.ID) {
	for _, hook := range d.omitted {
		ids = append(ids, hook.id)
	}
	return ids
}

// absentIDs returns the omitted Jobs that the status lists as deleted, so that they need no lookup.
func (h installHooks) absentIDs() (ids []manifest.ID) {
	for _, hook := range h.decide(&apply.Observation{}).omitted {
		isDeleted := func(run v1alpha1.JobRun) bool { return run.Name == hook.id.Name && run.Deleted }
		if slices.ContainsFunc(h.request.Jobs, isDeleted) {
			ids = append(ids, hook.id)
		}
	}
	return ids
}

// announce adds an effect for each hook that this plan is the first to omit.
func (d hookDecisions) announce(p *v1alpha1.Plan, addon string) {
	for _, hook := range d.omitted {
		if !hook.recorded {
			plan.Announce(p, hook.id.String()+" is an install hook, and does not run on existing data; to run it: zae addon rerun "+
				addon+" "+hook.id.Name)
		}
	}
}

// PendingJobs returns the names of the install hooks that have yet to complete.
func (p *Previewed) PendingJobs() []string { return p.hooks.pending }
