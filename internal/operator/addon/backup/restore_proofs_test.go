package backup

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/test/tier"
)

// unloadable has a row that its constraint accepts only in this session, like one that compares with the current time.
const unloadable = `SET application_name = booking;
	CREATE TABLE bookings (guest text CHECK (current_setting('application_name') = 'booking')); INSERT INTO bookings VALUES ('c4n4ry')`

// sqlIn runs statements in another database of the server.
func (c *fakeCluster) sqlIn(name, statements string) string {
	c.Helper()
	return c.shell(`"$1" -XqAt "$2" -c "$3"`, c.server.Program("psql"), c.uri("app:app")+"?dbname="+name, statements)
}

func TestRestore_SafetyDumpMustLoad(t *testing.T) {
	c := withPostgres(t, managed)
	c.diverge()
	c.sql(unloadable)
	message := c.restore(taskSpec{InPlace: true}, v1alpha1.BackupDatabaseFailed).Message
	c.contains(message, "table data public.bookings: SQLSTATE 23514")
	c.equal("quotes the row", strings.Contains(message, "c4n4ry"), false)
	c.expect("current")

	c.contains(c.restore(taskSpec{}, "").Warnings, "--delete-database")
	c.restore(taskSpec{}, "") // a later restore does not drop it either
	retained := c.summary("notes").RetainedDatabases
	c.equal("the retained rows", fmt.Sprint(len(retained), c.sqlIn(retained[0].Name, "TABLE bookings")), "1c4n4ry")
	c.do(v1alpha1.ActionDelete, taskSpec{Database: replacedPrefix + "00000000"}, v1alpha1.BackupNotFound)
	c.do(v1alpha1.ActionDelete, taskSpec{Database: retained[0].Name}, "")
	c.expect("saved")
	c.equal("listed", c.summary("notes").RetainedDatabases, "[]")
}

// decide accepts an unhealthy restore, or switches back.
func (c *fakeCluster) decide(restore *task, accept bool) {
	c.get(restore.Name, restore)
	if restore.Spec.Accept = accept; accept {
		c.must(c.api.Update(c.Context(), restore))
	} else {
		c.must(c.api.Delete(c.Context(), restore))
	}
}

// unhealthyRestore restores a backup on which the addon does not start.
func (c *fakeCluster) unhealthyRestore() *task {
	c.Helper()
	c.write("corrupt")
	c.backUp()
	c.write("current")
	restore := c.await(c.start(restoreNotes), v1alpha1.BackupStarting)
	started := c.clock
	c.await(restore, v1alpha1.BackupUnhealthy)
	c.equal("the crash loop is reported within two simulated minutes", c.clock.Sub(started) < 2*time.Minute, true)
	c.contains(restore.Status.Message, "--accept "+restore.Name)
	return restore
}

