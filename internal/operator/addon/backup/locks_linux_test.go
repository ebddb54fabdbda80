package backup

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"syscall"
	"testing"

	"golang.org/x/sys/unix"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/test/wait"
)

func (c *fakeCluster) locks() string { return c.shell(`ls "$1/repository/locks"`, c.dir) }

// holdLock runs a restic command under another host name. It waits for its input with a lock, whose ID is returned.
func (c *fakeCluster) holdLock(command string) (lock string) {
	return c.holdLockAs("lost-cluster", command)
}

func (c *fakeCluster) holdLockAs(host, command string) (lock string) {
	c.shell(`chmod -R a+rX "$1/repository"`, c.dir) // the user namespace does not map the Jobs' users, who own the files
	cmd := exec.CommandContext(c.Context(), "sh", "-c", "busybox hostname "+host+" && exec restic --no-cache "+command)
	cmd.Env = append(os.Environ(), "RESTIC_PASSWORD=password", "RESTIC_REPOSITORY="+filepath.Join(c.dir, "repository"))
	cmd.SysProcAttr = &syscall.SysProcAttr{
		Cloneflags:  unix.CLONE_NEWUSER | unix.CLONE_NEWUTS,
		UidMappings: []syscall.SysProcIDMap{{HostID: os.Getuid(), Size: 1}},
		GidMappings: []syscall.SysProcIDMap{{HostID: os.Getgid(), Size: 1}},
	}
	_, err := cmd.StdinPipe()
	c.must(err)
	if err := cmd.Start(); err != nil {
		c.Skip("needs unprivileged user namespaces:", err)
	}
	c.Cleanup(func() { _ = cmd.Wait() }) // the context has killed it

	const idLength = 64 // a file that is still being written has a longer name
	wait.For(c, func() error { return wait.Equal("the length of its name", len(c.locks()), idLength) })
	c.shell(`chmod -R a+rX "$1/repository/locks"`, c.dir)
	return c.locks()
}

// Without a PVC, a backup has no first pass that would notice the lock.
func TestLock_ExclusiveOneStopsNoAddon(t *testing.T) {
	c := withOnlyADatabase(t)
	c.logRestic(`for argument; do shift; [ "$argument" != 1m ] || argument=1s; set -- "$@" "$argument"; done`) // shortens --retry-lock
	lock := c.holdLock("key passwd")
	status := c.do(v1alpha1.ActionBackup, taskSpec{}, v1alpha1.BackupLocked)
	c.equal("stopped", status.StoppedAt != nil, false)
	c.equal("the lock", c.locks(), lock)

	t.Log("a recovery needs no lock")
	c = c.successor()
	c.restore(taskSpec{}, "")
	c.equal("the rows", c.sql("TABLE words"), "saved")
	c.equal("the lock", c.locks(), lock)
}

func TestLock_SharedOneBlocksNoBackup(t *testing.T) {
	c := withOnlyADatabase(t)
	lock := c.holdLock("backup --stdin")
	c.do(v1alpha1.ActionBackup, taskSpec{}, "")
	c.equal("the lock", c.locks(), lock)
}

// The Jobs of all tasks have the same host name, so a lock with it may be abandoned, or that of another addon's backup.
func TestLock_OwnSharedOneStaysUntilAPrune(t *testing.T) {
	c := newCluster(t)
	expired := c.backUp()
	c.backUpUntilExpiry()
	c.addAddon("other")
	lock := c.holdLockAs(c.shell("uname -n"), "backup --stdin")
	c.do(v1alpha1.ActionBackup, taskSpec{Addon: "other"}, "")
	c.equal("the lock", c.locks(), lock)

	c.equal("the expired backups", c.do(v1alpha1.ActionBackup, taskSpec{}, "").Expired, []string{expired})
	c.equal("the locks", c.locks(), "")
}

func TestLock_OwnExclusiveOneIsRemovedInALaterTurn(t *testing.T) {
	for name, spec := range map[string]taskSpec{"ordinary": {}, "single pod": beforeChange} {
		t.Run(name, func(t *testing.T) {
			c := newCluster(t)
			c.withSmallBackup()
			c.holdLockAs(c.shell("uname -n"), "key passwd")
			status := c.do(v1alpha1.ActionBackup, spec, "")
			c.equal("concurrent, the warnings and the locks", []any{status.Concurrent, status.Warnings, c.locks()}, "[false [] ]")
			c.write("current")
			c.restore(taskSpec{}, "")
			c.expect("saved")
		})
	}
}

// A cluster that is lost during an exclusive lock blocks its successor's backups for 30 minutes.
func TestLock_SyncDeletesOnlyOverTwentySnapshots(t *testing.T) {
	c := newCluster(t)
	// The paths of the fake kubelet differ for each pod, which would give each snapshot its own group.
	commands := c.logRestic(`[ "$1" != forget ] || set -- "$@" --group-by host`)
	countForgets := func() int {
		return len(slices.DeleteFunc(commands(), func(command string) bool { return command != "forget" }))
	}
	sync := func() { c.finish(c.start(taskSpec{Action: v1alpha1.ActionSync}), "") }
	const snapshots = `ls "$1/repository/snapshots" | wc -l`

	for range 20 {
		sync()
	}
	c.equal("the snapshots", c.shell(snapshots, c.dir), 20)
	c.equal("the calls of forget, which are all dry runs", countForgets(), 20)

	newest := c.shell(`ls -t "$1/repository/snapshots" | head -n 9`, c.dir)
	sync()
	c.equal("the snapshots", c.shell(snapshots, c.dir), 10)
	c.equal("the older snapshots", c.shell(`ls -t "$1/repository/snapshots" | tail -n +2`, c.dir), newest)
}
