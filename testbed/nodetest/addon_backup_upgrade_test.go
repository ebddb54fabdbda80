package nodetest

import (
	"os"
	"path/filepath"
	"testing"

	"zaentrum.io/zae/testbed/internal/tier"
	"zaentrum.io/zae/testbed/stack"
)

// TestAddonBackup_UpgradeFromRelease upgrades zae while the last release that restored in place is replacing the data.
func TestAddonBackup_UpgradeFromRelease(t *testing.T) {
	tier.Slow(t)
	h := newNode(t)
	link := filepath.Join(t.TempDir(), "zae")
	h.must(os.Symlink(filepath.Join(os.Getenv("ZAE_RELEASES"), "zae-2b74509b", "bin", "zae"), link))
	var err error
	h.Real, err = stack.OnNode(h.Node, stack.Options{Zae: link, Namespace: "released"})
	h.must(err)
	b := withBackups(h, t.TempDir())
	b.addLedger()
	b.apply(holdPolicy)
	b.setEntries(3)
	b.runTask(backUpLedger, "")
	b.setEntries(7)
	task := b.startTask("action: Restore, addon: ledger, confirmed: true", "hold: Replacing")
	b.awaitTask(task, "Replacing")

	b.must(os.Remove(link))
	b.must(os.Symlink(zae, link))
	b.install()
	b.eventually("the new operator has the task", func() bool { return b.get(task, ".status.restore") != "" })
	b.kubectl("label", task, "hold-")
	status := b.awaitTask(task, "Succeeded")
	if status.Phase != "Succeeded" || b.entries() != 3 {
		t.Fatalf("the restore did not finish with 3 entries: %+v", status)
	}
	b.run(0, "addon restore ledger --yes --backup "+status.Backup.ID)
	if got := b.entries(); got != 7 {
		t.Errorf("the release's safety backup has %d entries, want 7", got)
	}
}
