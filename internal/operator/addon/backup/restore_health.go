package backup

import (
	"context"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"

	"zaentrum.io/zae/api/v1alpha1"
)

// This file has the phases in which a restore waits for the addon to work, while the previous data still exists.

const (
	// settleTime is how long the addon must stay Ready. Without a readiness probe, a container is ready until it crashes.
	settleTime = 10 * time.Second
	// failingTimeout and startingTimeout end the wait for an addon that is failing, and for one that is starting or runs a Job.
	failingTimeout  = time.Minute
	startingTimeout = 10 * time.Minute
)

// observed reports whether an addon's status describes its current spec, rather than a stop.
func observed(a *v1alpha1.ZaentrumAddon) bool {
	return a.Status.ObservedGeneration == a.Generation && !a.Stopped()
}

// crashLoops reports whether a container keeps exiting although no Job is left that it could be waiting for. After a stop, such
// an addon is Installing rather than Degraded until its progress deadline.
func crashLoops(a *v1alpha1.ZaentrumAddon) bool {
	crashes := slices.ContainsFunc(a.Status.Components, func(c v1alpha1.Component) bool { return c.Crashes > 0 })
	return crashes && observed(a) && v1alpha1.JobsFinished(a.Status.Jobs)
}

// isReady needs the condition too, because the phase is Ready while a Job still runs.
func isReady(a *v1alpha1.ZaentrumAddon) bool {
	return a.Status.Phase == v1alpha1.PhaseReady && meta.IsStatusConditionTrue(a.Status.Conditions, v1alpha1.ConditionReady)
}

// healthy reports whether the addon has been Ready for settleTime.
func (r restoreSteps) healthy() bool {
	if !observed(r.addon) || !isReady(r.addon) {
		return false
	}
	ready := meta.FindStatusCondition(r.addon.Status.Conditions, v1alpha1.ConditionReady)
	return min(r.elapsed(), r.now().Sub(ready.LastTransitionTime.Time)) >= settleTime
}

// jobHasFailed reports whether a Job has used up its retries on the restored data, so that waiting cannot help.
func (r restoreSteps) jobHasFailed() bool {
	degraded := observed(r.addon) && r.addon.Status.Phase == v1alpha1.PhaseDegraded
	return degraded && slices.ContainsFunc(r.addon.Status.Jobs, func(run v1alpha1.JobRun) bool {
		return run.State == v1alpha1.JobFailed && run.StartTime != nil && !run.StartTime.Before(&r.task.Status.Since)
	})
}

// start lets the operator apply the restored spec. If the restore has replaced data, it waits until the addon is healthy.
func (r restoreSteps) start(ctx context.Context) error {
	if err := r.stopper.release(ctx); err != nil {
		return err
	}
	status := &r.task.Status
	if status.StoppedAt != nil && status.DowntimeSeconds == 0 {
		status.DowntimeSeconds = int32(r.now().Sub(status.StoppedAt.Time) / time.Second)
	}
	if r.aborted() {
		return r.awaitStart(ctx, false)
	}
	status.Restore.Started = true
	if err := r.sealPreviousFiles(ctx); err != nil {
		return err
	}
	if err := r.awaitStart(ctx, r.replacesData()); err != nil {
		status.Restore.Accepted = false
		return err
	}
	status.Restore.Accepted = true
	return nil
}

func (r restoreSteps) awaitStart(ctx context.Context, needsHealth bool) error {
	a := r.addon
	removed := a == nil || r.addonRemoved()
	if removed && needsHealth {
		return failf(v1alpha1.BackupNotHealthy, "the addon was removed")
	}
	if removed {
		return nil
	}

	changed := a.Generation != r.task.Status.Generation && !r.aborted()
	if changed && !r.task.Spec.DataOnly {
		r.warn("the addon's spec was changed after the restore had written it, for example by GitOps")
	}

	failed := observed(a) && a.Status.Phase == v1alpha1.PhaseFailed
	applied := observed(a) && !failed && a.Status.LastAppliedChart != nil
	stalled := failed && meta.IsStatusConditionTrue(a.Status.Conditions, v1alpha1.ConditionStalled)
	waitsForJob := a.Status.Phase == v1alpha1.PhaseReady && !isReady(a)
	timeout := startingTimeout
	if failed || a.Status.Phase == v1alpha1.PhaseDegraded || crashLoops(a) {
		timeout = failingTimeout
	}
	if r.jobHasFailed() {
		timeout = 0
	}

	switch {
	case needsHealth && r.canceled():
		return failf(v1alpha1.BackupCanceled, "the task was canceled")
	case r.healthy(), !needsHealth && (applied || changed):
		return nil
	case r.elapsed() < timeout && waitsForJob:
		return waitf("starting the addon: %s", a.Status.Message)
	case r.elapsed() < timeout, isReady(a):
		return waitf("starting the addon")
	case stalled && !changed:
		// Without pods, nothing was written that switching back would lose.
		pods, err := r.objects.addonPods(ctx)
		if err != nil {
			return err
		}
		if len(pods) == 0 || !needsHealth {
			return failf(v1alpha1.BackupUnavailable, "the spec cannot be applied: %s", a.Status.Message)
		}
		return failf(v1alpha1.BackupNotHealthy, "%s", a.Status.Message)
	case needsHealth:
		return failf(v1alpha1.BackupNotHealthy, "%s", a.Status.Message)
	}

	return waitf("starting the addon")
}

// awaitDecision keeps both copies of the data until the addon is healthy, or an admin has chosen one. zae does not switch back
// by itself, since the addon may have accepted writes. Other tasks run meanwhile.
func (r restoreSteps) awaitDecision(ctx context.Context) error {
	if r.addon == nil || r.addonRemoved() {
		return failf(v1alpha1.BackupInterrupted, "the addon was removed before it became healthy")
	}
	if err := r.awaitLaterTasks(ctx); err != nil {
		return err
	}
	sealing := r.sealPreviousFiles(ctx)
	switch {
	case r.canceled():
		return failf(v1alpha1.BackupCanceled, "the task was canceled")
	case r.task.Spec.Accept, r.healthy():
		r.task.Status.Restore.Accepted = sealing == nil
		return sealing
	}
	return waitf("the restored addon is not healthy, so its previous data is kept; to switch back, which discards what it has written since: "+
		"zae addon restore --cancel %[1]s; to delete the previous data: zae addon restore --accept %[1]s; %[2]s; the cause: %[3]s",
		r.task.Name, otherBackupHint(r.task.Spec, &r.task.Status.Plan.Backup, r.task.Status.Plan.LastHealthy), r.task.Status.Restore.LastError)
}

// awaitLaterTasks waits for the tasks that have begun on the restored data, and fails once one has replaced it.
func (r restoreSteps) awaitLaterTasks(ctx context.Context) error {
	others, err := r.objects.otherTasks(ctx)
	if err != nil {
		return err
	}
	var wait error
	for _, other := range others {
		if !r.isLaterChange(&other) {
			continue
		}
		if other.Status.Restore != nil && other.Status.Restore.Accepted {
			return failf(v1alpha1.BackupInterrupted, "the restore %s has replaced the data", other.Name)
		}
		if active(&other) {
			wait = waitFor(&other)
		}
	}
	return wait
}

func (r restoreSteps) isLaterChange(other *v1alpha1.ZaentrumBackupTask) bool {
	earlier := other.Status.StoppedAt.Before(r.task.Status.StoppedAt)
	return other.Spec.Addon == r.task.Spec.Addon && changesData(other) && !earlier
}
