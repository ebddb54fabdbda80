package operation

import (
	"cmp"
	"fmt"
	"slices"

	"zaentrum.io/zae/api/v1alpha1"
)

// Operation is something that an addon is doing or waiting for.
type Operation struct {
	// Kind identifies the operation, such as BackingUp or Suspended.
	Kind Kind `json:"kind"`
	// State completes a sentence that starts with the addon's name.
	State string `json:"state"`
	// Exit says when the operation ends, or how to end it.
	Exit string `json:"exit"`
}

// Current returns the addon's operations, the most significant first.
func Current(addon *v1alpha1.ZaentrumAddon) []Operation {
	task := taskOf(addon)
	switch {
	case addon.DeletionTimestamp != nil:
		return []Operation{removal}
	case task.Kind == RestoreBlocked: // nothing else can end before it does
		return []Operation{task}
	}
	all := []Operation{task, stopOf(addon, task), holdOf(addon), atomicOf(addon), preUpgradeOf(addon), jobsOf(addon)}
	return slices.DeleteFunc(all, func(o Operation) bool { return o.Kind == "" })
}

var removal = Operation{Removing, "is being removed", "this ends once its objects are deleted"}

func taskOf(addon *v1alpha1.ZaentrumAddon) Operation {
	backups := addon.Status.Backups
	if backups == nil || backups.TaskPhase == "" || backups.TaskPhase == v1alpha1.BackupPending {
		return Operation{}
	}
	cancel := CancelHint(backups.TaskAction, backups.Task)
	switch {
	case backups.TaskPhase == v1alpha1.BackupBlocked:
		return Operation{RestoreBlocked, "is stopped by a restore that cannot continue (" + backups.TaskMessage + ")",
			"restore another backup, or start it on its data as it is: zae addon restore --give-up " + backups.Task}
	case backups.TaskPhase == v1alpha1.BackupUnhealthy:
		return Operation{RestoreUnhealthy, "is not healthy after a restore, and still has its previous data",
			"to switch back, which discards its writes since: zae addon restore --cancel " + backups.Task +
				"; to delete that data: zae addon restore --accept " + backups.Task}
	case backups.TaskAction == v1alpha1.ActionRestore:
		return Operation{Restoring, "is being restored", cancel}
	case backups.TaskAction == v1alpha1.ActionBackup:
		return Operation{BackingUp, "is being backed up", cancel}
	}
	return Operation{}
}

// CancelHint returns the command that cancels a backup task, with what that loses.
func CancelHint(action v1alpha1.BackupAction, task string) string {
	if action == v1alpha1.ActionRestore {
		return "to cancel that, which discards any writes to the restored data: zae addon restore --cancel " + task
	}
	return "to cancel that: zae addon backup --cancel " + task
}

// RestoreLike returns the command that restores a backup in the same way as a task.
func RestoreLike(task v1alpha1.BackupTaskSpec, backup string) string {
	command := RestoreCommand(task.Addon, backup)
	if task.From != "" {
		return command + " --from " + task.From
	}
	if task.DataOnly {
		return command + " --data-only"
	}
	return command
}

// RestoreCommand returns the command that restores a backup.
func RestoreCommand(addon, backup string) string {
	return "zae addon restore " + addon + " --backup " + backup
}

func stopOf(addon *v1alpha1.ZaentrumAddon, task Operation) Operation {
	if !addon.Stopped() {
		return Operation{}
	}
	exit := "it starts again when the copy ends or fails"
	if task.Kind == "" {
		exit += "; to cancel a service's copy, revert the change with zae service update"
	}
	return Operation{Stopped, "is stopped while its data is copied", exit}
}

// holdOf returns the reason why the operator does not apply the spec.
func holdOf(addon *v1alpha1.ZaentrumAddon) Operation {
	name := addon.Name
	skip := "to continue without one: zae addon backup " + name + " --skip"
	switch {
	case addon.Spec.Suspend && addon.Status.LastAppliedChart == nil:
		return Operation{Suspended, "is not installed", "to install its plan: zae addon install " + name}
	case addon.HasPendingChange():
		return Operation{Suspended, "has a pending change",
			"apply it with zae addon install " + name + ", or drop it with zae addon discard " + name}
	case addon.Spec.Suspend:
		return Operation{Suspended, "is suspended", "to resume it: zae addon resume " + name}
	case addon.BackupWait() == v1alpha1.ReasonBackupFailed:
		exit := "it stays queued, and is applied after the next successful backup; to retry now: zae addon backup " + name + "; " + skip
		if history := addon.Status.History; len(history) > 0 {
			exit += fmt.Sprintf("; to withdraw it: zae addon rollback %s --revision %d", name, history[0].Revision)
		}
		return Operation{BackupHold, "has a change that waits for a backup, which failed", exit}
	case addon.BackupWait() != "":
		return Operation{BackupHold, "has a change that waits for a backup", skip}
	case addon.Undecodable() || addon.Status.Phase == v1alpha1.PhaseFailed:
		cause := cmp.Or(addon.SpecError, addon.StatusError, addon.Status.Message)
		return Operation{ApplyFailed, "is Failed: " + cause, "fix the cause; see: zae addon status " + name}
	}
	return Operation{}
}

