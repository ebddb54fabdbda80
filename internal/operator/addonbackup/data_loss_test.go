package addonbackup

import (
	"testing"
	"time"

	"zaentrum.io/zae/api/v1alpha1"
)

func TestDataLoss_NamesTheBackupBeforeIt(t *testing.T) {
	c := withPostgres(t, managed)
	good := c.diverge()
	service, err := objectReader{live: c.api, owner: taskOwner{namespace: namespace}}.getService(t.Context(), database)
	c.must(err)
	service.Spec.AcceptDataLoss = "7ebf0746"
	u, err := service.Unstructured()
	c.must(err)
	c.must(c.api.Update(t.Context(), u))

	hint := "lost its data; to restore that data: zae addon restore notes --backup " + good
	empty := c.do(v1alpha1.ActionBackup, taskSpec{Live: true}, "")
	c.contains(empty.Warnings, hint)
	planned := c.await(c.start(taskSpec{Action: v1alpha1.ActionRestore, Addon: "notes"}), v1alpha1.BackupPlanned)
	c.contains(planned.Status.Warnings, hint)

	c.contains(c.restore(taskSpec{Backup: good}, "").Warnings, "still defaults to backup "+empty.Backup.ID)
	c.equal("the warnings after the repair", c.do(v1alpha1.ActionBackup, taskSpec{Live: true}, "").Warnings, "[]")
}

func TestRestore_OfOlderBackupSurvivesRecovery(t *testing.T) {
	c := newCluster(t)
	good := c.diverge()
	c.backUp()
	c.restore(taskSpec{Backup: good}, "")
	c.equal("backups without a schedule", c.runDue(time.Minute), 0)
	c.controller.options.Schedule = "@every 24h"
	c.settle()
	c.equal("backups after the restore", c.runDue(time.Minute), 1)
	c.equal("further backups", c.runDue(time.Hour), 0)

	c = c.successor()
	c.controller.options.Schedule = "@every 24h"
	c.restore(taskSpec{}, "")
	c.expect("saved")
	c.equal("backups after a restore of the default", c.runDue(time.Hour), 0)
}
