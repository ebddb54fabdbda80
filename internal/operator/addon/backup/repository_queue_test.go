package backup

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
)

// queued creates the backup of an addon, and advances only that task.
func (c *fakeCluster) queued(addon string, cause v1alpha1.BackupCause) *task {
	c.Helper()
	t := c.start(taskSpec{Action: v1alpha1.ActionBackup, Addon: addon, Cause: cause})
	c.advance(t)
	return t
}

// withOtherAddons adds the addons other-0 and so on, and creates the repository.
func (c *fakeCluster) withOtherAddons(n int) *fakeCluster {
	for i := range n {
		c.addAddon(fmt.Sprint("other-", i))
	}
	c.backUp()
	return c
}

func (c *fakeCluster) expectWait(t *task, message string) {
	c.Helper()
	c.advance(t)
	c.equal("the phase of "+t.Spec.Addon+"'s "+string(t.Spec.Action), t.Status.Phase, v1alpha1.BackupPending)
	c.contains(t.Status.Message, message)
}

func (c *fakeCluster) expectStart(t *task) {
	c.Helper()
	c.advance(t)
	c.equal(t.Spec.Addon+" has started: "+t.Status.Message, active(t), true)
}

func TestQueue_BackupsOfDifferentAddonsRunTogether(t *testing.T) {
	c := newCluster(t).withOtherAddons(1)
	c.write("saved")
	c.filesOf("other-0", "echo other >file")
	commands := c.logRestic("")

	first := c.queued("notes", "")
	second := c.queued("other-0", "")
	c.expectStart(first)
	c.expectStart(second)
	repeated := c.queued("notes", "")
	c.expectWait(repeated, "waiting for the backup task "+first.Name)
	c.must(c.api.Delete(t.Context(), repeated))

	c.await(first, "none")
	c.finish(second, "")
	c.finish(first, "")
	c.equal("a call of init or unlock", slices.Contains(commands(), "init") || slices.Contains(commands(), "unlock"), false)

	c.write("current")
	c.filesOf("other-0", "rm file")
	c.restore(taskSpec{}, "")
	c.restore(taskSpec{Addon: "other-0"}, "")
	c.expect("saved")
	c.equal("the other addon's file", c.filesOf("other-0", "cat file"), "other")
}

func TestQueue_FirstBackupHasTheRepositoryToItself(t *testing.T) {
	c := newCluster(t)
	c.addAddon("other")
	first := c.queued("notes", "")
	second := c.queued("other", "")
	c.expectWait(second, "waiting for the backup task "+first.Name)
	c.equal("the second is concurrent", c.finish(second, "").Concurrent, true)
}

func TestQueue_LimitsBackupsAndLetsAReleaseGoFirst(t *testing.T) {
	c := newCluster(t).withOtherAddons(maxConcurrent + 1)
	var running []*task
	for i := range maxConcurrent {
		running = append(running, c.queued(fmt.Sprint("other-", i), ""))
		c.expectStart(running[i])
	}
	scheduled := c.queued("notes", v1alpha1.CauseSchedule)
	c.expectWait(scheduled, fmt.Sprintf("one of the %d backups that are running", maxConcurrent))
	release := c.queued(fmt.Sprint("other-", maxConcurrent), v1alpha1.CauseUpgrade)

	c.must(c.api.Delete(t.Context(), running[0]))
	c.advance(running[0])
	c.expectWait(scheduled, "waiting for the backup task "+release.Name)
	c.expectStart(release)
}

func TestQueue_ReleaseThatWaitsForItsAddonDelaysNoOne(t *testing.T) {
	c := newCluster(t).withOtherAddons(1)
	c.editStatus = func(s *v1alpha1.ZaentrumAddonStatus) {
		if slices.Contains(s.VolumeClaims, "notes") {
			s.Jobs = []v1alpha1.JobRun{{Name: "migrate", State: v1alpha1.JobRunning}}
		}
	}
	c.settle()
	c.expectWait(c.queued("notes", v1alpha1.CauseUpgrade), "waiting, because")
	c.expectStart(c.queued("other-0", v1alpha1.CauseSchedule))
}

func TestQueue_OtherTasksWaitForEveryBackup(t *testing.T) {
	c := newCluster(t).withOtherAddons(1)
	backup := c.queued("other-0", "")
	for _, spec := range []taskSpec{
		{Action: v1alpha1.ActionCheck}, {Action: v1alpha1.ActionSync}, {Action: v1alpha1.ActionDelete, Addon: "notes", Backup: "00000000"},
	} {
		c.expectWait(c.start(spec), "waiting for the backup task "+backup.Name)
	}
}

