package nodetest

import (
	"bytes"
	"context"
	"encoding/base64"
	"encoding/json"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"zaentrum.io/zae/testbed"
	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/stack"
)

const moveCommand = "install --yes --set postgresql.service=zae"

// checkMoveToPostgres moves an installation with the addon webdav from SQLite to the empty service postgres/zae.
func (d *dexHarness) checkMoveToPostgres(adminPassword string) {
	checkCredentials := d.createCredentials(adminPassword)
	revoked := strings.TrimSpace(d.cli(0, "token create revoked").Stdout)

	d.Log("a failed copy leaves zae on SQLite")
	d.psql("zae", "CREATE TABLE invoices ()")
	d.Log(d.cli(1, moveCommand, "Downtime all applications are unavailable", "it has the table invoices", "zae still runs on SQLite"))
	d.psql("zae", "DROP TABLE invoices")
	d.must(d.WaitForAPI(d.ctx))
	d.cli(0, "token revoke revoked")
	earlierAudit := d.auditEntries()

	d.Log("the same command finishes an interrupted move")
	d.killMoveAt("waiting for the API server to stop")
	d.killMoveAt("waiting for the copy")
	d.killMoveAt("waiting for zae to become ready")
	d.cli(0, moveCommand)
	checkCredentials()
	d.script(revoked, 5, "addon list", "was revoked")
	audit := d.auditEntries()
	for _, entry := range earlierAudit {
		if !slices.Contains(audit, entry) {
			d.Errorf("the audit log has lost %s", entry)
		}
	}
	d.checkSpread()

	d.checkRetiredFile()
	d.checkManualCopy()
	d.checkOwnService()
	checkCredentials()
	d.checkSpread()
}

func (d *dexHarness) checkSpread() {
	wait.For(d, "the old pods are gone", func() error { return wait.Len(d.list("pod", "app.kubernetes.io/name=zae-api"), 2) })
	nodes := strings.Fields(d.kubectl("get", "pods", "-l", "app.kubernetes.io/name=zae-api", "-o", "jsonpath={.items[*].spec.nodeName}"))
	if len(nodes) != 2 || nodes[0] == nodes[1] {
		d.Errorf("the API servers run on %v, want two nodes", nodes)
	}
}

// createCredentials returns a function that uses a session, an API token and a client password.
func (d *dexHarness) createCredentials(adminPassword string) (check func()) {
	visit := visitAppWithToken(d.harness, "webdav", d.tokenOf(dexAdmin, adminPassword))
	visit.do(http.MethodPut, "/moved.txt", "before the move")
	basic := base64.StdEncoding.EncodeToString([]byte("admin:" + visit.createClientPassword("webdav")))
	token := strings.TrimSpace(d.cli(0, "token create earlier").Stdout)
	return func() {
		d.must(d.WaitForAPI(d.ctx))
		visit.find("/moved.txt", "^before the move$")
		if status, body, err := d.send(http.MethodGet, visit.origin+"/moved.txt", "", "Authorization", "Basic "+basic); body != "before the move" {
			d.Errorf("with the client password: %d %v", status, err)
		}
		d.script(token, 0, "whoami", "admin (token earlier)")
	}
}

func (d *dexHarness) auditEntries() (entries []string) {
	var log struct{ Entries []json.RawMessage }
	d.must(json.Unmarshal([]byte(d.cli(0, "audit --limit 0 -o json", "webdav").Stdout), &log))
	for _, entry := range log.Entries {
		entries = append(entries, string(entry))
	}
	d.must(wait.NotEqual(len(entries), 0))
	return entries
}

// outputTrigger calls fire when text is written to it.
type outputTrigger struct {
	text string
	fire func()
}

func (t outputTrigger) Write(output []byte) (int, error) {
	if bytes.Contains(output, []byte(t.text)) {
		t.fire()
	}
	return len(output), nil
}

// killMoveAt kills the installer when it prints text. It finishes instead if the cluster is already past that step.
func (d *dexHarness) killMoveAt(text string) {
	d.Helper()
	ctx, kill := context.WithCancel(d.ctx)
	defer kill()
	started := time.Now()
	r, err := d.Zae(ctx, stack.Call{Args: strings.Fields(moveCommand), Env: []string{"ZAE_TOKEN="}, Echo: outputTrigger{text, kill}})
	killed := ctx.Err() != nil
	if !killed && (err != nil || r.Exit != 0) {
		d.Fatalf("%v\n%s", err, r)
	}
	d.Logf("killed at %q: %t, after %.0f s", text, killed, time.Since(started).Seconds())
}

func (d *dexHarness) checkRetiredFile() {
	d.Log("a rollback does not serve the SQLite file")
	d.Log(d.cli(1, "install --yes --unset postgresql.service", "would revive revoked credentials"))
	d.kubectl("rollout", "undo", "deploy/zae-api")
	wait.For(d, "the pod refuses the file", func() error {
		logs, err := d.Kubectl(d.ctx, "", "logs", "-l", "app.kubernetes.io/name=zae-api")
		return wait.That(strings.Contains(logs, "it was moved to PostgreSQL"), "%v\n%s", err, logs)
	})
	d.cli(0, moveCommand)
	d.must(d.WaitForAPI(d.ctx))
}

// checkManualCopy runs the manual's Job, into a second database on the same server.
func (d *dexHarness) checkManualCopy() {
	page, err := os.ReadFile(filepath.Join(testbed.Root(), "docs/reference/servers.md"))
	d.must(err)
	job := regexp.MustCompile("apiVersion: batch/v1[^`]*").Find(page)
	d.psql("zae", "CREATE DATABASE zae OWNER app")
	image := d.get("deploy/zae-api", ".spec.template.spec.containers[0].image")
	d.apply(strings.NewReplacer("IMAGE", image, "zae@db", "app@zae-rw", "name: db", "name: zae-postgres-connection").Replace(string(job)))
	d.kubectl("wait", "--for=condition=Complete", "--timeout=3m", "job/zae-copy")
	d.Log(d.kubectl("logs", "job/zae-copy"))
	d.kubectl("delete", "job/zae-copy")
}

func (d *dexHarness) checkOwnService() {
	d.Log("the service counts zae as a consumer")
	d.cli(0, "service status postgres/zae", "used by zae")
	d.Log(d.cli(1, "service delete postgres/zae --yes", "in use by zae"))
	d.cli(1, "service update postgres/zae --datastore-name other --copy-data --yes", "would disconnect zae")
	d.Log(d.cli(1, "service rotate postgres/zae --yes", "spec.passwordRevision to 1"))

	d.Log("the password changes as that hint describes")
	before := d.get("secret/zae-postgres-connection", ".data.password")
	d.kubectl("scale", "deploy/zae-api", "--replicas=0")
	d.kubectl("patch", "postgresclusters/zae", "--type=merge", "-p", `{"spec": {"passwordRevision": 1}}`)
	wait.For(d, "a new password is published", func() error {
		return wait.That(d.get("secret/zae-postgres-connection", ".data.password") != before, "it is unchanged")
	})
	d.cli(0, "install --yes")
}
