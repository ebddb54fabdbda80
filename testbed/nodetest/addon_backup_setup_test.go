package nodetest

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"zaentrum.io/zae/testbed/images"
	"zaentrum.io/zae/testbed/internal/wait"
)

const (
	resticPassword = "c4n4ry-restic-password"
	ledgerToken    = "c4n4ry-ledger-token"
	// s3Address is in the node's network, where the server runs outside the cluster.
	s3Address  = "10.200.0.2:9000"
	repository = "s3:http://" + s3Address + "/backups"
	// s3ReadOnlyKey is a second key of that server, which can write too unless a test calls enforceReadOnlyKey.
	s3ReadOnlyKey = "c4n4ry-read-only-key"

	backUpLedger = "action: Backup, addon: ledger"
	// noSchedule keeps the backup that follows the restore of an older one from stopping the addon during a test.
	noSchedule = "addonBackups.schedule="
)

// backupHarness is a node of its own, with a restic repository in a directory that can outlive it.
type backupHarness struct {
	*harness
	storage, restic string
	stopS3          func()
	ledgerCopy      string // replaces the ledger's name
}

// seededStorage returns a directory with an empty repository for resticPassword. Its key is cheap to derive (scrypt with
// N=16), which saves half a second in each call of restic. Tests of initialization use an empty directory instead.
func seededStorage(t *testing.T) string {
	t.Helper()
	storage := t.TempDir()
	if err := os.CopyFS(filepath.Join(storage, "backups"), os.DirFS("testdata/empty-repository")); err != nil {
		t.Fatal(err)
	}
	return storage
}

// withBackups installs zae with services, the applications and a repository, as a new cluster's admin would.
func withBackups(h *harness, storage string, values ...string) *backupHarness {
	h.Helper()
	h.extendTimeout(2 * time.Hour)
	b := &backupHarness{harness: h, storage: storage, stopS3: func() {}}
	services, err := h.PushCloudNativePG(h.ctx)
	h.must(err)
	apps, err := h.PushApplications(h.ctx)
	h.must(err)
	b.restic, err = h.PushRestic(h.ctx)
	h.must(err)
	b.startS3Server()
	h.Cleanup(func() { b.dumpTasks(); b.stopS3() })
	values = append(values, "addonBackups.postgresImage="+h.Image("cloudnative-pg/postgresql:"+images.PostgresVersion))
	h.install(slices.Concat(services, apps, []string{"--set", strings.Join(append(values, "addonBackups.repository="+repository), ",")})...)
	h.kubectl("create", "secret", "generic", "zae-backups", "--from-literal=RESTIC_PASSWORD="+resticPassword,
		"--from-literal=AWS_ACCESS_KEY_ID="+s3AccessKey, "--from-literal=AWS_SECRET_ACCESS_KEY="+s3SecretKey)
	h.kubectl("label", "namespace", h.Namespace, "pod-security.kubernetes.io/enforce=restricted")
	return b
}

type backupCase struct {
	name string
	run  func(*backupHarness)
}

// runCases runs subtests in order on the same addon and repository.
func (b *backupHarness) runCases(cases []backupCase) {
	for _, c := range cases {
		b.Run(c.name, func(t *testing.T) {
			sub, h := *b, *b.harness
			h.T, sub.harness = t, &h
			defer func() { b.stopS3 = sub.stopS3 }()
			c.run(&sub)
		})
	}
	b.checkNoSecrets()
}

func (b *backupHarness) startS3Server() { b.startS3ServerAt(s3Address) }

// startS3ServerAt runs rclone's S3 server on the storage directory.
func (b *backupHarness) startS3ServerAt(address string) {
	b.Helper()
	b.stopS3()
	stop, err := b.ServeS3(b.ctx, b.storage, address, s3AccessKey+","+s3SecretKey, s3ReadOnlyKey+","+s3SecretKey)
	b.must(err)
	b.stopS3 = stop
}

func (b *backupHarness) resticCommand(args ...string) *exec.Cmd {
	cmd := exec.CommandContext(b.ctx, b.Node.Enter, append([]string{b.restic, "--no-cache"}, args...)...)
	cmd.Env = append(os.Environ(), "RESTIC_REPOSITORY="+repository, "RESTIC_PASSWORD="+resticPassword,
		"AWS_ACCESS_KEY_ID="+s3AccessKey, "AWS_SECRET_ACCESS_KEY="+s3SecretKey)
	cmd.Stderr = b.Output()
	return cmd
}

// runRestic runs restic as an admin would, without zae. It waits for the lock, which zae may hold after a backup.
func (b *backupHarness) runRestic(args ...string) string {
	b.Helper()
	out, err := b.resticCommand(append(args, "--retry-lock", "10m")...).Output()
	b.must(err)
	return string(out)
}

// ledger returns the name of the addon on which the following helpers work.
func (b *backupHarness) ledger() string { return cmp.Or(b.ledgerCopy, "ledger") }

// pushLedger pushes the chart in testdata, with edits as in PushFS.
func (b *backupHarness) pushLedger(edits ...string) string {
	b.Helper()
	edits = append(edits, "ledger", b.ledger(), "POSTGRES", b.Image("cloudnative-pg/postgresql:"+images.PostgresVersion))
	ref, err := b.PushFS(b.ctx, b.ledger(), os.DirFS("testdata/ledger"), edits...)
	b.must(err)
	return ref
}

func (b *backupHarness) addLedger(flags ...string) {
	b.Helper()
	token := filepath.Join(b.TempDir(), "token")
	b.must(os.WriteFile(token, []byte(ledgerToken), 0o600))
	b.run(0, "addon add "+b.pushLedger()+" --version 1.0.0 --set-secret-file token="+token+" --create-services --yes --wait --timeout 15m "+strings.Join(flags, " "))
}

