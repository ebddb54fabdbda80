package backup

import (
	"context"
	"slices"

	batchv1 "k8s.io/api/batch/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/schedule"
)

// ActionsInProgress returns the actions of the addon's tasks during which no scheduled Job may start.
func (c *Controller) ActionsInProgress(ctx context.Context, a *v1alpha1.ZaentrumAddon) ([]v1alpha1.BackupAction, error) {
	if !c.enabled() {
		return nil, nil
	}

	tasks := c.tasksOf(a)
	if !c.tasks.HasSynced() { // a restart must not resume a schedule
		var list v1alpha1.ZaentrumBackupTaskList
		err := c.live.List(ctx, &list, client.InNamespace(a.Namespace))
		unavailable := apierrors.IsForbidden(err) || apierrors.IsNotFound(err) || meta.IsNoMatchError(err) // then no task runs
		if err != nil && !unavailable {
			return nil, err
		}
		for i := range list.Items {
			if t := &list.Items[i]; t.Spec.Addon == a.Name {
				tasks = append(tasks, t)
			}
		}
	}

	var actions []v1alpha1.BackupAction
	for _, t := range tasks {
		if suspendsSchedules(t) {
			actions = append(actions, t.Spec.Action)
		}
	}
	return actions, nil
}

// suspendsSchedules reports whether a task is waiting for its turn, or may still use the addon's data.
func suspendsSchedules(t *v1alpha1.ZaentrumBackupTask) bool {
	switch t.Status.Phase {
	case "", v1alpha1.BackupReading, v1alpha1.BackupPlanned, v1alpha1.BackupPruning:
		return false
	}
	return !t.Status.Phase.Finished()
}

// cronJobs returns the CronJobs of an addon, which may be nil. It sends no request for one without a schedule.
func (r objectReader) cronJobs(ctx context.Context, a *v1alpha1.ZaentrumAddon) ([]batchv1.CronJob, error) {
	if a == nil || len(a.Status.Schedules) == 0 {
		return nil, nil
	}
	var list batchv1.CronJobList
	if err := r.list(ctx, &list, map[string]string{v1alpha1.LabelAddon: a.Name}); err != nil {
		return nil, err
	}
	return slices.DeleteFunc(list.Items, func(c batchv1.CronJob) bool { return !metav1.IsControlledBy(&c, a) }), nil
}

// activeRuns returns the unfinished runs of an addon's scheduled Jobs.
func (r objectReader) activeRuns(ctx context.Context, a *v1alpha1.ZaentrumAddon) ([]batchv1.Job, error) {
	if a == nil || len(a.Status.Schedules) == 0 {
		return nil, nil
	}
	var list batchv1.JobList
	if err := r.list(ctx, &list, map[string]string{v1alpha1.LabelAddon: a.Name}); err != nil {
		return nil, err
	}
	return slices.DeleteFunc(list.Items, func(j batchv1.Job) bool { return !schedule.IsActiveRun(&j) }), nil
}

// awaitSchedules waits until the addon's schedules are suspended and, unless the task ends them, their runs have finished.
// The addon's status can lag behind a run that has just started.
func (r stopper) awaitSchedules(ctx context.Context) error {
	if r.restores() || r.task.Spec.EndJobs {
		return nil
	}

	cronJobs, err := r.objects.cronJobs(ctx, r.addon)
	if err != nil {
		return err
	}
	if slices.ContainsFunc(cronJobs, func(c batchv1.CronJob) bool { return !ptr.Deref(c.Spec.Suspend, false) }) {
		return waitf("suspending the addon's scheduled Jobs")
	}

	runs, err := r.objects.activeRuns(ctx, r.addon)
	if err != nil {
		return err
	}
	if len(runs) > 0 {
		return waitf("waiting for a run of a scheduled Job")
	}
	return nil
}

// endRuns deletes the unfinished runs of the addon's scheduled Jobs. The operator stops the addon only once there is none.
func (r stopper) endRuns(ctx context.Context) error {
	runs, err := r.objects.activeRuns(ctx, r.addon)
	if err != nil {
		return err
	}
	for i := range runs {
		err := r.live.Delete(ctx, &runs[i], client.PropagationPolicy(metav1.DeletePropagationBackground))
		if client.IgnoreNotFound(err) != nil {
			return err
		}
	}
	return nil
}