func TestRestore_KeepsPreviousDataUntilHealthy(t *testing.T) {
	t.Parallel()
	t.Run("switch back", func(t *testing.T) {
		c := withPostgres(t, managed)
		restore := c.unhealthyRestore()
		c.clock = c.clock.AddDate(0, 1, 0)
		c.backUp() // other tasks run meanwhile, and the superuser has no password
		c.do(v1alpha1.ActionDelete, taskSpec{Backup: restore.Status.Backup.ID}, v1alpha1.BackupUnavailable)
		c.shell(`rm -r "$1"/repository/*`, c.dir)
		c.decide(restore, false)
		c.finish(restore, v1alpha1.BackupCanceled)
		c.expect("current")
	})
	t.Run("accept", func(t *testing.T) {
		c := newCluster(t)
		restore := c.unhealthyRestore()
		c.decide(restore, true)
		c.finish(restore, "")
		c.expect("corrupt")
	})
	t.Run("repair", func(t *testing.T) {
		c := newCluster(t)
		restore := c.unhealthyRestore()
		c.write("repaired")
		c.finish(restore, "")
		c.expect("repaired")
	})
	t.Run("another backup", func(t *testing.T) {
		c := newCluster(t)
		good := c.diverge()
		restore := c.unhealthyRestore()
		c.restore(taskSpec{Backup: good, InPlace: true}, v1alpha1.BackupUnavailable)
		c.restore(taskSpec{Backup: good}, "")
		c.finish(restore, v1alpha1.BackupInterrupted)
		c.expect("saved")
	})
	t.Run("removal", func(t *testing.T) {
		tier.Slow(t)
		c := withPostgres(t, managed)
		restore := c.unhealthyRestore()
		c.must(c.api.Delete(t.Context(), c.addon("notes")))
		c.finish(restore, v1alpha1.BackupInterrupted)
		name := replacedPrefix + restore.Status.Backup.ID
		c.equal("the previous data", c.files("cat .zae-restore-*/old/*")+c.sqlIn(name, "TABLE words"), "currentcurrent")
		c.do(v1alpha1.ActionDelete, taskSpec{Database: name}, "")
	})
	t.Run("previous files deleted", func(t *testing.T) {
		tier.Slow(t)
		c := newCluster(t)
		restore := c.unhealthyRestore()
		c.files("rm -r .zae-restore-*")
		c.decide(restore, false)
		c.contains(c.await(restore, v1alpha1.BackupBlocked).Status.Message, "restore the safety backup")
		c.restore(taskSpec{Backup: restore.Status.Backup.ID}, "")
		c.expect("current")
	})
}

// restoreWithSlowJob returns a restore whose addon has started, and runs a Job.
func (c *fakeCluster) restoreWithSlowJob() *task {
	c.Helper()
	c.diverge()
	restore := c.await(c.start(restoreNotes), v1alpha1.BackupReplacing)
	c.migrating = true
	return c.await(restore, v1alpha1.BackupStarting)
}

// outlastWait lets a restore's wait for its addon expire.
func (c *fakeCluster) outlastWait(restore *task) {
	c.Helper()
	c.clock = c.clock.Add(startingTimeout)
	c.await(restore, v1alpha1.BackupUnhealthy)
	c.equal("the phase", restore.Status.Phase, v1alpha1.BackupUnhealthy)
	c.contains(restore.Status.Message, "waiting for Job/migrate")
	c.equal("both copies", c.files("cat saved .zae-restore-*/old/current"), "saved\ncurrent")
}

// finishJob ends the Job, and checks that the restore then succeeds no earlier than the addon has settled.
func (c *fakeCluster) finishJob(restore *task) {
	c.Helper()
	c.migrating = false
	c.settle()
	readyAt := c.addon("notes").Status.Conditions[0].LastTransitionTime
	c.await(restore, v1alpha1.BackupCleaning)
	if waited := restore.Status.Since.Sub(readyAt.Time); waited < settleTime {
		c.Errorf("the previous data is deleted after %s of readiness, want at least %s", waited, settleTime)
	}
	c.finish(restore, "")
	c.expect("saved")
}

func TestRestore_KeepsPreviousDataWhileAJobRuns(t *testing.T) {
	t.Parallel()
	t.Run("within the wait", func(t *testing.T) {
		c := newCluster(t)
		restore := c.restoreWithSlowJob()
		for range 12 { // longer than failingTimeout
			c.await(restore, v1alpha1.BackupStarting)
			c.equal("the phase", restore.Status.Phase, v1alpha1.BackupStarting)
		}
		c.contains(restore.Status.Message, "waiting for Job/migrate")
		c.finishJob(restore)
	})
	t.Run("after the wait", func(t *testing.T) {
		c := newCluster(t)
		restore := c.restoreWithSlowJob()
		c.outlastWait(restore)
		c.finishJob(restore)
	})
	t.Run("accept", func(t *testing.T) {
		c := newCluster(t)
		restore := c.restoreWithSlowJob()
		c.outlastWait(restore)
		c.decide(restore, true)
		c.finish(restore, "")
		c.expect("saved")
	})
	t.Run("switch back", func(t *testing.T) {
		c := newCluster(t)
		restore := c.restoreWithSlowJob()
		c.outlastWait(restore)
		c.decide(restore, false)
		c.finish(restore, v1alpha1.BackupCanceled)
		c.expect("current")
	})
}