// ledgerPod waits until the ledger runs, and returns its pod.
func (b *backupHarness) ledgerPod() (pod string) {
	b.Helper()
	wait.For(b, "the ledger runs", func() error {
		out, _ := b.Kubectl(b.ctx, "", "get", "pod", "-l", "app="+b.ledger(), "--no-headers")
		f := strings.Fields(out)
		if strings.Count(strings.TrimSpace(out), "\n") > 0 || len(f) < 3 || f[1] != "1/1" || f[2] != "Running" {
			return fmt.Errorf("pods: %s", out)
		}
		pod = f[0]
		return wait.Equal(b.get("zaddon/"+b.ledger(), ".status.phase"), "Ready")
	})
	return pod
}

// setEntries makes the ledger hold n rows and n files.
func (b *backupHarness) setEntries(n int) {
	b.Helper()
	b.exec(b.ledgerPod(), fmt.Sprintf(`psql -qc 'TRUNCATE entries; INSERT INTO entries (n) SELECT generate_series(1, %d)' "$DATABASE" &&
		rm -f /data/entries/* && for n in $(seq %[1]d); do echo $n >/data/entries/$n; done && sync`, n))
}

// entriesAtStart returns the number of rows that a pod found, and fails unless the files agreed. The log begins with
// errors if the database's NetworkPolicy did not admit the new pod yet.
func (b *backupHarness) entriesAtStart(pod string) (rows int) {
	b.Helper()
	var files int
	log := b.kubectl("logs", pod)
	if _, err := fmt.Sscanf(log[max(strings.Index(log, "rows="), 0):], "rows=%d files=%d", &rows, &files); err != nil || rows != files {
		b.Fatalf("the ledger started on a mixture: %s", log)
	}
	return rows
}

// entries returns the number of rows, and fails unless the files agree with them, both now and when the pod started.
func (b *backupHarness) entries() int {
	b.Helper()
	pod := b.ledgerPod()
	b.entriesAtStart(pod)
	inRows := strings.Fields(b.exec(pod, `psql -Atc 'SELECT n FROM entries ORDER BY n' "$DATABASE"`))
	if inFiles := strings.Fields(b.exec(pod, "find /data/entries -type f -exec cat {} + | sort -n")); !slices.Equal(inRows, inFiles) {
		b.Fatalf("the rows are %v, and the files %v", inRows, inFiles)
	}
	return len(inRows)
}

type taskStatus struct {
	Phase, Message, Reason string
	DowntimeSeconds        int
	Backup                 struct {
		ID   string
		Data []string
	}
}

// startTask creates a ZaentrumBackupTask as a user of kubectl would.
func (b *backupHarness) startTask(spec string, labels ...string) string {
	b.Helper()
	name, err := b.Kubectl(b.ctx, "{apiVersion: zaentrum.io/v1alpha1, kind: ZaentrumBackupTask, metadata: {generateName: test-, labels: {"+strings.Join(labels, ",")+"}}, spec: {"+spec+"}}",
		"create", "-o", "name", "-f", "-")
	b.must(err)
	_, name, _ = strings.Cut(strings.TrimSpace(name), "/")
	return "zaentrumbackuptasks/" + name
}

// awaitTask waits until a task is in a phase or has finished.
func (b *backupHarness) awaitTask(task, phase string) (status taskStatus) {
	b.Helper()
	for deadline := time.Now().Add(20 * time.Minute); time.Now().Before(deadline); time.Sleep(200 * time.Millisecond) {
		text, err := b.Reader.JSONPath(b.ctx, b.Namespace, task, ".status")
		if err == nil && json.Unmarshal([]byte(text), &status) == nil && slices.Contains([]string{phase, "Succeeded", "Failed"}, status.Phase) {
			return status
		}
	}
	b.Fatalf("%s did not reach the phase %s: %+v", task, phase, status)
	return status
}

// runTask runs a task, and checks its reason, which is empty on success.
func (b *backupHarness) runTask(spec, reason string) taskStatus {
	b.Helper()
	start := time.Now()
	status := b.awaitTask(b.startTask(spec), "Succeeded")
	if status.Reason != reason {
		b.Fatalf("task {%s}: got %+v, want the reason %q", spec, status, reason)
	}
	b.Logf("%.0f s: {%s}: %s", time.Since(start).Seconds(), spec, status.Message)
	return status
}

// checkNoSecrets searches what zae and its Jobs have written.
func (b *backupHarness) checkNoSecrets(secrets ...string) {
	b.Helper()
	output := b.kubectl("get", "zaentrumbackuptasks,zaddon,events,jobs,pods", "-o", "yaml") + b.kubectl("logs", "deploy/zae-operator") + b.kubectl("logs", "deploy/zae-api")
	for _, secret := range append(secrets, resticPassword, s3SecretKey, ledgerToken) {
		if strings.Contains(output, secret) {
			b.Errorf("the secret %s appears in a status, an event, a Job or a log", secret)
		}
	}
}

func (b *backupHarness) dumpTasks() {
	if !b.Failed() || b.dumped {
		return
	}
	for _, args := range []string{"get zaentrumbackuptasks,zaddon,postgresclusters -o wide", "logs -l zaentrum.io/backup-task --all-containers --prefix --ignore-errors --tail 10"} {
		out, err := b.Kubectl(context.Background(), "", strings.Fields(args)...)
		b.Logf("kubectl %s: %v\n%s", args, err, out[max(0, len(out)-8000):])
	}
}
