package backup

import (
	"path/filepath"
	"strings"
	"testing"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
)

var beforeChange = taskSpec{Action: v1alpha1.ActionBackup, Addon: "notes", Cause: v1alpha1.CauseUpgrade}

// withSmallBackup takes the backup that shows the addon's size, and then writes "saved". It returns the backup's ID.
func (c *fakeCluster) withSmallBackup() string {
	c.clock = c.clock.Add(time.Hour) // a pod compares its deadline with the real time
	c.write("earlier")
	id := c.backUp()
	c.write("saved")
	c.pods = nil
	return id
}

// startSinglePod returns a task whose Job exists. The next call of settle runs its pod.
func (c *fakeCluster) startSinglePod() *task {
	c.Helper()
	t := c.await(c.start(beforeChange), v1alpha1.BackupStopping)
	c.advance(t)
	c.equal("the phase, in a single pod", []any{t.Status.Phase, t.Status.SinglePod}, "[Saving true]")
	return t
}

func (c *fakeCluster) advance(t *task) {
	c.Helper()
	c.get(t.Name, t)
	c.must(c.controller.newRun(t).advance(c.Context()))
}

// hangPod gives the task's Job a pod that never exits.
func (c *fakeCluster) hangPod() {
	j := items[*batchv1.Job](c, &batchv1.JobList{})[0]
	c.create(&corev1.Pod{
		ObjectMeta: named(j.Name, batchv1.JobNameLabel, j.Name, v1alpha1.LabelBackupTask, j.Labels[v1alpha1.LabelBackupTask]),
		Status:     corev1.PodStatus{Phase: corev1.PodRunning},
	})
}

// expectRepeated checks that an ordinary backup has taken the place of the single pod's, and restores it.
func (c *fakeCluster) expectRepeated(t *task, earlier, cause string) {
	c.Helper()
	status := c.finish(t, "")
	c.contains(status.Warnings, cause)
	c.equal("the pods for the record", c.countPods(stepRecord), 1)
	c.equal("the backups", c.listed(), []string{status.Backup.ID, earlier})
	c.write("current")
	c.restore(taskSpec{}, "")
	c.expect("saved")
}

func TestSinglePod_SavesFilesAndDatabase(t *testing.T) {
	c := withPostgres(t, managed)
	c.withSmallBackup()
	c.intercept = func(*corev1.Pod) int32 {
		c.equal("the addon is stopped", c.stopped(), true)
		return 0
	}
	status := c.finish(c.start(beforeChange), "")
	c.intercept = nil
	c.equal("the pods", len(c.pods), 1)
	c.equal("the backup", contents(status.Backup), "[pvc/notes postgres/ledger] without []")
	c.equal("the warnings", status.Warnings, "[]")
	c.equal("the measured volumes and databases", []int{len(status.Volumes), len(status.Databases)}, "[1 1]")
	c.must(c.controller.AwaitBackup(t.Context(), c.addon("notes")))

	for _, container := range c.pods[0].Spec.Containers {
		hasCredentials := len(container.EnvFrom) > 0
		c.equal(container.Name+" has the repository's credentials", hasCredentials, container.Name == containerRestic)
	}

	c.write("current")
	c.equal("the restored backup", c.restore(taskSpec{BeforeUpgrade: true}, "").Plan.Backup.ID, status.Backup.ID)
	c.expect("saved")
}

func TestSinglePod_NeedsNoReportOfItsExit(t *testing.T) {
	for name, tc := range map[string]struct {
		age  time.Duration
		want v1alpha1.BackupPhase
	}{"saved": {0, v1alpha1.BackupSucceeded}, "late": {2 * time.Hour, v1alpha1.BackupSaving}} {
		t.Run(name, func(t *testing.T) {
			c := newCluster(t)
			c.clock = c.clock.Add(-tc.age)
			c.withSmallBackup()
			backup := c.startSinglePod()
			c.settle()

			pod := items[*corev1.Pod](c, &corev1.PodList{})[0]
			running := corev1.ContainerState{Running: &corev1.ContainerStateRunning{}}
			pod.Status = corev1.PodStatus{Phase: corev1.PodRunning, ContainerStatuses: []corev1.ContainerStatus{{Name: containerResult, State: running}}}
			c.must(c.api.Status().Update(t.Context(), pod))
			c.advance(backup)
			c.equal("the phase", backup.Status.Phase, tc.want)
			c.equal("the volume is measured", len(backup.Status.Volumes) == 1, tc.want == v1alpha1.BackupSucceeded)
		})
	}
}

func TestSinglePod_SavesAnAddonWithoutData(t *testing.T) {
	c := newCluster(t)
	c.editStatus = withoutClaims
	c.settle()
	earlier := c.withSmallBackup()
	status := c.finish(c.start(beforeChange), "")
	c.equal("the pods, and the stop", []any{len(c.pods), status.StoppedAt != nil}, "[1 false]")
	c.equal("the backups", c.listed(), []string{status.Backup.ID, earlier})
}

