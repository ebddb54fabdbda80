package nodetest

import (
	"testing"

	"zaentrum.io/zae/testbed/internal/wait"
)

func TestAddonBackup_RollbackWithoutStorage(t *testing.T) {
	b := withBackups(newNode(t), seededStorage(t), noSchedule)
	b.addLedger()
	b.setEntries(3)
	b.pushLedger("version: 1.0.0", "version: 1.1.0")
	b.run(0, "addon upgrade ledger --version 1.1.0 --yes --wait", "backs up the addon first")
	backupTasks := func() string {
		return b.kubectl("get", "zaentrumbackuptasks", "-o", `jsonpath={.items[?(@.spec.action=="Backup")].metadata.name}`)
	}
	before := backupTasks()

	b.stopS3()
	t.Log(b.run(0, "addon rollback ledger --skip-backup --yes --wait", "skips the backup"))
	b.must(wait.Equal(b.get("zaddon/ledger", ".status.lastAppliedChart.version"), "1.0.0"))
	b.must(wait.Equal(backupTasks(), before))
	b.checkEntries(3)
	b.run(0, "audit ledger", "without a backup")
}
