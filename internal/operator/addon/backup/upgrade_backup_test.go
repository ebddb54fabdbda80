package backup

import (
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
)

// holdChange makes the addon report a change that waits for a backup.
func (c *fakeCluster) holdChange() {
	c.editStatus = func(s *v1alpha1.ZaentrumAddonStatus) {
		meta.SetStatusCondition(&s.Conditions, metav1.Condition{
			Type:   v1alpha1.ConditionReady,
			Status: metav1.ConditionFalse,
			Reason: v1alpha1.ReasonWaitingForBackup,
		})
	}
	c.settle()
}

func TestUpgradeBackup_QueuedTaskEndsOnceTheChangeIsReleased(t *testing.T) {
	c := newCluster(t)
	c.write("saved")
	c.holdChange()
	requested := c.await(c.start(taskSpec{Action: v1alpha1.ActionBackup, Addon: "notes", Live: true}), v1alpha1.BackupSaving)
	queued := c.start(taskSpec{Action: v1alpha1.ActionBackup, Addon: "notes", Cause: v1alpha1.CauseUpgrade})
	released := c.finish(requested, "").Backup
	c.equal("the cause of the requested backup", released.Cause, v1alpha1.CauseUpgrade)

	c.must(c.controller.AwaitBackup(t.Context(), c.addon("notes")))
	c.must(c.controller.CancelUpgradeBackups(t.Context(), c.addon("notes")))
	c.clock = c.clock.Add(upgradeRetry)
	c.equal("the queued task stopped the addon", c.finish(queued, v1alpha1.BackupCanceled).StoppedAt != nil, false)
	c.equal("the backups", c.listed(), []string{released.ID})
	c.equal("the backup before the upgrade", c.summary("notes").BeforeUpgrade.ID, released.ID)
	c.equal("the reported failure", c.summary("notes").Error, "")
}

func TestUpgradeBackup_CompleteOneIsNotCanceled(t *testing.T) {
	c := newCluster(t)
	c.write("saved")
	c.backUp()
	c.backUpUntilExpiry()
	backup := c.await(c.start(taskSpec{Action: v1alpha1.ActionBackup, Addon: "notes", Cause: v1alpha1.CauseUpgrade, Live: true}), v1alpha1.BackupPruning)
	c.equal("the phase", backup.Status.Phase, v1alpha1.BackupPruning)
	c.must(c.controller.CancelUpgradeBackups(t.Context(), c.addon("notes")))
	c.equal("the warnings", c.finish(backup, "").Warnings, "[]")
}

func TestUpgradeBackup_OvertakenOneHasAnotherCause(t *testing.T) {
	c := newCluster(t)
	c.write("saved")
	c.holdChange()
	backup := c.await(c.start(taskSpec{Action: v1alpha1.ActionBackup, Addon: "notes"}), v1alpha1.BackupPrecopying)
	c.editStatus = func(s *v1alpha1.ZaentrumAddonStatus) { s.History[0].Revision = 2 }
	c.settle()

	taken := c.finish(backup, "").Backup
	c.equal("the revision and the cause", []any{taken.Revision, taken.Cause}, []any{2, v1alpha1.CauseRequest})
}

func TestUpgradeBackup_HoldNamesADebuggingPod(t *testing.T) {
	c := newCluster(t)
	c.holdChange()
	shell := &corev1.Pod{ObjectMeta: named("notes-debug", v1alpha1.LabelAddon, "notes")}
	shell.OwnerReferences = []metav1.OwnerReference{{Kind: "Deployment", Name: "notes"}}
	c.create(shell)
	c.await(c.start(taskSpec{Action: v1alpha1.ActionBackup, Addon: "notes", Cause: v1alpha1.CauseUpgrade}), v1alpha1.BackupPending)
	c.contains(c.controller.AwaitBackup(t.Context(), c.addon("notes")),
		"the backup is waiting, because addon/notes has a debugging pod from zae addon exec; to end it: kubectl -n zaentrum delete pod notes-debug")
}
