package nodetest

import (
	"fmt"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/internal/wait"
)

// TestAddonBackup_SinglePod releases versions of a small addon, with faults while one pod takes the backup.
func TestAddonBackup_SinglePod(t *testing.T) {
	b := withBackups(newNode(t), seededStorage(t), noSchedule)
	b.addLedger()
	b.runTask(backUpLedger, "") // it shows that the addon is small
	b.runCases([]backupCase{
		{"rows and files agree", (*backupHarness).testSinglePodConsistency},
		{"killed controller", (*backupHarness).testSinglePodKilledController},
		{"killed pod", (*backupHarness).testSinglePodKilled},
		{"storage down", (*backupHarness).testSinglePodWithoutStorage},
	})
	b.runRestic("check", "--no-lock", "--read-data")
}

// startRelease changes the chart's version, and returns its backup's task once that has reached a single pod.
func (b *backupHarness) startRelease(version string) (task string) {
	b.Helper()
	b.ledgerPod()
	b.allowSinglePod()
	b.pushLedger("version: 1.0.0", "version: "+version)
	b.kubectl("patch", "zaddon/ledger", "--type=merge", "-p", fmt.Sprintf(`{"spec": {"chart": {"version": %q}}}`, version))
	path := fmt.Sprintf("jsonpath={.items[?(@.status.generation==%s)].metadata.name}", b.get("zaddon/ledger", ".metadata.generation"))
	wait.For(b, "the change has a backup", func() error {
		task = "zaentrumbackuptasks/" + strings.TrimSpace(b.kubectl("get", "zaentrumbackuptasks", "-o", path))
		return wait.NotEqual(task, "zaentrumbackuptasks/")
	})
	b.awaitTask(task, "Saving")
	b.must(wait.Equal(b.get(task, ".status.singlePod"), "true"))
	return task
}

// allowSinglePod ends the pause that follows an earlier case's failure.
func (b *backupHarness) allowSinglePod() {
	b.Helper()
	const name = "configmaps/zaentrum-addon-backups"
	wait.For(b, "the failure is forgotten", func() error {
		state := strings.Replace(b.get(name, `.data.state\.json`), `"singlePodFailures"`, `"ignored"`, 1)
		_, err := b.Kubectl(b.ctx, "", "patch", name, "--type=merge", "-p", fmt.Sprintf(`{"data": {"state.json": %q}}`, state))
		return err
	})
}

// awaitRelease waits until a backup has succeeded and its change is deployed, and returns the backup's ID.
func (b *backupHarness) awaitRelease(task, version string) string {
	b.Helper()
	status := b.awaitTask(task, "Succeeded")
	if status.Phase != "Succeeded" {
		b.Fatalf("the backup before %s: %+v", version, status)
	}
	b.Logf("%s: stopped for %d s; warnings: %s", version, status.DowntimeSeconds, b.get(task, ".status.warnings"))
	wait.For(b, version+" is deployed", func() error {
		return wait.Equal(b.get("zaddon/ledger", ".status.lastAppliedChart.version"), version)
	})
	return status.Backup.ID
}

func (b *backupHarness) testSinglePodConsistency() {
	b.exec(b.ledgerPod(), "touch /data/write")
	wait.For(b, "the ledger has written", func() error { return wait.NotEqual(b.exec(b.ledgerPod(), "ls /data/entries"), "") })
	task := b.startRelease("1.1.0")
	id := b.awaitRelease(task, "1.1.0")
	b.must(wait.Equal(b.get(task, ".status.singlePod"), "true"))
	atBackup := b.entriesAtStart(b.ledgerPod())

	b.run(0, "addon restore ledger --yes --backup "+id)
	pod := b.ledgerPod()
	if got := b.entriesAtStart(pod); got != atBackup {
		b.Errorf("the restored ledger started with %d entries, want %d", got, atBackup)
	}
	b.exec(pod, "rm /data/write; sleep 2")
}

func (b *backupHarness) testSinglePodKilledController() {
	b.setEntries(3)
	task := b.startRelease("1.2.0")
	b.killOperator(task)
	b.awaitRelease(task, "1.2.0")
	b.checkEntries(3)
}

func (b *backupHarness) testSinglePodKilled() {
	b.setEntries(4)
	b.stopS3() // so that the pod cannot finish first
	task := b.startRelease("1.3.0")
	selector := fmt.Sprintf("zaentrum.io/backup-task=%.8s", b.get(task, ".metadata.uid"))
	wait.For(b, "the pod has a process to kill", func() error {
		return wait.That(b.killContainers(selector), "no container of %s is running", selector)
	})
	b.startS3Server()
	b.awaitRelease(task, "1.3.0")
	b.must(wait.Contains(b.get(task, ".status.warnings"), "repeated in separate steps"))
	b.checkEntries(4)
}

func (b *backupHarness) testSinglePodWithoutStorage() {
	b.setEntries(5)
	deployed := b.get("zaddon/ledger", ".status.lastAppliedChart.version")
	b.stopS3()
	task := b.startRelease("1.4.0")
	wait.For(b, "the old version runs again", func() error { return wait.Equal(b.get("deployments/ledger", ".status.readyReplicas"), "1") })
	b.must(wait.Equal(b.get("zaddon/ledger", ".status.lastAppliedChart.version"), deployed))

	b.startS3Server()
	id := b.awaitRelease(task, "1.4.0")
	b.setEntries(1)
	b.run(0, "addon restore ledger --yes --backup "+id)
	b.checkEntries(5)
}
