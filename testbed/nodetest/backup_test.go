package nodetest

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/images"
	"zaentrum.io/zae/testbed/internal/tier"
	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/stack"
)

const (
	backupFlags = " --backup-destination s3://backups/zae --backup-endpoint https://s3:8333 --backup-secret "
	// summarizeRows changes if any row is missing or differs.
	summarizeRows = "SELECT count(*), md5(string_agg(n || payload, '' ORDER BY n)) FROM entries"
)

// TestBackup runs the real CloudNativePG, Barman Cloud plugin, PostgreSQL and S3 server.
func TestBackup(t *testing.T) {
	newBackupHarness(t).checkBackup()
}

func TestBackup_AbsentReplica(t *testing.T) {
	h := newBackupHarness(t)
	h.checkArchivedReplica()
	if stack.SelectedCloudNativePG() != images.PreviousCloudNativePG { // which detects no divergence
		h.checkDivergedReplica()
	}
}

func (h *harness) checkBackup() {
	h.own("postgresclusters/books", "postgresclusters/earlier", "postgresclusters/late", "secret/books-s3")
	defer h.dumpDatabases()
	h.apply(`{apiVersion: v1, kind: Secret, metadata: {name: books-s3}, data: ` + h.kubectl("get", "secret/s3", "-o", "jsonpath={.data}") + `}`)
	var output strings.Builder
	run := func(exit int, args string, want ...string) string {
		h.Helper()
		r := h.run(exit, args, want...)
		h.Log(r)
		output.WriteString(r.Stdout + r.Stderr)
		return r.Stdout
	}
	insert := func(service string, from, to int) string {
		h.queryService(service, service, fmt.Sprintf("INSERT INTO entries SELECT n, md5(random()::text) FROM generate_series(%d, %d) n", from, to))
		return h.queryService(service, service, summarizeRows)
	}
	now := func(service string) string {
		return h.psql(service, `SELECT to_char(now() AT TIME ZONE 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.US"Z"')`)
	}
	setSecretKey := func(key string) {
		h.kubectl("patch", "secret/books-s3", "-p", fmt.Sprintf(`{"stringData": {"AWS_SECRET_ACCESS_KEY": %q}}`, key))
	}

	// Enable backups on a running database, at first with a wrong key.
	run(0, "service create postgres/books --yes --wait --timeout 5m")
	h.queryService("books", "books", "CREATE TABLE entries (n int PRIMARY KEY, payload text)")
	insert("books", 1, 1000)
	setSecretKey("c4n4ry-wrong")
	run(0, "service update postgres/books --yes --wait --timeout 4m"+backupFlags+"books-s3", "restarts PostgreSQL")
	wait.For(h, "the status has the cause", func() error {
		return wait.Contains(h.get("postgresclusters/books", `.status.conditions[?(@.type=="BackedUp")].message`), "rejected the credentials")
	})
	run(1, "service backup postgres/books --wait --timeout 2m", "rejected the credentials")
	run(0, "service delete postgres/books --dry-run", "no backup of Cluster/books")
	setSecretKey(s3SecretKey)
	h.waitBackedUp("books", "BackupSucceeded")

	insert("books", 1001, 2000)
	run(0, "service backup postgres/books --wait --timeout 2m", "has completed")
	atPoint := insert("books", 2001, 3000)
	point := now("books")
	atEnd := insert("books", 3001, 4000) // only in the current WAL file
	oldArchive := h.get("postgresclusters/books", ".status.backup.archive")
	run(0, "service status postgres/books", "backup 20")
	run(0, "service delete postgres/books --yes --wait --timeout 4m", "keep PostgresArchive/"+oldArchive+" last backup")
	run(0, "service backups postgres/books", oldArchive, "Completed")

	// One restore reuses the name and the destination.
	run(0, "service create postgres/books --restore postgres/books --yes"+backupFlags+"s3", "to its latest state")
	run(0, "service create postgres/earlier --restore "+oldArchive+" --restore-time "+point+" --yes")
	run(0, "service status postgres/books --wait --timeout 5m", "restored from "+oldArchive+", up to 20")
	run(0, "service status postgres/earlier --wait --timeout 3m")
	for service, want := range map[string]string{"books": atEnd, "earlier": atPoint} {
		wait.For(h, service+" no longer depends on the archive", func() error {
			return wait.Equal(h.get("clusters.postgresql.cnpg.io/"+service, ".spec.externalClusters}{.spec.bootstrap.recovery"), "")
		})
		got := h.queryService(service, service, summarizeRows)
		h.Logf("%s has %s", service, got)
		if got != want {
			h.Errorf("%s has %s, want %s", service, got, want)
		}
	}
	h.waitBackedUp("books", "BackupSucceeded")
	if archive := h.get("postgresclusters/books", ".status.backup.archive"); archive == oldArchive {
		h.Errorf("the new service writes to the old archive %s", archive)
	}

	// PostgreSQL cannot restore to a time that no transaction follows. Autovacuum can commit one until the shutdown.
	afterShutdown := h.get("postgresarchives/"+oldArchive, ".status.closedAt")
	run(1, "service create postgres/late --restore "+oldArchive+" --restore-time "+afterShutdown+" --yes --wait --timeout 3m", "no transaction after the requested time")
	h.must(wait.Contains(h.get("postgresclusters/late", ".status.conditions[*].reason"), "RestoreFailed"))
	run(0, "service delete postgres/late --yes --wait")

	output.WriteString(h.kubectl("logs", "-n", "zae-services", "deploy/zae-services"))
	output.WriteString(h.kubectl("get", "events,postgresclusters,postgresarchives,objectstores", "-o", "yaml"))
	if strings.Contains(output.String(), "c4n4ry") || strings.Contains(output.String(), h.connectionKey("books", "password")) {
		h.Error("the CLI, the log, an event or a resource contains a credential")
	}
}

