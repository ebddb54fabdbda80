package nodetest

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

const rotatedToken = "c4n4ry-rotated-token"

// rotatedTokenFlag returns the flag that sets the ledger's secret input to rotatedToken.
func (b *backupHarness) rotatedTokenFlag() string {
	b.Helper()
	file := filepath.Join(b.TempDir(), "token")
	b.must(os.WriteFile(file, []byte(rotatedToken), 0o600))
	return "--set-secret-file token=" + file
}

func (b *backupHarness) checkToken(want string) {
	b.Helper()
	if b.exec(b.ledgerPod(), `echo "$TOKEN"`) != want {
		b.Fatalf("the ledger does not run with the token %s", want)
	}
}

func TestRestore_RevivesNoSecretUnasked(t *testing.T) {
	b := withBackups(newNode(t), seededStorage(t), noSchedule)
	b.addLedger()
	b.setEntries(3)
	b.runTask(backUpLedger, "")
	b.run(0, "addon upgrade ledger --yes --wait "+b.rotatedTokenFlag())
	b.setEntries(7)

	b.run(1, "addon restore ledger --yes", "Earlier secret", "--keep-secrets=false")
	b.run(1, "addon rollback ledger --with-data --revision 1 --yes", "--keep-secrets=false")
	b.runTask("action: Restore, addon: ledger, confirmed: true", "SecretsDiffer")
	b.checkToken(rotatedToken)
	b.checkEntries(7)

	restored := b.run(0, "addon restore ledger --yes --keep-secrets=false")
	b.checkToken(ledgerToken)
	b.checkEntries(3)

	undo := regexp.MustCompile(`replaced state: zae (.*)`).FindStringSubmatch(restored.Stderr)
	if undo == nil {
		t.Fatalf("the restore printed no command that undoes it: %s", restored.Stderr)
	}
	b.run(0, undo[1]+" --yes")
	b.checkToken(rotatedToken)
	b.checkEntries(7)

	b.run(0, "addon restore ledger --yes --keep-secrets")
	b.checkToken(rotatedToken)
	b.checkEntries(3)
	b.checkNoSecrets(rotatedToken)
}

func TestRestore_DataOnly(t *testing.T) {
	b := withBackups(newNode(t), seededStorage(t), noSchedule)
	b.addLedger()
	b.setEntries(3)
	id := b.runTask(backUpLedger, "").Backup.ID

	// The new version does not start without its column.
	b.pushLedger("version: 1.0.0", "version: 1.1.0",
		"{name: ledger-migrate}", "{name: ledger-migrate, annotations: {helm.sh/hook: pre-upgrade}}",
		"migration: CREATE TABLE IF NOT EXISTS entries (n int PRIMARY KEY, tag text DEFAULT 'kept')", "migration: ALTER TABLE entries ADD COLUMN IF NOT EXISTS note text",
		"SELECT count(*) FROM entries", "SELECT count(*) FROM entries WHERE note IS NULL")
	b.run(0, "addon upgrade ledger --version 1.1.0 --yes --wait "+b.rotatedTokenFlag())
	b.setEntries(1)
	generation := b.get("zaddon/ledger", ".metadata.generation")

	b.Log(b.run(0, "addon restore ledger --data-only --yes --backup "+id))
	b.checkEntries(3)
	b.checkToken(rotatedToken)
	if got := b.psql("ledger", "select count(*) from entries where note is null"); got != "3" {
		t.Errorf("%s rows have the new column, want 3", got)
	}
	if log := b.kubectl("logs", b.ledgerPod()); strings.Contains(log, "does not exist") {
		t.Errorf("the ledger started before its migration: %s", log)
	}
	if got := b.get("zaddon/ledger", ".metadata.generation} {.status.lastAppliedChart.version"); got != generation+" 1.1.0" {
		t.Errorf("the generation and version are %s, want %s and 1.1.0", got, generation)
	}
}
