package nodetest

import (
	"crypto/rand"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"zaentrum.io/zae/testbed/images"
	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/node"
	"zaentrum.io/zae/testbed/stack"
)

// TestAddonBackup_Drill loses a cluster with three addons, of which two were reinstalled, and restores them on a new one.
func TestAddonBackup_Drill(t *testing.T) {
	storage := t.TempDir()
	b := withBackups(newNode(t), storage)
	b.run(0, "addon add miniflux --set admin.username=auditor --create-services --yes --wait --timeout 15m")
	b.run(0, "addon add webdav --role user --yes --wait")
	b.addLedger()
	b.signInToMiniflux("auditor")
	b.blockViewer()
	photo := rand.Text()
	if status, body, err := b.requestURL(http.MethodPut, b.AddonURL("webdav")+"/photo%20%C3%A9.jpg", photo); status != http.StatusCreated {
		t.Fatalf("PUT: %d %s %v", status, body, err)
	}
	b.setEntries(20)
	b.psql("ledger", "create extension earthdistance cascade")
	b.exec(b.ledgerPod(), "cd /data && mkdir -m 700 private empty && echo x >private/key && chmod 400 private/key && ln -s private/key link && chmod 500 private")
	const describeFiles = `cd /data && find . -mindepth 1 -exec stat -c '%N %a %u:%g %F' {} + | sort && find . -type f -exec sha256sum {} + | sort`
	spec := func(b *backupHarness, addon string) string { // false is the default
		return strings.Replace(b.get("zaddon/"+addon, ".spec"), `,"suspend":false`, "", 1)
	}
	describe := func(b *backupHarness) string {
		return strings.Join([]string{
			b.exec(b.ledgerPod(), describeFiles), b.exec(b.ledgerPod(), `echo "$KEY $TOKEN"`), b.get("secret/miniflux", ".data.ADMIN_PASSWORD"),
			b.psql("miniflux", "select id, username, is_admin, password from users order by 1"), spec(b, "miniflux"),
			b.get("pvc/ledger", ".spec.storageClassName} {.spec.resources"), b.psql("ledger", "select earth(), datcollate, encoding from pg_database where datname = 'app'"),
		}, "\n")
	}
	for _, name := range []string{"miniflux", "webdav", "ledger"} {
		t.Log(b.run(0, "addon backup "+name))
	}
	b.checkReadableWithoutZae()
	restricted := strings.Replace(spec(b, "webdav"), `["user"]`, `["zaentrum-admin"]`, 1)
	b.reinstallAndRestrict()
	before := describe(b)
	b.checkNoSecrets(b.exec(b.ledgerPod(), `echo "$KEY"`))

	b = withBackups(b.loseNode(node.Options{}), storage)
	wait.For(b, "the plan of a new addon names the backup", func() error {
		return wait.Contains(b.run(0, "addon add webdav --dry-run").Stdout, "zae addon restore webdav --backup")
	})
	// The new registry lacks the ledger's chart, which returns from the backup.
	t.Log(b.run(0, "addon backups", "miniflux", "postgres/miniflux", "pvc/webdav"))
	b.run(0, "addon backups ledger --verify", "passed")
	t.Log(b.run(0, "addon restore --all --yes", "users and blocks", "API tokens"))
	if after := describe(b); after != before {
		t.Errorf("before the loss:\n%s\nafter the restore:\n%s", before, after)
	}
	if got := spec(b, "webdav"); got != restricted {
		t.Errorf("WebDAV has the spec %s, want %s", got, restricted)
	}
	if got := b.entries(); got != 20 {
		t.Errorf("the ledger has %d entries, want 20", got)
	}
	if status, body, err := b.requestURL(http.MethodGet, b.AddonURL("webdav")+"/photo%20%C3%A9.jpg", ""); body != photo {
		t.Errorf("GET: %d %s %v", status, body, err)
	}
	b.checkNamesAndBlocks()
	b.checkWebDAVExcludes("auditor")
	b.signInToMiniflux("auditor")
	if got := b.psql("miniflux", "select count(*) from users"); got != "1" {
		t.Errorf("Miniflux has %s users, so the restored one did not sign in", got)
	}
	b.checkNoSecrets(b.exec(b.ledgerPod(), `echo "$KEY"`))
}

