package e2e

import (
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/internal/wait"
)

// Every backup fails here, so only a change that skips it is applied.
func TestSkipBackup(t *testing.T) {
	h := newHarness(t)
	h.login()
	notes := h.initChart("notes", "--image", "registry.invalid/notes:1", "--data", "/data")
	h.zae(0, "addon", "add", notes, "--mode", "shared", "--yes", "--wait")
	h.must(h.Operator.Stop())
	h.startOperatorWithFailingBackups()

	const skips, waits = "skips the backup", "waits for a backup"
	run := func(exit int, command string, patterns ...string) {
		t.Helper()
		h.checkOutput(h.zae(exit, strings.Fields("addon "+command)...), patterns...)
	}
	wantTag := func(tag string) {
		t.Helper()
		h.must(wait.Equal(h.get("deploy/notes", ".spec.template.spec.containers[0].image"), "registry.invalid/notes:"+tag))
	}

	run(0, "upgrade notes --set image.tag=v2 --skip-backup --dry-run", skips)
	run(0, "upgrade notes --set image.tag=v2 --skip-backup --yes --atomic", skips)
	wantTag("v2")
	h.checkOutput(h.zae(0, "audit", "notes"), "install addon.*without a backup")

	t.Log("the next change waits, until its command is repeated with the flag")
	run(1, "rollback notes --yes --wait", "backs up the addon first", "(?s)Downtime.*the addon stops while it is backed up", waits)
	wantTag("v2")
	run(0, "rollback notes --skip-backup --yes --wait", skips)
	wantTag("1")
	run(1, "upgrade notes --set image.tag=v3 --yes --wait", waits)
	run(0, "upgrade notes --set image.tag=v3 --skip-backup --yes --wait", skips)
	wantTag("v3")

	t.Log("a stored plan keeps the flag, and a change to that plan drops it")
	run(0, "add "+notes+" --set image.tag=v4 --skip-backup --plan-only --yes", skips)
	run(0, "install notes --yes --wait", skips)
	wantTag("v4")
	run(0, "upgrade notes --set image.tag=v5 --skip-backup --plan-only --yes", skips)
	run(1, "upgrade notes --set image.tag=v6 --include-pending --yes --wait", "backs up the addon first", waits)
	wantTag("v4")
}