func TestQueue_AddonsWithOneDatabaseTakeTurns(t *testing.T) {
	c := withPostgres(t, managed).withOtherAddons(1)
	c.bind("other-0")
	first := c.queued("notes", "")
	c.expectWait(c.queued("other-0", ""), "waiting for the backup task "+first.Name)
}

func TestQueue_VanishedRepositoryIsCreatedOnce(t *testing.T) {
	c := newCluster(t).withOtherAddons(1)
	c.shell(`rm -rf "$1"/repository/*`, c.dir)
	c.intercept = func(*corev1.Pod) int32 { // storage has no owners
		c.shell(`chmod -R a+rwX "$1/repository"`, c.dir)
		return 0
	}
	commands := c.logRestic("")
	first := c.queued("notes", "")
	second := c.queued("other-0", "")
	c.expectStart(second)

	c.await(first, "none")
	c.finish(second, "")
	c.finish(first, "")
	c.equal("the calls of init", strings.Count(strings.Join(commands(), " "), "init"), 1)
	c.restic("restic check --read-data")
}

// startWaitingPrune returns a complete backup with an expired one, and another addon's backup that keeps it from pruning.
func (c *fakeCluster) startWaitingPrune() (pruning, other *task, expired string) {
	c.addAddon("other")
	expired = c.backUp()
	c.backUpUntilExpiry()

	other = c.queued("other", "")
	pruning = c.queued("notes", "")
	for range 20 {
		if c.advance(pruning); pruning.Status.Phase == v1alpha1.BackupPruning {
			break
		}
		c.settle()
	}
	c.equal("the expired backups", pruning.Status.Expired, []string{expired})
	c.contains(pruning.Status.Message, "while the backup task "+other.Name+" runs")
	return pruning, other, expired
}

func (c *fakeCluster) hasPruneJob() bool {
	return slices.ContainsFunc(items[*batchv1.Job](c, &batchv1.JobList{}), func(j *batchv1.Job) bool { return strings.Contains(j.Name, stepPrune) })
}

func TestPrune_WaitsForOtherBackups(t *testing.T) {
	c := newCluster(t)
	c.addAddon("late")
	pruning, other, expired := c.startWaitingPrune()
	c.intercept = func(*corev1.Pod) int32 {
		c.equal("a prune beside the other backup", c.hasPruneJob(), false)
		return 0
	}
	for range 20 {
		c.advance(pruning)
		if c.advance(other); over(other) {
			break
		}
		c.settle()
	}
	c.intercept = nil

	c.advance(pruning)
	c.equal("a Job before the status has recorded the claim", c.hasPruneJob(), false)
	late := c.queued("late", v1alpha1.CauseUpgrade)
	c.expectWait(late, "waiting for the backup task "+pruning.Name)
	c.finish(late, "")
	c.equal("the expired backups", c.finish(pruning, "").Expired, []string{expired})
	c.equal("it is still listed", slices.Contains(c.listed(), expired), false)
}

func TestPrune_IsLeftToTheNextBackup(t *testing.T) {
	for name, disturb := range map[string]func(c *fakeCluster, expired string){
		"long wait":       func(c *fakeCluster, _ string) { c.clock = c.clock.Add(maxPruneWait + time.Second) },
		"waiting release": func(c *fakeCluster, _ string) { c.queued("notes", v1alpha1.CauseUpgrade) },
		"planned restore": func(c *fakeCluster, expired string) {
			restore := c.start(taskSpec{Action: v1alpha1.ActionRestore, Addon: "notes", Backup: expired})
			for range 5 {
				c.advance(restore)
				c.settle()
			}
			c.equal("the restore's phase", restore.Status.Phase, v1alpha1.BackupPlanned)
		},
		"damage": func(c *fakeCluster, _ string) {
			store := ledgerStore{c.api, namespace}
			c.must(store.edit(c.Context(), func(l *ledger) { l.Health.DamagedAt = new(metav1.NewTime(c.clock)) }))
		},
	} {
		t.Run(name, func(t *testing.T) {
			c := newCluster(t)
			pruning, _, expired := c.startWaitingPrune()
			disturb(c, expired)
			c.advance(pruning)
			c.equal("the result", []any{pruning.Status.Phase, pruning.Status.Expired}, "[Succeeded []]")
			c.equal("the prunes", c.countPods(stepPrune), 0)
		})
	}
}