func TestSinglePod_WritesNoRecordOfATruncatedDump(t *testing.T) {
	c := withPostgres(t, managed)
	earlier := c.withSmallBackup()
	programs := c.postgres
	c.postgres = c.mkdir(c.dir, "truncating")
	c.shell(`ln -s "$1/psql" "$2"
		printf '#!/bin/sh\n"%s/pg_dump" "$@" | head -c 100\n[ "$1" = --version ]' "$1" >"$2/pg_dump"; chmod 755 "$2/pg_dump"`, programs, c.postgres)
	backup := c.startSinglePod()
	c.settle()
	c.postgres = programs
	c.equal("the records", c.countRecords(), 1)
	c.expectRepeated(backup, earlier, "cannot dump the database")

	t.Log("the next change does not try a single pod")
	c.equal("a single pod", c.finish(c.start(beforeChange), "").SinglePod, false)
	c.equal("the single pods", c.countPods(stepSaveAll), 1)
}

func (c *fakeCluster) countRecords() int {
	list := `RESTIC_PASSWORD=password restic --no-lock --no-cache -r "$1" snapshots --json --tag part=record`
	return strings.Count(c.shell(list, filepath.Join(c.dir, "repository")), `"short_id"`)
}

func TestSinglePod_WritesNoRecordAfterItsDeadline(t *testing.T) {
	c := newCluster(t)
	c.clock = c.clock.Add(-2 * time.Hour)
	earlier := c.withSmallBackup()
	backup := c.startSinglePod()
	c.settle()
	c.equal("the records", c.countRecords(), 1)
	c.expectRepeated(backup, earlier, "not read in time")
}

func TestSinglePod_IsDeletedIfTheAddonStartedMeanwhile(t *testing.T) {
	c := newCluster(t)
	earlier := c.withSmallBackup()
	backup := c.startSinglePod()
	c.must(c.controller.newRun(backup).stopper.release(t.Context()))
	c.settle()
	c.equal("the records", c.countRecords(), 2)
	c.expectRepeated(backup, earlier, "was started while its data was being copied")
}

func TestSinglePod_KeepsTheAddonStoppedOnlyUntilItsDeadline(t *testing.T) {
	for name, tc := range map[string]struct {
		disturb func(*fakeCluster, *task)
		reason  string
	}{
		"slow":     {func(*fakeCluster, *task) {}, ""},
		"canceled": {func(c *fakeCluster, t *task) { c.must(c.api.Delete(c.Context(), t)) }, v1alpha1.BackupCanceled},
		"Job deleted": {func(c *fakeCluster, _ *task) {
			c.must(c.api.Delete(c.Context(), items[*batchv1.Job](c, &batchv1.JobList{})[0]))
		}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			c := newCluster(t)
			c.withSmallBackup()
			backup := c.startSinglePod()
			c.hangPod()
			tc.disturb(c, backup)

			c.clock = backup.Status.Since.Add(singlePodTimeout)
			c.advance(backup)
			c.equal("stopped at the deadline", c.stopped(), true)
			c.clock = c.clock.Add(time.Second)
			c.advance(backup)
			c.equal("stopped after it", c.stopped(), false)
			c.finish(backup, tc.reason)
		})
	}
}

func TestSuitsSinglePod(t *testing.T) {
	type inputs struct {
		rec     record
		summary v1alpha1.AddonBackups
		ledger  ledger
	}
	now := metav1.Now()
	failedAgo := func(d time.Duration) func(*inputs) {
		return func(in *inputs) { in.ledger.SinglePodFailures = map[string]metav1.Time{"notes": {Time: now.Add(-d)}} }
	}
	for name, tc := range map[string]struct {
		edit func(*inputs)
		want bool
	}{
		"small":              {func(*inputs) {}, true},
		"failed long ago":    {failedAgo(singlePodPause), true},
		"failed recently":    {failedAgo(time.Hour), false},
		"first backup":       {func(in *inputs) { in.summary.Last = nil }, false},
		"large":              {func(in *inputs) { in.summary.Last.Bytes++ }, false},
		"new PVC":            {func(in *inputs) { in.summary.Last.Data = nil }, false},
		"two PVCs":           {func(in *inputs) { in.rec.Volumes = make([]volume, 2) }, false},
		"two databases":      {func(in *inputs) { in.rec.Services = make([]servicesv1.Service, 2) }, false},
		"kept PVC":           {func(in *inputs) { in.rec.Volumes[0].Protected = true }, false},
		"live":               {func(in *inputs) { in.rec.Backup.Live = true }, false},
		"failed backup":      {func(in *inputs) { in.summary.Failure = &v1alpha1.TaskFailure{} }, false},
		"failed sync":        {func(in *inputs) { in.ledger.SyncError = "unreachable" }, false},
		"damaged repository": {func(in *inputs) { in.ledger.Health.DamagedAt = &now }, false},
		"moved repository":   {func(in *inputs) { in.ledger.Repository.MovedAt = &now }, false},
	} {
		var in inputs
		in.rec.Addon.Name = "notes"
		in.rec.Volumes = []volume{{Name: "notes"}}
		in.rec.Backup.Data = []string{"pvc/notes"}
		in.summary.Last = &v1alpha1.Backup{Bytes: maxSinglePodBytes, Data: []string{"pvc/notes"}}
		tc.edit(&in)
		if got := suitsSinglePod(&in.rec, &in.summary, &in.ledger, now.Time); got != tc.want {
			t.Errorf("%s: got %t, want %t", name, got, tc.want)
		}
	}
}
