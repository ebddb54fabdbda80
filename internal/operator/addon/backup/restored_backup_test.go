package backup

import (
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
)

func TestRestoredBackup(t *testing.T) {
	t.Parallel()
	type task = v1alpha1.ZaentrumBackupTask
	revision := &v1alpha1.Installation{Generation: 5, InstalledAt: metav1.NewTime(today.Add(time.Minute))}
	for name, tc := range map[string]struct {
		edit func(*task)
		want string
	}{
		"a restore that starts the addon": {func(*task) {}, "target"},
		"a finished restore": {func(t *task) {
			t.Status.Phase = v1alpha1.BackupSucceeded
			t.Status.Restore.Started = true
		}, "target"},
		"a restore that switches back":   {func(t *task) { t.Status.Restore.Aborted = true }, "safety"},
		"a restore that is only planned": {func(t *task) { t.Status.Phase = v1alpha1.BackupPlanned }, ""},
		"a change after the restore":     {func(t *task) { t.Status.Generation = 4 }, ""},
		"a restore of the deployed spec": {func(t *task) { t.CreationTimestamp = metav1.NewTime(today.Add(time.Hour)) }, ""},
		"the backup before the revision": {func(t *task) { t.Status.Restore = nil }, ""},
	} {
		restore := &task{
			CreationTimestamp: metav1.NewTime(today),
			Status: v1alpha1.BackupTaskStatus{
				Phase:      v1alpha1.BackupStarting,
				Generation: 5,
				Plan:       &v1alpha1.RestorePlan{Backup: v1alpha1.Backup{ID: "target"}},
				Backup:     &v1alpha1.Backup{ID: "safety"},
				Restore:    &v1alpha1.RestoreProgress{},
			},
		}
		tc.edit(restore)
		if got := restoredBackup([]*task{restore}, revision); got != tc.want {
			t.Errorf("%s: got backup %q, want %q", name, got, tc.want)
		}
	}
}