// checkArchivedReplica turns the archive on, and then stops a replica until the primary has removed the WAL that it needs.
func (h *harness) checkArchivedReplica() {
	const batches = 5
	h.own("postgresclusters/pair")
	defer h.dumpDatabases()
	h.run(0, "service create postgres/pair --instances 2 --yes --wait --timeout 8m")
	h.must(wait.Equal(h.sql("pair-1", walSettings), "0|256MB|256MB|0"))
	h.sql("pair-1", createDrill)
	h.run(0, "service update postgres/pair --yes --wait --timeout 8m"+backupFlags+"s3")
	h.must(wait.Equal(h.sql("pair-1", walSettings), "5min|256MB|256MB|0"))
	h.waitBackedUp("pair", "BackupSucceeded")

	h.leaveReplicaBehind(batches)

	volume := h.get("pvc/pair-2", ".metadata.uid")
	h.kubectl("annotate", pairCluster, "cnpg.io/fencedInstances-")
	h.awaitStreaming("pair-1", "pair-2", batches)
	h.run(0, "service status postgres/pair --wait --timeout 4m")
	h.must(wait.Equal(h.get("pvc/pair-2", ".metadata.uid"), volume))
}

// checkDivergedReplica fakes a replica's report that it has diverged. The real operator then fences it.
func (h *harness) checkDivergedReplica() {
	const report = `{"status": {"divergedInstances": {"pair-2": {"timeLineID": 1, "primaryTimeLineID": 2, "replayLSN": "0/0",
		"detectedAt": "2026-01-31T14:05:00Z", "parked": true, "pvcUID": %q}}}}`
	rows := h.sql("pair-1", "SELECT count(*) FROM drill")
	volume := h.get("pvc/pair-2", ".metadata.uid")
	h.kubectl("patch", "clusters.postgresql.cnpg.io/pair", "--subresource=status", "--type=merge", "-p", fmt.Sprintf(report, volume))
	var message string
	wait.For(h, "the status names a command", func() error {
		message = h.get("postgresclusters/pair", ".status.message")
		return wait.Contains(message, "replica pair-2 does not stream", "kubectl delete ")
	})
	h.Log(h.run(0, "service status postgres/pair"))
	_, command, _ := strings.Cut(message, "kubectl ")
	h.kubectl(strings.Fields(command)...)
	h.run(0, "service status postgres/pair --wait --timeout 6m")
	replica := h.sql("pair-1", "SELECT application_name FROM pg_stat_replication")
	h.must(wait.Equal(h.sql(replica, "SELECT count(*) FROM drill"), rows))
}

