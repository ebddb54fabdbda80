package addon

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/engine"
	"zaentrum.io/zae/internal/addon/schedule"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/operator/addon/redaction"
	"zaentrum.io/zae/internal/operator/addon/resources"
	"zaentrum.io/zae/internal/operator/addon/schedules"
)

const reasonScheduleFailed = "ScheduleNotUpdated"

func (r *reconciler) scheduler() schedules.Scheduler {
	return schedules.Scheduler{Client: r.client, Live: r.live, Now: r.now}
}

// hasSchedules reports whether the addon has CronJobs that the operator can manage. It sends no request.
func (r *reconciler) hasSchedules(a *v1alpha1.ZaentrumAddon) bool {
	if r.cronJobs.CheckKind(schedules.Kind) != nil {
		return false
	}
	return len(a.Status.Schedules) > 0 || len(r.cronJobs.Of(client.ObjectKeyFromObject(a))) > 0
}

// suspendSchedules keeps runs from starting, ahead of a step that the status does not show yet.
func (r *reconciler) suspendSchedules(ctx context.Context, a *v1alpha1.ZaentrumAddon, reason v1alpha1.SuspendReason) error {
	if !r.hasSchedules(a) {
		return nil
	}
	_, err := r.scheduler().Suspend(ctx, a, reason)
	return err
}

// stopSchedules suspends the schedules for a stop. It returns an *engine.Waiting during a run, so that the addon serves
// until that has finished or the requester has ended it.
func (r *reconciler) stopSchedules(ctx context.Context, a *v1alpha1.ZaentrumAddon) error {
	if !r.hasSchedules(a) {
		return nil
	}
	cronJobs, err := r.scheduler().Suspend(ctx, a, v1alpha1.SuspendedForStop)
	if err != nil {
		return err
	}
	for i := range cronJobs {
		run, err := r.scheduler().ActiveRun(ctx, &cronJobs[i])
		if err != nil {
			return err
		}
		if run != "" {
			return &engine.Waiting{Reason: "waiting for Job/" + run + " to finish before the addon is stopped", After: clusterRetry}
		}
	}
	return nil
}

// syncSchedules suspends or resumes the addon's schedules to match its next status, and reports them in it. It returns how
// soon to repeat that, or 0. A failure is only a warning, so that the rest of the status is still written.
func (r *reconciler) syncSchedules(
	ctx context.Context,
	a *v1alpha1.ZaentrumAddon,
	status *v1alpha1.ZaentrumAddonStatus,
	known *redaction.Secrets,
) time.Duration {
	next := &v1alpha1.ZaentrumAddon{ObjectMeta: a.ObjectMeta, Spec: a.Spec, Status: *status}
	planned := plannedCronJobs(status.Plan)
	if usable, _ := r.shard.Cache.Usable(); !usable {
		return 0
	}
	if err := r.cronJobs.CheckKind(schedules.Kind); err != nil {
		if _, syncing := errors.AsType[*engine.Waiting](err); !syncing {
			status.Schedules = nil // their state is unknown
		}
		return 0
	}
	if len(planned) == 0 && !r.hasSchedules(a) {
		return 0
	}

	observation, err := r.observeSchedules(ctx, next, planned)
	if err != nil {
		r.warnOnce(ctx, a, reasonScheduleFailed, known.Redactor().Line(err.Error()))
		return clusterRetry
	}

	result, err := r.scheduler().Sync(ctx, observation)
	status.Schedules = withRecreated(result.Schedules, status.Schedules, planned)
	if err != nil {
		r.warnOnce(ctx, a, reasonScheduleFailed, known.Redactor().Line(err.Error()))
		return clusterRetry
	}

	for _, run := range result.Replaced {
		r.warnOnce(ctx, a, reasonWaitSkipped, known.Redactor().Line(skippedWaitMessage(run.Job.ID(), run.WaitFailure)))
	}
	if result.RecheckAt.IsZero() {
		return 0
	}
	return max(result.RecheckAt.Sub(r.now()), staleCacheRetry)
}

func plannedCronJobs(p *v1alpha1.Plan) (ids []manifest.ID) {
	for _, ref := range cmp.Or(p, &v1alpha1.Plan{}).Objects {
		if ref.Kind == manifest.CronJobKind {
			ids = append(ids, manifest.ID{APIVersion: schedules.Kind.GroupVersion().String(), Kind: ref.Kind, Name: ref.Name})
		}
	}
	return ids
}

// withRecreated adds the recorded schedules whose CronJob is missing but still planned, so that they keep their last runs.
func withRecreated(current, recorded []v1alpha1.ScheduledJob, planned []manifest.ID) []v1alpha1.ScheduledJob {
	for _, s := range recorded {
		exists := slices.ContainsFunc(current, func(other v1alpha1.ScheduledJob) bool {
			return other.Name == s.Name || other.CronJobUID == s.CronJobUID
		})
		isPlanned := slices.ContainsFunc(planned, func(id manifest.ID) bool { return id.Name == schedule.CronJobName(s.Name) })
		if exists || !isPlanned {
			continue
		}
		s.NextRunTime = nil
		if s.Running() { // it is deleted with its CronJob
			s.LastRun = nil
		}
		current = append(current, s)
	}
	slices.SortFunc(current, func(a, b v1alpha1.ScheduledJob) int { return cmp.Compare(a.Name, b.Name) })
	return current
}

// observeSchedules reads the cache. planned lets it find a CronJob that was created in this reconcile.
func (r *reconciler) observeSchedules(ctx context.Context, a *v1alpha1.ZaentrumAddon, planned []manifest.ID) (schedules.Observation, error) {
	o := schedules.Observation{Addon: a, Pods: r.engine.Cluster.Pods(owner(a))}
	key := client.ObjectKeyFromObject(a)

	observed, err := r.engine.Cluster.ObserveCached(ctx, owner(a), planned)
	if err != nil {
		return o, err
	}
	o.Owned = observed.Owned

	o.Jobs, err = resources.Cached(ctx, r.client, key, "Job")
	if err != nil {
		return o, err
	}
	o.Claims, err = resources.CachedData(ctx, r.client, key)
	if err != nil {
		return o, err
	}
	o.Activity, err = r.activity(ctx, a, o.Owned)
	return o, err
}

func (r *reconciler) activity(ctx context.Context, a *v1alpha1.ZaentrumAddon, owned manifest.Set) (schedules.Activity, error) {
	secrets, err := resources.ValuesSecrets(ctx, r.client, client.ObjectKeyFromObject(a), client.UnsafeDisableDeepCopy)
	if err != nil {
		return schedules.Activity{}, err
	}
	actions, err := r.backups.ActionsInProgress(ctx, a)
	if err != nil {
		return schedules.Activity{}, err
	}

	// The conditions outlast a backup until the change that waited for it is applied.
	return schedules.Activity{
		Restoring:  slices.Contains(actions, v1alpha1.ActionRestore),
		BackingUp:  slices.Contains(actions, v1alpha1.ActionBackup) || a.BackupWait() == v1alpha1.ReasonWaitingForBackup,
		Stopped:    len(stopRequests(secrets)) > 0 || a.Stopped() || anyStoppedForCopy(a, owned),
		PreUpgrade: a.Status.AwaitsPreUpgrade(),
	}, nil
}