// OfAtomic returns the kind of an atomic install in a state, or "" if it has ended.
func OfAtomic(state v1alpha1.AtomicState) Kind { return atomicKinds[state] }

var atomicKinds = map[v1alpha1.AtomicState]Kind{
	v1alpha1.AtomicPending:     Atomic,
	v1alpha1.AtomicRollingBack: RollingBack,
	v1alpha1.AtomicRemoving:    Removing,
}

func atomicOf(addon *v1alpha1.ZaentrumAddon) Operation {
	const layout = "2006-01-02 15:04:05 UTC"
	request := cmp.Or(addon.AtomicRequest(), &v1alpha1.AtomicRequest{})
	end := "to end it now: zae addon suspend " + addon.Name
	deadline := "its deadline is " + request.Deadline.UTC().Format(layout) + "; "
	switch kind := OfAtomic(request.State); {
	case kind == Atomic && addon.BackupWait() != "":
		if !request.ApplyBy.IsZero() {
			end = "it is withdrawn after " + request.ApplyBy.UTC().Format(layout) + "; " + end
		}
		return Operation{AtomicQueued, "has an atomic install that starts after the backup", end}
	case kind == Atomic:
		return Operation{kind, "has an atomic install that waits for it to become healthy", deadline + end}
	case kind == RollingBack:
		return Operation{kind, "is being rolled back", deadline + end}
	case kind == Removing:
		return removal
	}
	return Operation{}
}

func preUpgradeOf(addon *v1alpha1.ZaentrumAddon) Operation {
	if !addon.Status.AwaitsPreUpgrade() {
		return Operation{}
	}
	withdraw := "to withdraw the upgrade: zae addon rollback " + addon.Name
	progress := cmp.Or(addon.Status.PreUpgrade, &v1alpha1.PreUpgrade{})
	for _, job := range addon.Status.Jobs {
		if job.State == v1alpha1.JobFailed && slices.Contains(progress.Jobs, job.Name) {
			return Operation{PreUpgrade, "has an upgrade that waits for the Job " + job.Name + ", which failed",
				"to retry: zae addon rerun " + addon.Name + " " + job.Name + "; " + withdraw}
		}
	}
	return Operation{PreUpgrade, "has an upgrade that waits for its pre-upgrade Jobs", "it continues when they complete; " + withdraw}
}

func jobsOf(addon *v1alpha1.ZaentrumAddon) Operation {
	for i, job := range slices.Concat(addon.Status.Jobs, v1alpha1.ScheduledRuns(addon.Status.Schedules)) {
		if !job.Deleted && job.State == v1alpha1.JobRunning {
			exit := "this ends with the Job; for its output: zae addon logs " + addon.Name
			if addon.BackupWait() != "" {
				exit += "; to end it and keep its changes: zae addon backup " + addon.Name + " --end-jobs"
			}
			isScheduled := i >= len(addon.Status.Jobs) // its run is not part of a change
			if !isScheduled && canRollBackData(addon) {
				exit += "; to end it and discard its changes: zae addon rollback " + addon.Name + " --with-data"
			}
			return Operation{Jobs, "is running the Job " + job.Name, exit}
		}
	}
	return Operation{}
}

// canRollBackData reports whether the status names a backup of the revision that a rollback would restore.
func canRollBackData(addon *v1alpha1.ZaentrumAddon) bool {
	earlier := addon.Status.History
	if len(earlier) > 0 && addon.BackupWait() == "" { // otherwise the rollback withdraws the change that waits
		earlier = earlier[1:]
	}
	target := slices.IndexFunc(earlier, func(revision v1alpha1.Installation) bool { return revision.Ready })
	backups := addon.Status.Backups
	if target < 0 || backups == nil {
		return false
	}
	isOfTarget := func(b *v1alpha1.Backup) bool { return b != nil && b.Revision == earlier[target].Revision }
	return isOfTarget(backups.Last) || isOfTarget(backups.BeforeUpgrade)
}
