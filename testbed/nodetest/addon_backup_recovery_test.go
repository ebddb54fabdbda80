package nodetest

import (
	"regexp"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/internal/tier"
	"zaentrum.io/zae/testbed/internal/wait"
)

// TestAddonBackup_Recovery restores addons that are broken in ways that involve the other controllers.
func TestAddonBackup_Recovery(t *testing.T) {
	tier.Slow(t)
	b := withBackups(newNode(t), seededStorage(t), noSchedule)
	b.addLedger()
	b.runCases([]backupCase{
		{"hung migration", (*backupHarness).testHungMigration},
		{"unhealthy restore", (*backupHarness).testUnhealthyRestore},
		{"hints around a removal", (*backupHarness).testHintsAroundRemoval},
		{"hints of a broken backup", (*backupHarness).testHintsOfBrokenBackup},
		{"fsGroup", (*backupHarness).testPreviousFilesStayHidden},
		{"expanded volume", (*backupHarness).testExpandedVolume},
		{"refused chart", (*backupHarness).testRefusedChart},
	})
	b.testUninstallWithoutRepository()
}

func (b *backupHarness) checkEntries(want int) {
	b.Helper()
	if got := b.entries(); got != want {
		b.Fatalf("the ledger has %d entries, want %d", got, want)
	}
}

// testHungMigration also has a table that only the reader role can dump.
func (b *backupHarness) testHungMigration() {
	b.setEntries(3)
	b.psql("ledger", "set role app; create table pages as select 7; alter table pages enable row level security, force row level security")
	b.pushLedger("version: 1.0.0", "version: 1.1.0", "migration: CREATE TABLE IF NOT EXISTS entries (n int PRIMARY KEY, tag text DEFAULT 'kept')",
		"migration: DELETE FROM entries; DROP TABLE pages; SELECT pg_sleep(86400)")
	b.run(0, "addon upgrade ledger --version 1.1.0 --yes")
	wait.For(b, "the migration has begun", func() error { return wait.Equal(b.psql("ledger", "select count(*) from entries"), "0") })
	b.Log(b.run(0, "addon rollback ledger --with-data --yes", "ends the running Job ledger-migrate", "to return to the replaced state"))
	b.checkEntries(3)
	if got := b.psql("ledger", "table pages"); got != "7" {
		b.Errorf("the table with row security has %q", got)
	}
	b.psql("ledger", "drop table pages")
	if b.get("zaddon/ledger", ".status.backups.volumes[0].totalBytes") == "" {
		b.Error("the status lacks the volume's usage")
	}
}

func (b *backupHarness) testUnhealthyRestore() {
	b.exec(b.ledgerPod(), "touch /data/corrupt")
	b.run(0, "addon backup ledger --live")
	b.exec(b.ledgerPod(), "rm /data/corrupt")
	b.setEntries(5)
	failed := b.run(1, "addon restore ledger --yes", "is not healthy", "--accept", "zae addon restore --cancel")
	b.Log(failed)
	b.stopS3()
	defer b.startS3Server()
	b.run(0, regexp.MustCompile(`addon restore --cancel [a-z0-9-]+`).FindString(failed.Stderr))
	b.checkEntries(5)
}

// testPreviousFilesStayHidden uses a chart whose pods have the kubelet reset all modes on the volume.
func (b *backupHarness) testPreviousFilesStayHidden() {
	b.pushLedger("version: 1.0.0", "version: 1.1.1", ", fsGroupChangePolicy: OnRootMismatch", "",
		"mkdir -p /data/entries", "mkdir -p /data/entries; stat -c mode=%a /data/.zae-restore-*")
	b.run(0, "addon upgrade ledger --version 1.1.1 --yes --wait")
	b.run(0, "addon backup ledger --live")
	b.run(0, "addon restore ledger --yes")
	if log := b.kubectl("logs", b.ledgerPod()); !regexp.MustCompile(`mode=(0|2000)\n`).MatchString(log) {
		b.Errorf("the restored pod did not find the previous files closed: %s", log)
	}
}

func (b *backupHarness) testExpandedVolume() {
	b.setEntries(2)
	b.kubectl("patch", "storageclass", b.get("pvc/ledger", ".spec.storageClassName"), "-p", `{"allowVolumeExpansion": true}`)
	b.kubectl("patch", "pvc/ledger", "-p", `{"spec": {"resources": {"requests": {"storage": "5Gi"}}}}`)
	b.kubectl("patch", "pvc/ledger", "--subresource=status", "-p", `{"status": {"capacity": {"storage": "5Gi"}}}`)
	b.run(0, "addon backup ledger --live")
	b.kubectl("delete", "zaddon/ledger")
	b.kubectl("wait", "--for=delete", "pvc/ledger", "--timeout=4m")
	b.Log(b.run(0, "addon restore ledger --yes"))
	b.checkEntries(2)

	// The backup's revision is no longer in the history.
	b.kubectl("patch", "zaddon/ledger", "--type=merge", "-p", `{"spec": {"revisionHistoryLimit": 2, "values": {"migration": "SELECT"}}}`)
	wait.For(b, "the values are applied", func() error { return wait.Equal(b.get("zaddon/ledger", ".status.history[0].revision"), "2") })
	id := b.get("zaddon/ledger", ".status.backups.last.id")
	b.pushLedger("version: 1.0.0", "version: 1.2.0", "storage: 2Gi", "storage: 5Gi")
	b.run(0, "addon upgrade ledger --version 1.2.0 --yes --wait --timeout 15m")
	b.setEntries(4)
	b.run(0, "addon restore ledger --yes --backup "+id)
	b.checkEntries(2)
	if got := b.get("pvc/ledger", ".spec.resources.requests.storage"); got != "5Gi" {
		b.Errorf("the PVC requests %s, want 5Gi", got)
	}
}

// testRefusedChart restores a chart with an object whose name has been taken since.
func (b *backupHarness) testRefusedChart() {
	pod := b.ledgerPod()
	b.kubectl("patch", "service/ledger", "--type=merge", "-p", `{"metadata": {"labels": null, "annotations": null, "ownerReferences": null}}`)
	b.Log(b.run(1, "addon restore ledger --yes --backup "+b.get("zaddon/ledger", ".status.backups.last.id"), "that the operator accepts", "Service/ledger"))
	if b.get("pod/"+pod, ".status.phase}{.metadata.deletionTimestamp") != "Running" {
		b.Error("the refused restore stopped the addon")
	}
}

// testUninstallWithoutRepository uninstalls while a backup has stopped the addon, and other tasks wait for it.
func (b *backupHarness) testUninstallWithoutRepository() {
	b.awaitTask(b.startTask(backUpLedger), "Stopping")
	b.stopS3()
	b.startTask("action: Sync")
	b.startTask("action: Check")
	b.run(0, "uninstall --yes", "is canceled")
	if left := b.kubectl("get", "zbackup", "-o", "jsonpath={.items[*].metadata.finalizers}"); strings.TrimSpace(left) != "" {
		b.Errorf("tasks still have the finalizers %s", left)
	}
	if got := b.get("deploy/ledger", ".spec.replicas"); got != "1" {
		b.Errorf("the addon has %s replicas, want 1", got)
	}
}