// reinstallAndRestrict reinstalls two addons on their data. Only Miniflux is backed up again, so only a Sync saves that WebDAV
// runs, and for whom.
func (b *backupHarness) reinstallAndRestrict() {
	b.Helper()
	for _, name := range []string{"webdav", "miniflux"} {
		lastBackup := func() string { return b.get("zaddon/"+name, ".status.backups.last.id") }
		id := lastBackup()
		b.run(0, "addon remove "+name+" --keep-data --yes --wait")
		b.Log(b.run(0, "addon add "+name+" --create-services --yes --wait", "continues the backups"))
		wait.For(b, name+" has its last backup", func() error { return wait.Equal(lastBackup(), id) })
	}
	b.run(0, "addon upgrade webdav --role zaentrum-admin --yes --wait")
	b.run(0, "addon backup miniflux --live")
	b.checkWebDAVExcludes("auditor")
	wait.For(b, "the repository has the restriction", func() error {
		return wait.Contains(b.runRestic("dump", "--quiet", "--no-lock", "--tag", "part=installation", "latest", "/routes"), "zaentrum-admin")
	})
}

func (b *backupHarness) checkWebDAVExcludes(user string) {
	b.Helper()
	token, err := b.Node.Identity.Token(user, "zae")
	b.must(err)
	status, _, err := b.send(http.MethodGet, b.AddonURL("webdav")+"/photo%20%C3%A9.jpg", "", "Authorization", "Bearer "+token)
	if status != http.StatusForbidden {
		b.Errorf("%s got the status %d from WebDAV, want 403: %v", user, status, err)
	}
}

// loseNode stops the node and the S3 server, and returns an empty node.
func (b *backupHarness) loseNode(o node.Options) *harness {
	b.Helper()
	b.stopNode()
	return startNextNode(b.T, o)
}

// stopNode deletes the node with its data, and keeps the storage directory.
func (b *backupHarness) stopNode() {
	b.Helper()
	b.stopS3()
	b.must(b.Node.Stop())
	b.dumped = true // nothing is left to dump
}

// startNextNode starts an empty node in the slot of one that the test or its parent has stopped.
func startNextNode(t *testing.T, o node.Options) *harness {
	t.Helper()
	n, err := startNode(t.Context(), o)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := n.Stop(); err != nil {
			t.Error(err)
		}
	})
	r, err := onNode(t.Context(), n, "zaentrum")
	return wrap(t, r, err)
}

func (h *harness) signInToMiniflux(user string) {
	h.Helper()
	client := *h.HTTP
	client.CheckRedirect = func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }
	token, err := h.Node.Identity.Token(user, "zae")
	h.must(err)
	req, err := http.NewRequestWithContext(h.ctx, http.MethodGet, h.AddonURL("miniflux"), nil)
	h.must(err)
	req.Header.Set("Authorization", "Bearer "+token)
	resp, err := client.Do(req)
	h.must(err)
	defer resp.Body.Close()
	if resp.StatusCode != http.StatusFound {
		h.Fatalf("%s cannot sign in to Miniflux: %s", user, resp.Status)
	}
}

// checkReadableWithoutZae runs the commands in docs/reference/backups.md.
func (b *backupHarness) checkReadableWithoutZae() {
	b.Helper()
	id := "backup=" + b.get("zaddon/ledger", ".status.backups.last.id")
	postgres, err := images.PostgresPrefix(b.ctx, nil)
	b.must(err)
	restore := exec.CommandContext(b.ctx, filepath.Join(postgres, "bin", "pg_restore"), "--file", "-")
	restore.Stdin = strings.NewReader(b.runRestic("dump", "--quiet", "--tag", id+",part=postgres/ledger", "latest", "/ledger.dump"))
	if sql, err := restore.Output(); !strings.Contains(string(sql), "20\tkept") {
		b.Errorf("pg_restore printed %s: %v", sql, err)
	}
	dir := b.TempDir()
	b.runRestic("restore", "--tag", id+",part=pvc/ledger", "latest:/data/ledger", "--target", dir)
	if data, err := os.ReadFile(filepath.Join(dir, "entries", "20")); string(data) != "20\n" {
		b.Errorf("the restored file has %q: %v", data, err)
	}
	if record := b.runRestic("dump", "--quiet", "--tag", id+",part=record", "latest", "/record.json"); !strings.Contains(record, base64.StdEncoding.EncodeToString([]byte(ledgerToken))) {
		b.Errorf("the record lacks the secret input: %s", record)
	}
}