func TestRestore_RefusedChartNeverStopsTheAddon(t *testing.T) {
	c := newCluster(t)
	c.diverge()
	c.controller.addons.Plan = func(context.Context, *v1alpha1.ZaentrumAddon, v1alpha1.ZaentrumAddonSpec, []client.Object) (SpecPlan, error) {
		return SpecPlan{Refusal: "the class is immutable"}, nil
	}
	status := c.restore(taskSpec{}, v1alpha1.BackupUnavailable)
	c.contains(status.Plan.Needs, "the class is immutable")
	c.equal("stopped", status.StoppedAt != nil, false)
	c.expect("current")
}

func TestRestore_EndsHungJobAndGoesFirst(t *testing.T) {
	c := newCluster(t)
	id := c.diverge()
	hang := func() {
		a, j := c.addon("notes"), &batchv1.Job{ObjectMeta: named("migrate", v1alpha1.LabelAddon, "notes")}
		j.OwnerReferences = []metav1.OwnerReference{{UID: a.UID, Controller: new(true)}}
		c.create(j, &corev1.Pod{ObjectMeta: named("migrate", v1alpha1.LabelAddon, "notes", batchv1.JobNameLabel, "migrate")})
		a.Status.Jobs = []v1alpha1.JobRun{{Name: "migrate", State: v1alpha1.JobRunning}}
		c.must(c.api.Update(t.Context(), a))
	}
	hang()
	c.do(v1alpha1.ActionBackup, taskSpec{EndJobs: true}, "")
	hang()
	restore := c.await(c.start(taskSpec{Action: v1alpha1.ActionRestore, Addon: "notes", Backup: id}), v1alpha1.BackupPlanned)
	c.contains(restore.Status.Warnings, "ends the running Job migrate")

	// The second check waits as long as the restore, and is reconciled before it.
	c.await(c.start(taskSpec{Action: v1alpha1.ActionCheck}), v1alpha1.BackupChecking)
	routine := &task{ObjectMeta: named("0"), Spec: taskSpec{Action: v1alpha1.ActionCheck}}
	c.create(routine)
	c.get(restore.Name, restore)
	restore.Spec.Confirmed = true
	c.must(c.api.Update(t.Context(), restore))
	c.await(restore, v1alpha1.BackupReplacing)
	c.get(routine.Name, routine)
	c.contains(routine.Status.Message, restore.Name+"; see: zae addon status notes")
	c.finish(restore, "")
	c.expect("saved")
}

func TestJobs_DoNotAwaitMissingImage(t *testing.T) {
	c, task, _ := fakeBackup(true)
	for _, tc := range []struct {
		cause string
		age   time.Duration
		fails bool
	}{
		{"manifest unknown: not found", 0, true}, {"connection refused", 0, false}, {"connection refused", 2 * time.Minute, true},
	} {
		state := corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: "ErrImagePull", Message: tc.cause}}
		pod := corev1.Pod{Status: corev1.PodStatus{Phase: corev1.PodPending, ContainerStatuses: []corev1.ContainerStatus{{Name: containerRestic, State: state}}}}
		pod.Spec = *c.newRun(task).backup.pods.newPod(podSettings{}, stepRead, nil)
		j := &batchv1.Job{CreationTimestamp: metav1.NewTime(time.Now().Add(-tc.age))}
		if _, failed := c.newRun(task).jobs.progress(t.Context(), j, []corev1.Pod{pod}); (failed != nil) != tc.fails {
			t.Errorf("%+v: got %v", tc, failed)
		}
	}
}
