package nodetest

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/internal/releases"
	"zaentrum.io/zae/testbed/internal/tier"
	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/stack"
)

// TestAddonBackup_UpgradeFromRelease upgrades zae while a release is replacing the data. The first one restored in place.
func TestAddonBackup_UpgradeFromRelease(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for _, release := range releases.Since("0.4.0") {
		t.Run(release.Version, func(t *testing.T) { testRestoreAcrossUpgrade(t, release.Commit) })
	}
}

func testRestoreAcrossUpgrade(t *testing.T, release string) {
	h := newNode(t)
	link := filepath.Join(t.TempDir(), "zae")
	h.must(os.Symlink(filepath.Join(os.Getenv("ZAE_RELEASES"), "zae-"+release, "bin", "zae"), link))
	var err error
	h.Real, err = stack.OnNode(h.Node, stack.Options{Zae: link, Namespace: "released"})
	h.must(err)
	b := withBackups(h, t.TempDir(), noSchedule)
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
	wait.For(b, "the old operator has exited", func() error {
		return wait.Len(strings.Fields(b.kubectl("get", "pods", "-l", "app.kubernetes.io/name=zae-operator", "-o", "name")), 1)
	})
	wait.For(b, "the new operator has the task", func() error { return wait.NotEqual(b.get(task, ".status.restore"), "") })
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