func TestAddonBackup_OneCluster(t *testing.T) {
	b := withBackups(newNode(t), seededStorage(t))
	b.addLedger()
	b.runCases([]backupCase{
		{"rows and files agree", (*backupHarness).testConsistency},
		{"rollback with data", (*backupHarness).testRollbackWithData},
		{"slow Job", (*backupHarness).testRestoreWaitsForJob},
		{"failures are named", (*backupHarness).testFailures},
		{"rejected dump", (*backupHarness).testRejectedDump},
		{"quota", (*backupHarness).testQuota},
		{"damaged pack", (*backupHarness).testDamagedPack},
	})
}

func (b *backupHarness) testConsistency() {
	b.exec(b.ledgerPod(), "touch /data/write")
	status := b.runTask(backUpLedger, "")
	b.Logf("the addon was stopped for %d s", status.DowntimeSeconds)
	pod := b.ledgerPod()
	atBackup := b.entriesAtStart(pod)
	wait.For(b, "the ledger has written more", func() error {
		return wait.NotEqual(b.exec(pod, fmt.Sprintf("ls /data/entries/%d || :", atBackup+3)), "")
	})

	b.Log(b.run(0, "addon restore ledger --yes", "pvc/ledger", "postgres/ledger"))
	pod = b.ledgerPod()
	if want := fmt.Sprintf("rows=%d files=%[1]d", atBackup); atBackup == 0 || !strings.Contains(b.kubectl("logs", pod), want) {
		b.Errorf("the restored ledger started with %s, want %s", b.kubectl("logs", pod), want)
	}
	b.exec(pod, "rm /data/write; sleep 2")
	wait.For(b, "the superuser has no password, and the application no privilege", func() error {
		return wait.Equal(b.psql("ledger", "select count(*) from pg_authid where rolpassword is not null and (rolsuper or rolcreatedb)"), "0")
	})
	b.run(0, "addon backups ledger --verify", "passed")
	b.entries()
}

func (b *backupHarness) testRollbackWithData() {
	b.setEntries(3)
	b.pushLedger("version: 1.0.0", "version: 1.1.0", "migration: CREATE TABLE IF NOT EXISTS entries (n int PRIMARY KEY, tag text DEFAULT 'kept')",
		"migration: ALTER TABLE entries DROP COLUMN tag; SELECT 1/0")
	b.Log(b.run(1, "addon upgrade ledger --version 1.1.0 --atomic --yes", "backs up the addon first", "rolled back", "zae addon rollback ledger --with-data --revision 1"))
	const columns = "select string_agg(column_name, ',' order by column_name) from information_schema.columns where table_name = 'entries'"
	if got := b.psql("ledger", columns); got != "n" {
		b.Fatalf("after the failed migration, the columns are %q", got)
	}
	// A pipeline can follow that suggestion with its token for this addon.
	token := strings.TrimSpace(b.run(0, "token create ledger-ci --addon ledger").Stdout)
	r, err := b.Zae(b.ctx, stack.Call{Args: strings.Fields("addon rollback ledger --with-data --yes"), Env: []string{"ZAE_TOKEN=" + token}})
	b.must(err)
	if r.Exit != 0 {
		b.Fatal(r)
	}
	if got := b.psql("ledger", "select count(*) from entries where tag = 'kept'"); got != "3" || b.entries() != 3 {
		b.Errorf("%s rows have their column back, want 3", got)
	}
}

