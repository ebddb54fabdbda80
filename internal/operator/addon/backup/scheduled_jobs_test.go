package backup

import (
	"testing"

	"zaentrum.io/zae/api/v1alpha1"
)

func TestSuspendsSchedules(t *testing.T) {
	for phase, want := range map[v1alpha1.BackupPhase]bool{
		v1alpha1.BackupPlanned:      false, // it may never be confirmed
		v1alpha1.BackupPending:      true,
		v1alpha1.BackupProvisioning: true,
		v1alpha1.BackupSaving:       true,
		v1alpha1.BackupPruning:      false,
		v1alpha1.BackupStarting:     true,
		v1alpha1.BackupUnhealthy:    true,
		v1alpha1.BackupBlocked:      true,
		v1alpha1.BackupSucceeded:    false,
		v1alpha1.BackupFailed:       false,
	} {
		task := &v1alpha1.ZaentrumBackupTask{}
		task.Status.Phase = phase
		if got := suspendsSchedules(task); got != want {
			t.Errorf("%s: got %t, want %t", phase, got, want)
		}
	}
}