// TestPostgresChanges checks that --wait reports the truth. The node's volumes cannot be expanded.
func TestPostgresChanges(t *testing.T) {
	needNode(t)
	tier.Slow(t)
	h := newHarness(t)
	const cluster = "clusters.postgresql.cnpg.io/sized"
	h.own("postgresclusters/sized")
	defer h.dumpDatabases()
	h.run(0, "service create postgres/sized --yes --wait --timeout 5m")
	h.queryService("sized", "sized", "CREATE TABLE entries AS SELECT 7 AS n")
	pod := h.get("pod/sized-1", ".metadata.uid")

	h.Log(h.run(1, "service update postgres/sized --storage 2Gi --yes --wait", "allowVolumeExpansion"))
	if size := h.get("postgresclusters/sized", ".spec.managed.storage"); size != "" {
		h.Errorf("the plan accepted the size %s", size)
	}
	h.kubectl("patch", "postgresclusters/sized", "--type=merge", "-p", `{"spec": {"managed": {"storage": "2Gi"}}}`)
	h.Log(h.run(1, "service status postgres/sized --wait", "Blocked", "allowVolumeExpansion"))
	if size := h.get(cluster, ".spec.storage.size"); size != "1Gi" {
		h.Fatalf("the Cluster's size is %s, which stops CloudNativePG from reconciling it", size)
	}

	// An earlier version of zae applied the size anyway. Reverting must recover that Cluster too.
	h.kubectl("patch", cluster, "--type=merge", "-p", `{"spec": {"storage": {"size": "2Gi"}}}`)
	version := h.get("postgresclusters/sized", ".status.datastore.version")
	h.Log(h.run(0, "service update postgres/sized --storage 1Gi --instances 2 --version "+version+" --yes --wait --timeout 4m"))
	if ready := h.get(cluster, ".status.readyInstances"); ready != "2" {
		h.Errorf("--wait returned with %s ready instances", ready)
	}
	if got := h.psql("sized", "SELECT count(*) FROM pg_stat_replication"); got != "1" {
		h.Errorf("the primary has %s replicas", got)
	}
	if h.get("pod/sized-1", ".metadata.uid") != pod {
		h.Error("setting the running version restarted the primary")
	}

	// The image of this version is the same PostgreSQL under another tag.
	next := strings.Split(version, ".")[0] + ".99"
	image, err := images.Postgres(h.ctx, os.Stderr)
	h.must(err)
	ref, err := h.PushImage(h.ctx, "cloudnative-pg/postgresql:"+next, image)
	h.must(err)
	h.Log(h.run(0, "service update postgres/sized --instances 1 --version "+next+" --yes --wait --timeout 4m"))
	if got := h.kubectl("get", "pods", "-l", "cnpg.io/cluster=sized,cnpg.io/podRole=instance", "-o", "jsonpath={.items[*].spec.containers[0].image}"); got != ref {
		h.Errorf("--wait returned with the images %s, want %s", got, ref)
	}
	h.kubectl("patch", "postgresclusters/sized", "--type=merge", "-p", `{"spec": {"managed": {"version": null}}}`)
	h.run(0, "service status postgres/sized --wait", "PostgreSQL "+next)
	if got := h.get(cluster, ".spec.imageName"); got != ref {
		h.Errorf("removing the version changed the image to %s", got)
	}
	if got := h.psql("sized", "SELECT n FROM entries"); got != "7" {
		h.Errorf("the table has %q", got)
	}
}