// testRestoreWaitsForJob restores a backup whose values rerun the migration, which lasts until the test ends it.
func (b *backupHarness) testRestoreWaitsForJob() {
	const (
		settleTime = 10 * time.Second
		ready      = `.status.conditions[?(@.type=="Ready")]`
		openGate   = "insert into gate values (1)"
		awaitGate  = `"DO 'BEGIN WHILE NOT EXISTS (SELECT FROM gate) LOOP PERFORM pg_sleep(0.2); END LOOP; END'"`
	)
	setMigration := func(value string) {
		b.kubectl("patch", "zaddon/ledger", "--type=merge", "-p", `{"spec": {"values": {"migration": `+value+`}}}`)
		b.kubectl("wait", "--for=condition=Ready", "zaddon/ledger", "--timeout=4m")
	}
	b.setEntries(2)
	b.psql("ledger", "set role app; create table gate (n int); "+openGate)
	setMigration(awaitGate)
	b.psql("ledger", "delete from gate")
	id := b.runTask(backUpLedger+", live: true", "").Backup.ID
	setMigration("null")
	b.setEntries(7)

	task := b.startTask("action: Restore, addon: ledger, confirmed: true, backup: '" + id + "'")
	b.awaitTask(task, "Starting")
	wait.For(b, "only the Job is left", func() error {
		got := b.get("zaddon/ledger", ".status.phase} {"+ready+".status} {"+ready+".message")
		return wait.Equal(got, "Ready False waiting for Job/ledger-migrate to finish")
	})

	pod := b.ledgerPod()
	const keepsBoth = "Starting, previous files: true, previous database: true"
	state := func() string {
		hasFiles := strings.Contains(b.exec(pod, "ls -A /data"), ".zae-restore-")
		hasDatabase := b.psql("ledger", "select count(*) from pg_database where datname ~ '^zae_replaced_'") != "0"
		return fmt.Sprintf("%s, previous files: %t, previous database: %t", b.get(task, ".status.phase"), hasFiles, hasDatabase)
	}
	for start := time.Now(); time.Since(start) < 2*settleTime; {
		if got := state(); got != keepsBoth {
			b.Fatalf("while the Job runs, the restore is %s", got)
		}
	}

	b.psql("ledger", openGate)
	wait.For(b, "the addon is Ready", func() error { return wait.Equal(b.get("zaddon/ledger", ready+".status"), "True") })
	readyAt, err := time.Parse(time.RFC3339, b.get("zaddon/ledger", ready+".lastTransitionTime"))
	b.must(err)
	wait.For(b, "the restore continues", func() error { return wait.NotEqual(state(), keepsBoth) })
	kept := time.Since(readyAt)
	b.Logf("the previous data was kept for %.1f s of readiness", kept.Seconds())
	if kept < settleTime {
		b.Errorf("the restore continued after %s of readiness, want at least %s", kept, settleTime)
	}

	b.awaitTask(task, "Succeeded")
	if got := state(); got != "Succeeded, previous files: false, previous database: false" {
		b.Fatalf("in the end, the restore is %s", got)
	}
	b.checkEntries(2)
	setMigration("null")
	b.psql("ledger", "drop table gate")
}

