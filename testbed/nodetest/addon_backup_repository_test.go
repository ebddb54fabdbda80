package nodetest

import (
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"

	"zaentrum.io/zae/testbed/internal/tier"
	"zaentrum.io/zae/testbed/internal/wait"
)

// TestAddonBackup_Repository covers what happens to a repository and its databases over time.
func TestAddonBackup_Repository(t *testing.T) {
	tier.Slow(t)
	b := withBackups(newNode(t), seededStorage(t), noSchedule)
	b.addLedger()
	b.runCases([]backupCase{
		{"retention", (*backupHarness).testRetention},
		{"locked", (*backupHarness).testLocked},
		{"full", (*backupHarness).testFull},
		{"lost database", (*backupHarness).testLostDatabase},
		{"deleted PVC", (*backupHarness).testDeletedClaim},
		{"failed restore", (*backupHarness).testFailedRestore},
		{"shared database", (*backupHarness).testSharedDatabase},
		{"external database", (*backupHarness).testExternalDatabase},
		{"schedule", (*backupHarness).testSchedule},
	})
}

// recorded returns the tags of each record in the repository.
func (b *backupHarness) recorded() (records [][]string) {
	b.Helper()
	var snapshots []struct{ Tags []string }
	b.must(json.Unmarshal([]byte(b.runRestic("snapshots", "--no-lock", "--json", "--tag", "part=record")), &snapshots))
	for _, s := range snapshots {
		records = append(records, s.Tags)
	}
	return records
}

func (b *backupHarness) hasBackup(tag string) bool {
	return slices.ContainsFunc(b.recorded(), func(tags []string) bool { return slices.Contains(tags, tag) })
}

// checkRestores replaces the entries, restores the last backup, and checks that it has that many.
func (b *backupHarness) checkRestores(want int) {
	b.Helper()
	b.setEntries(want + 1)
	b.runTask("action: Restore, addon: ledger, confirmed: true", "")
	if got := b.entries(); got != want {
		b.Errorf("the restored ledger has %d entries, want %d", got, want)
	}
}

func (b *backupHarness) testRetention() {
	b.setEntries(1)
	expired := b.runTask(backUpLedger, "").Backup.ID
	b.pushLedger("version: 1.0.0", "version: 1.0.1")
	b.run(0, "addon upgrade ledger --version 1.0.1 --yes --wait --timeout 15m")
	beforeUpgrade := b.get("zaddon/ledger", ".status.backups.beforeUpgrade.id")
	wait.For(b, "no task is running", func() error { return wait.Equal(b.get("zaddon/ledger", ".status.backups.task"), "") })
	b.runRestic("rewrite", "--forget", "--new-time", "2020-01-02 00:00:00")
	b.runRestic("rewrite", "--forget", "--new-time", "2020-01-01 00:00:00", "--tag", "backup="+expired)
	for _, month := range []string{"03", "06"} { // the last three backups never expire
		b.runRestic("rewrite", "--forget", "--new-time", "2020-"+month+"-01 00:00:00", "--tag", "backup="+b.runTask(backUpLedger+", live: true", "").Backup.ID)
	}
	b.setEntries(2)
	b.runTask(backUpLedger, "")
	if left := b.runRestic("snapshots", "--json", "--tag", "backup="+expired); strings.TrimSpace(left) != "[]" || !b.hasBackup("backup="+beforeUpgrade) {
		b.Errorf("want %s deleted and %s kept; the records are %v, and the first has %s", expired, beforeUpgrade, b.recorded(), left)
	}
	b.runRestic("check", "--read-data")
}

// testLocked has another restic hold the exclusive lock.
func (b *backupHarness) testLocked() {
	b.setEntries(3)
	locks := func() []string {
		found, err := filepath.Glob(filepath.Join(b.storage, "backups", "locks", "*"))
		b.must(err)
		return found
	}
	other := b.resticCommand("check", "--read-data", "--limit-download=2")
	b.must(other.Start())
	wait.For(b, "the other restic has its lock", func() error { return wait.AtLeast(len(locks()), 1) })
	b.must(other.Process.Signal(syscall.SIGSTOP))
	held := locks()
	b.runTask(backUpLedger, "RepositoryLocked")
	if !slices.Equal(locks(), held) || b.entries() != 3 {
		b.Errorf("the locks are %s, want %s; or the ledger has changed", locks(), held)
	}
	b.must(other.Process.Kill())
	_ = other.Wait() // it was killed
	b.runRestic("unlock")
	b.runTask(backUpLedger, "")
}

// testFull puts a fake in front of the storage, which refuses data as MinIO does when its drives are full.
func (b *backupHarness) testFull() {
	b.setEntries(4)
	b.runTask(backUpLedger, "")
	before := len(b.recorded())
	const backend = "10.200.0.2:9001"
	b.startS3ServerAt(backend)
	proxy := httputil.NewSingleHostReverseProxy(&url.URL{Scheme: "http", Host: backend})
	proxy.Transport = &http.Transport{DialContext: b.Node.Dial}
	front := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method != http.MethodPut || !strings.Contains(r.URL.Path, "/data/") {
			proxy.ServeHTTP(w, r)
			return
		}
		_, _ = io.Copy(io.Discard, r.Body)
		w.WriteHeader(http.StatusInsufficientStorage)
		_, _ = io.WriteString(w, "<Error><Code>XMinioStorageFull</Code><Message>Storage backend has reached its minimum free drive threshold.</Message></Error>")
	}))
	b.must(front.Listener.Close())
	var err error
	front.Listener, err = b.Node.Listen(b.ctx, s3Address)
	b.must(err)
	front.Start()
	defer front.Close()
	b.setEntries(9)
	b.runTask(backUpLedger, "RepositoryFull")
	if got := b.entries(); got != 9 || len(b.recorded()) != before {
		b.Errorf("the ledger has %d entries, want 9, and the repository %d records, want %d", got, len(b.recorded()), before)
	}
	front.Close()
	b.startS3Server()
	b.checkRestores(4)
}

