package backup

import (
	"slices"
	"testing"

	"zaentrum.io/zae/api/v1alpha1"
)

// Scripts that damage the file in $file.
const (
	changeBytes = `printf XXXX | dd of="$file" bs=1 seek=40 conv=notrunc 2>/dev/null`
	truncate    = `: >"$file"`
)

// damageSnapshot damages the newest snapshot file, which is the record of the last backup, and returns its path in the repository.
func (c *fakeCluster) damageSnapshot(damage string) string {
	return c.shell(`cd "$1/repository"; file=$(ls -t snapshots/* | head -n 1); chmod u+w "$file"; `+damage+`; echo "$file"`, c.dir)
}

func TestDamagedSnapshot_BlocksNoOtherBackup(t *testing.T) {
	c := newCluster(t)
	c.addAddon("wiki")
	intact := c.diverge()
	c.do(v1alpha1.ActionBackup, taskSpec{Addon: "wiki", Live: true}, "")
	file := c.damageSnapshot(changeBytes)

	c = c.successor()
	c.contains(c.finish(c.start(taskSpec{Action: v1alpha1.ActionList}), "").Warnings, file)
	c.contains(c.restore(taskSpec{Backup: intact}, "").Warnings, "the last change of users and access")
	c.expect("saved")

	c.addWorkload("notes")
	c.restore(taskSpec{Backup: c.diverge()}, "")
	c.expect("saved")
	c.contains(c.summary("notes").Repository.Error, file)
	c.contains(c.finish(c.start(taskSpec{Action: v1alpha1.ActionCheck}), v1alpha1.BackupDamaged).Message, file)

	t.Log("the file is still there for the admin to move")
	c.shell(`mv "$1/repository/$2" "$1"`, c.dir, file)
	c.check(false, "")
	c.equal("damaged", c.summary("notes").Repository.DamagedAt != nil, false)
}

func TestDamagedSnapshot_MayBeTheDefault(t *testing.T) {
	for name, damage := range map[string]string{"changed": changeBytes, "truncated": truncate} {
		t.Run(name, func(t *testing.T) {
			c := newCluster(t)
			older := c.diverge()
			c.backUp()
			file := c.damageSnapshot(damage)

			c.contains(c.restore(taskSpec{}, v1alpha1.BackupDamaged).Message, file)
			listed := c.do(v1alpha1.ActionList, taskSpec{}, "").Backups
			c.equal("restore --all has a default", slices.ContainsFunc(listed, func(b v1alpha1.Backup) bool { return b.Candidate }), false)
			c.expect("current")

			c.restore(taskSpec{Backup: older}, "")
			c.expect("saved")
		})
	}
}

func TestDamagedSnapshot_DatabaseIsSavedAndRestored(t *testing.T) {
	c := withPostgres(t, managed)
	c.backUp()
	c.damageSnapshot(changeBytes)
	c.restore(taskSpec{Backup: c.diverge()}, "")
	c.expect("saved")
}
