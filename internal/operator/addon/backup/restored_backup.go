package backup

import (
	"slices"

	"zaentrum.io/zae/api/v1alpha1"
)

// RestoredBackup returns the ID of the backup from which a restore deployed the addon's newest revision, or "".
func (c *Controller) RestoredBackup(a *v1alpha1.ZaentrumAddon, revision *v1alpha1.Installation) string {
	if !c.enabled() {
		return ""
	}
	return restoredBackup(c.tasksOf(a), revision)
}

func restoredBackup(tasks []*v1alpha1.ZaentrumBackupTask, revision *v1alpha1.Installation) string {
	for _, t := range slices.Backward(tasks) {
		if !deployedBy(t, revision) {
			continue
		}
		if !t.Status.Restore.Aborted {
			return t.Status.Plan.Backup.ID
		}
		if safety := t.Status.Backup; safety != nil { // a failed restore returns to it
			return safety.ID
		}
	}
	return ""
}

// deployedBy reports whether a task is a restore that wrote the revision's spec. A restore that finds the spec unchanged
// has the generation of an earlier revision.
func deployedBy(t *v1alpha1.ZaentrumBackupTask, revision *v1alpha1.Installation) bool {
	status := &t.Status
	if status.Restore == nil || status.Plan == nil {
		return false
	}
	wroteSpec := status.Restore.Started || status.Phase == v1alpha1.BackupStarting
	return wroteSpec && status.Generation == revision.Generation && !revision.InstalledAt.Before(&t.CreationTimestamp)
}
