package nodetest

import (
	"os"
	"path/filepath"
	"slices"
	"testing"

	"zaentrum.io/zae/testbed/internal/tier"
	"zaentrum.io/zae/testbed/internal/wait"
)

// TestAddonBackup_StaleIndex copies old index files back, as the rollback of a bucket's versions can.
func TestAddonBackup_StaleIndex(t *testing.T) {
	tier.Slow(t)
	b := withBackups(newNode(t), seededStorage(t), noSchedule)
	b.addLedger()
	index := filepath.Join(b.storage, "backups", "index")
	oldIndex := t.TempDir()
	first := b.runTask(backUpLedger, "").Backup.ID
	b.must(os.CopyFS(oldIndex, os.DirFS(index)))
	b.setEntries(3)
	b.runTask(backUpLedger, "")
	b.runTask("action: Delete, addon: ledger, backup: '"+first+"'", "")

	b.must(os.CopyFS(index, os.DirFS(oldIndex)))
	b.startS3Server() // it caches its listings
	// This abandoned snapshot makes the next backup prune.
	b.runRestic("backup", b.Node.CAFile, "--host", b.Namespace, "--time", "2020-01-01 00:00:00", "--tag", "zae,addon=ledger,backup=0")
	packs := b.packs()

	b.runTask(backUpLedger, "RepositoryDamaged")
	remaining := b.packs()
	if deleted := slices.DeleteFunc(packs, func(pack string) bool { return slices.Contains(remaining, pack) }); len(deleted) > 0 {
		t.Errorf("these packs were deleted: %v", deleted)
	}
	wait.For(b, "the addon reports the damage", func() error {
		return wait.Contains(b.get("zaddon/ledger", ".status.backups.repository.error"), "the repository is damaged")
	})
}

func (b *backupHarness) packs() []string {
	b.Helper()
	packs, err := filepath.Glob(filepath.Join(b.storage, "backups", "data", "*", "*"))
	b.must(err)
	b.must(wait.AtLeast(len(packs), 1))
	return packs
}
