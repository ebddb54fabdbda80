package addonbackup

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/operation"
)

func (r *run) otherTasks(ctx context.Context) ([]v1alpha1.ZaentrumBackupTask, error) {
	var tasks v1alpha1.ZaentrumBackupTaskList
	err := r.list(ctx, &tasks, nil)
	return slices.DeleteFunc(tasks.Items, func(t v1alpha1.ZaentrumBackupTask) bool { return t.UID == r.task.UID }), err
}

// active reports whether a task has got its turn, and has not released everything yet.
func active(t *v1alpha1.ZaentrumBackupTask) bool {
	switch t.Status.Phase {
	case "", v1alpha1.BackupReading, v1alpha1.BackupPlanned, v1alpha1.BackupPending:
		return false
	}
	return !t.Status.Phase.Finished() || slices.Contains(t.Finalizers, v1alpha1.FinalizerBackupTask)
}

// awaitRepository makes tasks take turns, because pruning and checking need the repository to themselves.
func (r *run) awaitRepository(others []v1alpha1.ZaentrumBackupTask) error {
	done := []v1alpha1.BackupPhase{v1alpha1.BackupBlocked, v1alpha1.BackupStarting, v1alpha1.BackupCleaning}
	for _, t := range others {
		// The addon's status, on which awaitAddon relies, lags behind, and the addon may not exist.
		sameData := affectsAddon(r.task) && t.Spec.Addon == r.task.Spec.Addon && t.Status.Phase != v1alpha1.BackupBlocked
		if active(&t) && (sameData || !slices.Contains(done, t.Status.Phase)) {
			return waitf("waiting for the %s task %s", strings.ToLower(string(t.Spec.Action)), t.Name)
		}
	}
	return nil
}

func (r *run) shared() []string { return cmp.Or(r.task.Spec.Shared, &v1alpha1.SharedData{}).Databases }

// awaitShared waits for the restores that fill the databases in spec.shared.
func (r *run) awaitShared(others []v1alpha1.ZaentrumBackupTask) error {
	slices.SortFunc(others, func(a, b v1alpha1.ZaentrumBackupTask) int {
		return b.CreationTimestamp.Compare(a.CreationTimestamp.Time)
	})
	for _, part := range r.shared() {
		i := slices.IndexFunc(others, func(t v1alpha1.ZaentrumBackupTask) bool {
			return t.Spec.Confirmed && t.Status.Plan != nil && slices.Contains(slices.Concat(t.Status.Plan.Creates, t.Status.Plan.Replaces), part)
		})
		switch {
		case i < 0 || others[i].Status.Reason != "":
			return failf(v1alpha1.BackupUnavailable, "the restore that was to fill %s has failed or was canceled", part)
		case !others[i].Status.Phase.Finished():
			return waitf("waiting for the restore of addon %s, which fills %s", others[i].Spec.Addon, part)
		}
	}
	return nil
}

// awaitAddon waits for the addon's other operations.
func (r *run) awaitAddon() error {
	request := operation.Backup
	switch {
	case r.restores():
		request = operation.Restore
	case r.task.Spec.Cause == v1alpha1.CauseUpgrade:
		request = operation.UpgradeBackup
	}
	switch blocker := operation.Check(r.addon, request); {
	case blocker == nil:
		return nil
	case blocker.Kind == operation.Jobs:
		return r.failAfter(time.Hour, "waiting, because "+blocker.Error())
	default:
		return waitf("waiting, because %v", blocker)
	}
}
