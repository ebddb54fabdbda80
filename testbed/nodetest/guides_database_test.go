package nodetest

import (
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"zaentrum.io/zae/testbed/internal/tier"
	"zaentrum.io/zae/testbed/internal/transcript"
	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/node"
)

const (
	databaseGuide = "docs/operate/database.md"
	snapshotFile  = "zae.db"
)

var (
	manifestBlock = regexp.MustCompile("(?s)```yaml\n(.*?)```")
	// singleCommand matches a command in a session, or the only command of a shell block.
	singleCommand = regexp.MustCompile("(?m)(?:^\\$ |^```sh\n)(.*)$")
)

// TestGuides_Database saves zae's SQLite database with the manual's commands, loses the node, and restores it on a new one:
// first to SQLite, and then to PostgreSQL.
func TestGuides_Database(t *testing.T) {
	tier.Slow(t)
	lost := newNode(t)
	lost.install()
	token := strings.TrimSpace(lost.run(0, "token create before-the-snapshot").Stdout)
	snapshot := saveDatabase(lost)
	lost.run(0, "token create after-the-snapshot")
	lost.checkCopyOfReadOnlySnapshot()

	h := (&backupHarness{harness: lost, stopS3: func() {}}).loseNode(node.Options{})
	h.extendTimeout(time.Hour)
	h.install()
	h.run(0, "token create on-the-new-cluster")
	page := newDatabasePage(h)
	restore := page.commands("Restore a backup")

	t.Log("a damaged snapshot changes nothing")
	page.write(snapshotFile, snapshot[:len(snapshot)/2])
	const awaitFailure = "--for=condition=Failed --timeout=5m job/zae-restore\nkubectl -n zaentrum logs job/zae-restore -c copy"
	page.shell(strings.Replace(restore, "--for=condition=Complete --timeout=5m job/zae-restore", awaitFailure, 1), "malformed")
	h.wantAuditedToken("on-the-new-cluster")

	t.Log("the whole snapshot replaces the database")
	page.write(snapshotFile, snapshot)
	page.shell(restore)
	h.wantAuditedToken("before-the-snapshot")
	status, _, err := h.send(http.MethodGet, h.URL+"/api/portal/addons", "", "Authorization", "Bearer "+token)
	if status != http.StatusUnauthorized {
		t.Errorf("the lost cluster's API token got status %d, %v", status, err)
	}
	h.run(0, "token create after-the-restore")

	t.Log("the replaced database is kept")
	startPod, _, _ := strings.Cut(restore, "kubectl -n zaentrum cp ")
	page.shell(startPod)
	h.exec("zae-upload", "grep -q on-the-new-cluster /data/replaced-*/registry.db*")
	h.kubectl("delete", "pod/zae-upload")
	h.kubectl("scale", "deploy/zae-api", "--replicas=1")

	page.checkRestoreToPostgres()
}

// checkRestoreToPostgres moves the installation to a service, and replaces that database with the snapshot.
func (p databasePage) checkRestoreToPostgres() {
	p.Log("the snapshot replaces a PostgreSQL database")
	services, err := p.PushCloudNativePG(p.ctx)
	p.must(err)
	p.install(services...)
	p.run(0, "service create postgres/zae --yes --wait --timeout 10m")
	p.install("--set", "postgresql.service=zae")
	p.run(0, "token create on-postgresql")

	blocks := shellBlock.FindAllStringSubmatch(p.subsection("Restore a backup to PostgreSQL"), -1)
	returnToSQLite := blocks[0][1]
	moveAgain := blocks[1][1]
	p.runOnTerminal(returnToSQLite, transcript.Columns)
	p.shell(p.commands("Restore a backup"))
	p.must(p.WaitForAPI(p.ctx))
	token, err := p.Node.Identity.Token("admin", "zae")
	p.must(err)
	p.write("login.env", fmt.Sprintf("export ZAE_URL=%s ZAE_TOKEN=%s\n", p.URL, token))
	p.runOnTerminal(". ./login.env\n"+moveAgain, transcript.Columns)

	p.wantAuditedToken("before-the-snapshot")
	p.run(0, "token create after-the-second-restore")
	p.must(wait.Equal(p.psql("zae-restored", "SELECT name FROM credentials WHERE name LIKE '%-%'"), "after-the-second-restore"))
}

// checkCopyOfReadOnlySnapshot reads the snapshot from its PVC. The Job has no writable volume.
func (h *harness) checkCopyOfReadOnlySnapshot() {
	const job = `
apiVersion: batch/v1
kind: Job
metadata: {name: read-only}
spec:
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      securityContext: {runAsNonRoot: true, fsGroup: 65532, seccompProfile: {type: RuntimeDefault}}
      volumes: [{name: backup, persistentVolumeClaim: {claimName: zae-backup}}]
      containers:
        - name: copy
          image: %s
          args: [registry, copy, /backup/%s.db, /tmp/copy.db]
          volumeMounts: [{name: backup, mountPath: /backup, readOnly: true}]
          securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
`
	image := h.get("deploy/zae-api", ".spec.template.spec.containers[0].image")
	backupPod := h.kubectl("get", "pod", "-l", "job-name=first-backup", "-o", "jsonpath={.items[0].metadata.name}")
	h.apply(fmt.Sprintf(job, image, backupPod))
	h.kubectl("wait", "--for=condition=Complete", "--timeout=3m", "job/read-only")
	h.must(wait.Contains(h.kubectl("logs", "job/read-only"), "copied "))
}

// saveDatabase takes and downloads a snapshot.
func saveDatabase(h *harness) string {
	page := newDatabasePage(h)
	section := page.subsection("Take a backup")
	page.write("backup-pvc.yaml", manifestBlock.FindStringSubmatch(section)[1])
	for _, command := range singleCommand.FindAllStringSubmatch(section, -1) {
		page.runOnTerminal(command[1], transcript.Columns)
	}
	h.must(h.WaitForAPI(h.ctx))

	page.shell(page.commands("Download a snapshot"), "first-backup-")
	snapshot, err := os.ReadFile(filepath.Join(page.dir, snapshotFile))
	h.must(err)
	return string(snapshot)
}

// wantAuditedToken checks that the audit log names exactly one of the test's tokens.
func (h *harness) wantAuditedToken(want string) {
	h.Helper()
	h.must(h.WaitForAPI(h.ctx))
	log := h.run(0, "audit -o json").Stdout
	for _, name := range []string{"before-the-snapshot", "after-the-snapshot", "on-the-new-cluster", "on-postgresql"} {
		if name == want {
			h.must(wait.Contains(log, name))
		} else {
			h.must(wait.NotContains(log, name))
		}
	}
}

type databasePage struct{ *tutorial }

// newDatabasePage returns the page with one PostgreSQL instance, which is all that fits the node.
func newDatabasePage(h *harness) databasePage {
	return databasePage{newTutorial(h, databaseGuide, "--instances 2", "--instances 1")}
}

func (p databasePage) subsection(heading string) string {
	p.Helper()
	_, section, found := strings.Cut(p.text, "\n### "+heading+"\n")
	if !found {
		p.Fatalf("%s has no section %q", p.page, heading)
	}
	section, _, _ = strings.Cut(section, "\n### ")
	return section
}

// commands returns the shell blocks of a subsection as one script.
func (p databasePage) commands(heading string) (script string) {
	p.Helper()
	for _, block := range shellBlock.FindAllStringSubmatch(p.subsection(heading), -1) {
		script += block[1]
	}
	return script
}

func (p databasePage) write(name, content string) {
	p.Helper()
	p.must(os.WriteFile(filepath.Join(p.dir, name), []byte(content), 0o600))
}