func (b *backupHarness) testFailures() {
	b.setEntries(4)
	withSecret := func(key, value, original, reason string) {
		set := func(value string) {
			b.kubectl("patch", "secret", "zae-backups", "-p", fmt.Sprintf(`{"stringData": {%q: %q}}`, key, value))
		}
		set(value)
		defer set(original)
		b.runTask(backUpLedger, reason)
	}
	withSecret("RESTIC_PASSWORD", "another", resticPassword, "WrongPassword")
	withSecret("AWS_SECRET_ACCESS_KEY", "another", s3SecretKey, "WrongCredentials")
	b.runTask("action: Restore, addon: ledger, backup: '00000000'", "NotFound")

	b.exec(b.ledgerPod(), "echo x >/data/unreadable && chmod 0 /data/unreadable")
	b.runTask(backUpLedger, "UnreadableFile")
	b.exec(b.ledgerPod(), "rm /data/unreadable")

	// A change of version waits for the repository, until an admin skips the backup.
	b.stopS3()
	b.pushLedger("version: 1.0.0", "version: 1.2.0")
	b.Log(b.run(1, "addon upgrade ledger --version 1.2.0 --yes --wait", "unreachable", "--skip"))
	if got := b.get("zaddon/ledger", ".status.lastAppliedChart.version"); got != "1.0.0" {
		b.Errorf("%s was deployed without a backup", got)
	}
	b.run(0, "addon backup ledger --skip")
	wait.For(b, "1.2.0 is deployed", func() error {
		return wait.Equal(b.get("zaddon/ledger", ".status.lastAppliedChart.version"), "1.2.0")
	})
	b.startS3Server()

	var listed struct{ Backups []struct{ ID string } }
	b.must(json.Unmarshal([]byte(b.get(b.finishedTask("action: List"), ".status")), &listed))
	if got := strings.Count(b.runRestic("snapshots", "--tag", "part=record", "--json"), `"short_id"`); got != len(listed.Backups) || b.entries() != 4 {
		b.Errorf("%d backups are listed, and the repository has %d records", len(listed.Backups), got)
	}
}

func (b *backupHarness) finishedTask(spec string) string {
	task := b.startTask(spec)
	b.awaitTask(task, "Succeeded")
	return task
}

// testRejectedDump restores a dump that the database rejects.
func (b *backupHarness) testRejectedDump() {
	b.setEntries(5)
	b.psql("ledger", "create extension pg_buffercache") // only a superuser can create it again
	id := b.runTask(backUpLedger, "").Backup.ID
	b.psql("ledger", "drop extension pg_buffercache")
	b.setEntries(6)
	pod := b.ledgerPod()
	b.runTask("action: Restore, addon: ledger, confirmed: true, backup: '"+id+"'", "DatabaseFailed")
	if got := b.entries(); got != 6 || b.ledgerPod() != pod {
		b.Errorf("the ledger has %d entries after the failed restore, want the previous 6 in the same pod", got)
	}
}

func (b *backupHarness) testQuota() {
	b.kubectl("create", "quota", "jobs", "--hard=limits.memory=64Gi")
	defer b.kubectl("delete", "quota", "jobs")
	wait.For(b, "the quota is in force", func() error { return wait.NotEqual(b.get("resourcequotas/jobs", ".status.used"), "") })
	b.run(0, "addon backups")
	b.kubectl("patch", "quota", "jobs", "-p", `{"spec": {"hard": {"limits.cpu": "64"}}}`)
	wait.For(b, "it limits the CPU", func() error { return wait.Contains(b.get("resourcequotas/jobs", ".status.used"), "cpu") })
	b.run(1, "addon backups", "(Unavailable)", "must specify limits.cpu", "addonBackups.resources")
}

func (b *backupHarness) testDamagedPack() {
	earlier := b.runTask(backUpLedger+", live: true", "").Backup.ID
	photo := b.exec(b.ledgerPod(), "head -c 5000000 /dev/urandom >/data/photo; sha256sum /data/photo")
	b.runTask(backUpLedger+", live: true", "")
	b.run(0, "addon backups --check", "no damage")
	const damage = `printf XXXX | dd of="$(ls -S "$0"/backups/data/*/* | head -n 1)" bs=1 seek=1000 conv=notrunc`
	b.must(exec.CommandContext(b.ctx, "sh", "-c", damage, b.storage).Run())
	b.run(1, "addon backups --check", "RepositoryDamaged")
	wait.For(b, "the status reports it", func() error {
		return wait.NotEqual(b.get("zaddon/ledger", ".status.backups.repository.damagedAt"), "")
	})
	b.Log(b.run(1, "addon restore ledger --yes --backup "+earlier, "safety backup", "damaged"))
	if got := b.exec(b.ledgerPod(), "sha256sum /data/photo"); got != photo {
		b.Errorf("the only good copy is %s, want %s", got, photo)
	}
}
