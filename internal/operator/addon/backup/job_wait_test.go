package backup

import (
	"testing"
	"time"

	batchv1 "k8s.io/api/batch/v1"

	"zaentrum.io/zae/api/v1alpha1"
)

// No problem reports a Job that never ends, so the backup that it blocks must.
func TestBackup_FailsAfterWaitingAnHourForAJob(t *testing.T) {
	c := newCluster(t)
	c.create(&batchv1.Job{ObjectMeta: named("migrate", v1alpha1.LabelAddon, "notes")})
	addon := c.addon("notes")
	addon.Status.Jobs = []v1alpha1.JobRun{{Name: "migrate", State: v1alpha1.JobRunning}}
	c.must(c.api.Update(t.Context(), addon))

	waiting := c.await(c.start(taskSpec{Action: v1alpha1.ActionBackup, Addon: "notes"}), v1alpha1.BackupPending)
	c.contains(waiting.Status.Message, "migrate")

	c.clock = c.clock.Add(time.Hour + time.Minute)
	c.contains(c.finish(waiting, v1alpha1.BackupTimedOut).Message, "migrate")
}
