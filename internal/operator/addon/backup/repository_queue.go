package backup

import (
	"context"
	"runtime"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/operation"
)

// Backups of different addons share the repository, and have status.concurrent meanwhile. Any other task has it to itself, and so
// has a backup that creates it, removes its locks or prunes it. Restores go first, and then the backups that a change waits for.

// maxConcurrent limits the backups that run together. With more of them than cores, each keeps its addon stopped for longer.
var maxConcurrent = min(max(runtime.NumCPU(), 2), 6)

// active reports whether a task has got its turn, and has not released everything yet.
func active(t *v1alpha1.ZaentrumBackupTask) bool {
	switch t.Status.Phase {
	case "", v1alpha1.BackupReading, v1alpha1.BackupPlanned, v1alpha1.BackupPending:
		return false
	}
	return !t.Status.Phase.Finished() || slices.Contains(t.Finalizers, v1alpha1.FinalizerBackupTask)
}

func isReleaseBackup(t *v1alpha1.ZaentrumBackupTask) bool {
	return t.Spec.Action == v1alpha1.ActionBackup && t.Spec.Cause == v1alpha1.CauseUpgrade
}

// mayShareRepository reports whether the task is a backup, and expects a repository that needs no preparation. One that has
// returned to the phase Pending has found otherwise.
func (t *taskState) mayShareRepository(known *ledger, address string) bool {
	exists := known.Repository.Address == address && known.Repository.ID != ""
	return t.task.Spec.Action == v1alpha1.ActionBackup && t.task.Status.Attempt == 0 && exists
}

// repositoryQueue decides when a task may use the repository.
type repositoryQueue struct {
	*taskState
	cache   client.Reader
	objects objectReader
}

// await waits for the tasks that the pending task cannot run beside, and for those that go first.
func (q repositoryQueue) await(ctx context.Context, others []v1alpha1.ZaentrumBackupTask) error {
	var running int
	for i := range others {
		t := &others[i]
		if q.conflictsWith(ctx, t) || q.yieldsTo(ctx, t) {
			return waitFor(t)
		}
		if t.Status.Concurrent && usesRepository(t) {
			running++
		}
	}
	if running >= maxConcurrent {
		return waitf("waiting for one of the %d backups that are running", running)
	}
	return nil
}

// awaitSoleUse waits until no other task uses the repository, for a concurrent backup that is about to prune it.
func (q repositoryQueue) awaitSoleUse(others []v1alpha1.ZaentrumBackupTask) error {
	for i := range others {
		if usesRepository(&others[i]) {
			return waitf("waiting to delete expired data, while the %s task %s runs", strings.ToLower(string(others[i].Spec.Action)), others[i].Name)
		}
	}
	return nil
}

// usesRepository reports whether a task may have a Job that uses the repository.
func usesRepository(t *v1alpha1.ZaentrumBackupTask) bool {
	switch t.Status.Phase {
	case v1alpha1.BackupBlocked, v1alpha1.BackupUnhealthy, v1alpha1.BackupStarting, v1alpha1.BackupCleaning:
		return false
	case v1alpha1.BackupPruning:
		return !t.Status.Concurrent
	}
	return active(t)
}

func waitFor(t *v1alpha1.ZaentrumBackupTask) error {
	if t.Spec.Action == v1alpha1.ActionSync { // it is short, and the operator would repeat a canceled one
		return waitf("waiting until the users and zae's values are saved")
	}
	replacesAddon := t.Spec.Action == v1alpha1.ActionRestore && t.Status.Plan != nil && t.Status.Plan.DeployedVersion != ""
	if replacesAddon { // canceling it can discard writes, so only its own addon's status offers that
		return waitf("waiting for the restore task %s; see: zae addon status %s", t.Name, t.Spec.Addon)
	}
	return waitf("waiting for the %s task %s; %s", strings.ToLower(string(t.Spec.Action)), t.Name, operation.CancelHint(t.Spec.Action, t.Name))
}

func (q repositoryQueue) conflictsWith(ctx context.Context, t *v1alpha1.ZaentrumBackupTask) bool {
	switch t.Status.Phase {
	case v1alpha1.BackupBlocked, v1alpha1.BackupUnhealthy:
		return false
	case v1alpha1.BackupStarting, v1alpha1.BackupCleaning:
		// The addon's status, on which awaitAddon relies, lags behind, and the addon may not exist.
		return changesData(q.task) && t.Spec.Addon == q.task.Spec.Addon
	}

	switch {
	case !active(t):
		return false
	case q.task.Status.Concurrent && t.Status.Concurrent:
		return t.Spec.Addon == q.task.Spec.Addon || q.sharesDatabaseWith(ctx, t)
	}
	neitherPrunes := q.restores() && t.Spec.Action == v1alpha1.ActionVerify
	return !neitherPrunes
}

// sharesDatabaseWith reports whether another task's addon is bound to one of the same databases. Only one task at a time can
// borrow a server's superuser, and its role for reading.
func (q repositoryQueue) sharesDatabaseWith(ctx context.Context, t *v1alpha1.ZaentrumBackupTask) bool {
	other := &v1alpha1.ZaentrumAddon{}
	if q.addon == nil || q.cache.Get(ctx, addonKey(t), other) != nil {
		return false
	}
	theirs := servicesv1.Bindings(other)
	return slices.ContainsFunc(servicesv1.Bindings(q.addon), func(own servicesv1.Binding) bool {
		isSame := func(b servicesv1.Binding) bool { return b.Service == own.Service }
		return own.Service.Kind == servicesv1.KindPostgres && slices.ContainsFunc(theirs, isSame)
	})
}

// yieldsTo reports whether another task goes first.
func (q repositoryQueue) yieldsTo(ctx context.Context, t *v1alpha1.ZaentrumBackupTask) bool {
	if q.restores() || t.Status.Phase != v1alpha1.BackupPending {
		return false
	}
	if t.Spec.Action == v1alpha1.ActionRestore {
		return t.Spec.Shared == nil && q.awaitsOnlyItsTurn(ctx, t, operation.Restore)
	}
	// Any backup of its own addon releases a change.
	goesFirst := isReleaseBackup(t) && !isReleaseBackup(q.task) && t.Spec.Addon != q.task.Spec.Addon
	return goesFirst && q.awaitsOnlyItsTurn(ctx, t, operation.UpgradeBackup)
}

// awaitsOnlyItsTurn reports whether nothing in its addon keeps a pending task from starting.
func (q repositoryQueue) awaitsOnlyItsTurn(ctx context.Context, t *v1alpha1.ZaentrumBackupTask, request operation.Request) bool {
	addon := &v1alpha1.ZaentrumAddon{}
	if q.cache.Get(ctx, addonKey(t), addon) != nil {
		return true
	}
	pods, err := q.objects.activePods(ctx, map[string]string{v1alpha1.LabelAddon: addon.Name})
	if err != nil {
		return true
	}
	if operation.CheckStop(addon.Name, pods, metav1.NewTime(q.now())) != nil {
		return false
	}
	blocker := operation.Check(addon, request)
	return blocker == nil || (request == operation.Restore && (blocker.Kind == operation.BackingUp || blocker.Kind == operation.Stopped))
}
