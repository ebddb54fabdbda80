package nodetest

import (
	"regexp"
	"strings"

	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/stack"
)

// hint returns the arguments of the first zae command after a phrase in an output.
func (b *backupHarness) hint(r stack.Result, phrase string) string {
	b.Helper()
	b.Log(r)
	match := regexp.MustCompile(regexp.QuoteMeta(phrase) + `(?s:.*?)zae ([^;\n]+)`).FindStringSubmatch(r.Stdout + r.Stderr)
	if match == nil {
		b.Fatalf("no command follows %q", phrase)
	}
	return match[1]
}

// testHintsAroundRemoval runs the commands that zae prints. It adds only --yes, because there is no terminal.
func (b *backupHarness) testHintsAroundRemoval() {
	wantFile := func(want string) {
		b.Helper()
		if got := b.exec("deploy/webdav", "cat /data/note"); got != want {
			b.Fatalf("the file has %q, want %q", got, want)
		}
	}
	b.run(0, "addon add webdav --yes --wait")
	b.exec("deploy/webdav", "echo first >/data/note")
	b.run(0, "addon backup webdav --live")
	undoRemoval := b.hint(b.run(0, "addon remove webdav --yes --wait"), "to restore the last one")
	added := b.run(0, "addon add webdav --yes --wait")
	b.run(0, "addon status webdav", "an earlier addon of this name")
	b.exec("deploy/webdav", "echo second >/data/note")
	restored := b.run(0, b.hint(added, "the backup of an earlier addon")+" --yes")
	wantFile("first")
	b.run(0, b.hint(restored, "to return to the replaced state")+" --yes")
	wantFile("second")

	b.run(0, "addon remove webdav --yes --wait")
	b.kubectl("wait", "--for=delete", "pvc/webdav", "--timeout=4m")
	b.run(0, undoRemoval+" --yes")
	wantFile("first")
	b.wantAdminAsAuthor("webdav")

	b.Log("a removal does not offer a backup that has vanished")
	id := b.runTask("action: Backup, addon: webdav, live: true", "").Backup.ID
	b.runRestic("forget", "--tag", "backup="+id, "--unsafe-allow-remove-all")
	removal := b.run(0, "addon remove webdav --dry-run", "the last backup is gone")
	if strings.Contains(removal.Stderr, "--backup "+id) {
		b.Errorf("the backup is still offered: %s", removal)
	}
	b.run(0, b.hint(removal, "to take a new one"))
	b.run(0, b.hint(b.run(3, "addon backups --check"), "to accept that"))
	b.run(0, "addon remove webdav --yes --wait")
}

func (b *backupHarness) wantAdminAsAuthor(addon string) {
	b.Helper()
	if author := b.get("zaddon/"+addon, ".status.history[0].changedBy"); !strings.Contains(author, "admin") {
		b.Errorf("the history attributes the restore to %q", author)
	}
	b.run(0, "addon history "+addon, "restored backup")
}

// testHintsOfBrokenBackup restores the backup of a crashing addon, and then the one that the error names.
func (b *backupHarness) testHintsOfBrokenBackup() {
	b.setEntries(2)
	b.run(0, "addon backup ledger --live")
	b.exec(b.ledgerPod(), "touch /data/corrupt")
	b.kubectl("patch", "zaddon/ledger", "--type=merge", "-p", `{"spec": {"values": {"unused": true}}}`) // restarts it
	wait.For(b, "the ledger crashes", func() error { return wait.NotEqual(b.get("zaddon/ledger", ".status.components[*].crashes"), "") })
	b.run(0, "addon backup ledger --live")
	refused := b.run(1, "addon restore ledger --yes", "select one with --backup")
	failed := b.run(1, b.hint(refused, "was not healthy")+" --yes")
	b.run(0, b.hint(failed, "to delete the previous data"))
	b.run(0, b.hint(failed, "to restore its last healthy state")+" --yes")
	b.checkEntries(2)
	b.wantAdminAsAuthor("ledger")
}