func (b *backupHarness) testLostDatabase() {
	b.setEntries(8)
	b.runTask(backUpLedger, "")
	b.kubectl("delete", "clusters.postgresql.cnpg.io/ledger")
	var id string
	wait.For(b, "the service reports the loss", func() error {
		id = b.get("postgresclusters/ledger", ".status.dataLossID")
		return wait.NotEqual(id, "")
	})
	b.runTask(backUpLedger, "DatabaseFailed")
	b.run(1, "addon restore ledger --yes", "zae service status postgres/ledger")
	replaced := b.run(0, "service update postgres/ledger --yes --wait --timeout 10m --accept-data-loss "+id)
	restore := b.hint(replaced, "to restore its data")
	b.runTask(backUpLedger+", live: true", "")
	b.run(1, "addon restore ledger --yes", "after a database lost its data", restore)
	b.run(0, restore+" --yes")
	if got := b.entries(); got != 8 {
		b.Errorf("the restored ledger has %d entries, want 8", got)
	}
}

// testDeletedClaim follows testFull, whose failed Job still mounts the PVC.
func (b *backupHarness) testDeletedClaim() {
	b.setEntries(7)
	b.runTask(backUpLedger, "")
	b.setEntries(8)
	pod := b.ledgerPod()
	b.kubectl("delete", "pvc/ledger", "--wait=false")
	b.run(1, "addon restore ledger --yes", "the deletion of PVC ledger to finish")
	if b.get("pod/"+pod, ".status.phase}{.metadata.deletionTimestamp") != "Running" {
		b.Fatal("the refused restore stopped the last pod that has the files")
	}
	b.kubectl("delete", "pod", pod)
	wait.For(b, "the PVC is gone", func() error { return wait.Equal(b.get("pvc/ledger", ".metadata.deletionTimestamp"), "") })
	b.run(0, "addon restore ledger --yes")
	if got := b.entries(); got != 7 {
		b.Errorf("the restored ledger has %d entries, want 7", got)
	}
}

// testFailedRestore fails while it fills a new PVC. The Job's log must stay, and must not block the next restore.
func (b *backupHarness) testFailedRestore() {
	b.setEntries(3)
	intact := b.runTask(backUpLedger, "").Backup.ID
	damaged := b.runTask(backUpLedger, "").Backup.ID
	b.kubectl("delete", "zaddon/ledger")
	b.kubectl("wait", "--for=delete", "pvc/ledger", "--timeout=4m")
	task := b.startTask("action: Restore, addon: ledger, backup: '" + damaged + "'")
	b.awaitTask(task, "Planned")
	b.runRestic("forget", "--unsafe-allow-remove-all", "--tag", "backup="+damaged+",part=pvc/ledger")
	b.kubectl("patch", task, "--type=merge", "-p", `{"spec":{"confirmed":true}}`)
	status := b.awaitTask(task, "Failed")
	_, hint, found := strings.Cut(status.Message, "(see kubectl ")
	if !found {
		b.Fatalf("the restore names no log: %+v", status)
	}
	wait.For(b, "the task is cleaned up", func() error { return wait.Equal(b.get(task, ".metadata.finalizers"), "") })
	if command, _, _ := strings.Cut(hint, ")"); b.kubectl(strings.Fields(command)...) == "" {
		b.Errorf("kubectl %s prints nothing", command)
	}
	b.run(0, "addon restore ledger --yes --backup "+intact)
	if got := b.entries(); got != 3 {
		b.Errorf("the restored ledger has %d entries, want 3", got)
	}
}

func (b *backupHarness) testSharedDatabase() {
	b.setEntries(2)
	b.runTask(backUpLedger, "")
	b.run(0, "addon add miniflux --set admin.username=auditor --bind database.url=postgres/ledger --plan-only --yes")
	b.run(0, "addon restore ledger --dry-run", "postgres/ledger is not replaced, because addon/miniflux also uses it")
	b.psql("ledger", "insert into entries (n) values (99)")
	b.runTask("action: Restore, addon: ledger, confirmed: true", "")
	if got := b.psql("ledger", "select count(*) from entries where n = 99"); got != "1" {
		b.Error("the restore replaced a database that another addon is bound to")
	}
	b.run(0, "addon remove miniflux --yes")
}

// testExternalDatabase moves the ledger to a service that only has a URI.
func (b *backupHarness) testExternalDatabase() {
	uri := b.exec(b.ledgerPod(), `echo "$DATABASE"`)
	b.kubectl("create", "secret", "generic", "outside", "--from-literal=uri="+strings.TrimSpace(uri))
	b.run(0, "service update postgres/ledger --consumers-only=false --yes --wait") // it stands in for the external server
	b.run(0, "service create postgres/outside --external outside --yes --wait")
	b.run(0, "addon upgrade ledger --bind database=postgres/outside --yes --wait --timeout 15m")
	b.setEntries(5)
	b.runTask(backUpLedger, "")
	b.run(0, "addon backups ledger", "postgres/outside")
	b.checkRestores(5)
}

func (b *backupHarness) testSchedule() {
	b.setEntries(6)
	b.install("--set", "addonBackups.schedule=* * * * *")
	wait.For(b, "a scheduled backup exists", func() error {
		return wait.Equal(b.get("zaddon/ledger", ".status.backups.last.cause"), "Schedule")
	})
	b.install("--set", "addonBackups.schedule=")
	wait.For(b, "no task is running", func() error { return wait.Equal(b.get("zaddon/ledger", ".status.backups.task"), "") })
	b.checkRestores(6)
}
