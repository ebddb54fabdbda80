package nodetest

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"zaentrum.io/zae/testbed/images"
	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/stack"
)

// faultyRestore is a restore through a port of the s3faults proxy.
type faultyRestore struct {
	port         int
	fault, file  string
	controllerOK bool // the fault spares zae's own reads, so that only Barman meets it
}

func (r faultyRestore) name() string { return fmt.Sprint(r.fault, "-", r.port) }

// TestRestore_S3Faults restores an archive while S3 fails, stalls or truncates each of its WAL files in turn.
func TestRestore_S3Faults(t *testing.T) {
	h := newBackupHarness(t)
	h.extendTimeout(time.Hour)
	h.own("postgresclusters/wal", "pod/s3faults", "svc/s3faults")
	defer h.dumpDatabases()
	h.run(0, "service create postgres/wal --yes --wait --timeout 10m"+backupFlags+"s3")
	h.queryService("wal", "wal", "CREATE TABLE entries (n int PRIMARY KEY, payload text)")
	h.waitBackedUp("wal", "BackupSucceeded")
	h.run(0, "service backup postgres/wal --wait --timeout 4m")
	files := []string{h.psql("wal", "SELECT pg_walfile_name(redo_lsn) FROM pg_control_checkpoint()")} // the backup needs it to become consistent
	for i := range 3 {
		h.queryService("wal", "wal", fmt.Sprintf("INSERT INTO entries SELECT n, md5(random()::text) FROM generate_series(%d1000, %[1]d1999) n", i))
		files = append(files, h.psql("wal", "SELECT pg_walfile_name(pg_switch_wal())"))
	}
	want, archive := h.queryService("wal", "wal", summarizeRows), h.get("postgresclusters/wal", ".status.backup.archive")
	h.run(0, "service delete postgres/wal --yes --wait --timeout 6m")
	last := h.get("postgresarchives/"+archive, ".status.lastWAL")
	if files = slices.Compact(append(files, last)); !slices.IsSorted(files) {
		t.Fatalf("the archive's recorded end is before a file with rows: %s", files)
	}

	var restores []faultyRestore
	for _, fault := range []string{"fail", "stall", "truncate"} {
		for _, file := range files {
			restores = append(restores, faultyRestore{8000 + len(restores), fault, file, true})
		}
		restores = append(restores, faultyRestore{8000 + len(restores), fault, last, false})
	}
	h.startS3Faults(restores)
	// The last restore that Barman fails, and the one that zae holds, remain for the second part.
	var remaining []faultyRestore
	for group := range slices.Chunk(restores, len(files)+1) {
		for _, r := range group {
			h.own("postgresclusters/" + r.name())
			h.run(0, fmt.Sprintf("service create postgres/%s --yes --restore %s --restore-destination s3://backups/zae --restore-secret s3 --restore-endpoint http://s3faults:%d", r.name(), archive, r.port))
		}
		for _, r := range group {
			h.checkRestoreHeld(r)
			if (r.file == files[len(files)-2] && r.fault == "fail") || (!r.controllerOK && r.fault == "truncate") {
				remaining = append(remaining, r)
			} else {
				h.kubectl("delete", "--wait=false", "postgresclusters/"+r.name())
			}
		}
	}

	for i := range restores {
		restores[i].fault = "none"
	}
	h.kubectl("delete", "pod/s3faults")
	h.startS3Faults(restores)
	for _, r := range remaining {
		service := "postgresclusters/" + r.name()
		h.kubectl("wait", service, "--for=jsonpath={.status.phase}=Ready", "--timeout=10m")
		if got := h.queryService(r.name(), r.name(), summarizeRows); got != want {
			t.Errorf("once S3 worked again, %s had %s, want %s", r.name(), got, want)
		}
		t.Logf("once S3 worked again, %s reached %s with %s", r.name(), h.get(service, ".status.restore.reached"), want)
	}
}

// checkRestoreHeld waits until a restore reports a failure, and checks that it has published nothing.
func (h *harness) checkRestoreHeld(r faultyRestore) {
	h.Helper()
	var status string
	wait.Within(h, 12*time.Minute, r.name()+" fails", func() error {
		status = h.get("postgresclusters/"+r.name(), ".status.phase} {.status.message")
		finished := strings.HasPrefix(status, "Ready") || strings.HasPrefix(status, "Blocked") || strings.Contains(status, "after a failure")
		return wait.That(finished, "status: %s", status)
	})
	h.Logf("%+v: %s", r, status)
	if !strings.Contains(h.kubectl("logs", "s3faults"), fmt.Sprint("injected on port ", r.port)) {
		h.Errorf("%s did not meet its fault", r.name())
	}
	if h.get("secret/"+r.name()+"-postgres-connection", ".metadata.uid") != "" {
		h.Errorf("%s was published without %s; it has %s", r.name(), r.file, h.queryService(r.name(), r.name(), summarizeRows))
	}
}

func (h *harness) startS3Faults(restores []faultyRestore) {
	binary, err := stack.BuildTestbedCommand(h.ctx, "s3faults", h.TempDir())
	h.must(err)
	image, err := images.Program(binary)
	h.must(err)
	_, err = h.PushImage(h.ctx, "s3faults:1", image)
	h.must(err)
	var rules, ports string
	for _, r := range restores {
		rules += fmt.Sprintf(`, "%d,%s,%s.gz,%s"`, r.port, r.fault, r.file, map[bool]string{true: "Boto3"}[r.controllerOK])
		ports += fmt.Sprintf("{name: p%d, port: %[1]d}, ", r.port)
	}
	h.apply(fmt.Sprintf(`
{apiVersion: v1, kind: Service, metadata: {name: s3faults}, spec: {selector: {app: s3faults}, ports: [%s]}}
---
apiVersion: v1
kind: Pod
metadata: {name: s3faults, labels: {app: s3faults}}
spec:
  containers:
    - name: proxy
      image: REGISTRY/s3faults:1
      args: ["https://s3:8333"%s]
      env: [{name: SSL_CERT_FILE, value: /s3/ca.crt}]
      readinessProbe: {tcpSocket: {port: 8000}, periodSeconds: 2}
      volumeMounts: [{name: s3, mountPath: /s3}]
  volumes: [{name: s3, secret: {secretName: s3}}]
`, ports, rules))
	h.kubectl("wait", "pod/s3faults", "--for=condition=Ready", "--timeout=4m")
}
