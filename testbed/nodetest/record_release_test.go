package nodetest

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// TestRecordRelease_Backups writes the fixtures of a release that need real pods: a repository with one backup of an
// isolated ledger with three entries, the addon and tasks that refer to it, and a built-in addon with its stored chart.
func TestRecordRelease_Backups(t *testing.T) {
	dir := os.Getenv("RECORD_BACKUPS")
	if dir == "" {
		t.Skip("records fixtures: needs their directory in RECORD_BACKUPS")
	}
	storage := t.TempDir()
	b := withBackups(newNode(t), storage)
	b.addLedger()
	b.run(0, "addon upgrade ledger --role user --public-path /health --yes --wait")
	b.setEntries(3)
	b.run(0, "addon backup ledger")
	b.must(os.CopyFS(filepath.Join(dir, "repository"), os.DirFS(filepath.Join(storage, "backups"))))

	b.runTask("action: Restore, addon: ledger, backup: '00000000'", "NotFound")
	b.runTask("action: List", "")
	b.runTask("action: Restore, addon: ledger, confirmed: true", "")
	b.awaitTask(b.startTask("action: Restore, addon: ledger"), "Planned")
	b.run(0, "addon add builtin/webdav --plan-only --yes")
	storedCharts := b.kubectl("get", "configmaps", "-l", "zaentrum.io/stored-chart", "-o", "name")
	var objects string
	for name := range strings.FieldsSeq(b.kubectl("get", "zaddon,zaentrumbackuptasks", "-o", "name") + " " + storedCharts) {
		objects += "---\n" + strings.TrimSpace(b.kubectl("get", name, "-o", "yaml")) + "\n"
	}
	b.must(os.WriteFile(filepath.Join(dir, "backup-objects.yaml"), []byte(objects), 0o644))
}
