package e2e

import (
	"path/filepath"
	"testing"
)

// TestRecordRelease_PendingChange records an addon whose upgrade an admin has saved with the latest release, but not installed.
func TestRecordRelease_PendingChange(t *testing.T) {
	dir := recordingDir(t)
	h := newUpgradeHarnessWith(t, latestRelease, options{})
	h.login()
	h.zae(0, h.addArgs("--yes", "--wait")...)

	h.zae(0, "addon", "upgrade", "example", "--version", "1.3.0", "--plan-only", "--yes")
	h.waitField("zaddon/example", ".status.plan.chart.version", "1.3.0")
	h.writeObjects(filepath.Join(dir, "pending-objects.yaml"), "zaddon")
}
