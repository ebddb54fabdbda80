// Package schedules operates the CronJobs of an addon's scheduled Jobs. The engine applies them and Kubernetes starts
// their runs; this package suspends and resumes them, starts a run on request, and reports the runs.
//
// Each reconcile derives the suspension from the addon's current state, so an interrupted operation cannot leave a
// schedule suspended.
package schedules

import (
	"slices"
	"time"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply/health"
)

// Activity is what an addon is doing that no run may overlap.
type Activity struct {
	Restoring  bool // a restore or a recovery has not finished
	BackingUp  bool // a backup is waiting or running, or a change waits for one
	Stopped    bool // the addon is stopped, or about to be
	PreUpgrade bool // an upgrade waits for its pre-upgrade Jobs
}

// suspendReason is the only decision about whether a schedule is suspended. It returns "" if runs may start.
func suspendReason(activity Activity, s *scheduledJob) v1alpha1.SuspendReason {
	switch {
	case activity.Restoring:
		return v1alpha1.SuspendedForRestore
	case activity.BackingUp:
		return v1alpha1.SuspendedForBackup
	case activity.Stopped:
		return v1alpha1.SuspendedForStop
	case activity.PreUpgrade:
		return v1alpha1.SuspendedForUpgrade
	case s.rerunPending(), s.blockedRun() != nil, slices.ContainsFunc(s.runs, isActiveManualRun):
		return v1alpha1.SuspendedForRerun // concurrencyPolicy covers only the runs that Kubernetes starts
	case s.suspendedByChart():
		return v1alpha1.SuspendedByChart
	}
	return ""
}

// action is what to do about one schedule, in this order.
type action struct {
	suspendFor v1alpha1.SuspendReason
	// rerun starts the requested run.
	rerun bool
	// replace is a run to start again without zae's init container.
	replace *health.ScheduledRun
	// remove lists the runs to delete.
	remove []health.ScheduledRun
	// retryAt, unless zero, is when to decide again.
	retryAt time.Time
}

// dueMargin is how long before and after a scheduled time Kubernetes may be starting a run without having seen a suspension.
const dueMargin = 2 * time.Second

// next is the transition function of a schedule.
func next(activity Activity, s *scheduledJob, now time.Time) action {
	act := action{suspendFor: suspendReason(activity, s), remove: s.obsoleteRuns()}
	if !s.suspended() { // a run is started only once the watch has shown the suspension
		return act
	}

	idle := activity == Activity{}
	blocked := s.blockedRun()
	due := s.nextRunTime()
	switch {
	case blocked != nil && (idle || blocked.Active()): // a backup waits for an active run, and so for its replacement
		act.replace = blocked
	case !idle, !s.rerunPending(), slices.ContainsFunc(s.runs, isActive):
		return act
	case now.Sub(due).Abs() < dueMargin:
		act.retryAt = due.Add(dueMargin)
	default:
		act.rerun = true
	}
	return act
}
