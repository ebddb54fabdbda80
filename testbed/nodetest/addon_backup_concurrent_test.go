package nodetest

import (
	"fmt"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/images"
	"zaentrum.io/zae/testbed/internal/wait"
)

// slowWorker ignores SIGTERM, so it exits only at the end of its grace period.
const slowWorker = `kind: Deployment
metadata: {name: second-worker}
spec:
  selector: {matchLabels: {app: worker}}
  template:
    metadata: {labels: {app: worker}}
    spec:
      terminationGracePeriodSeconds: 15
      containers: [{name: worker, image: %s, command: [sleep, "86400"]}]
---
apiVersion: apps/v1
kind: Deployment`

// TestAddonBackup_Concurrent backs up two addons at once.
func TestAddonBackup_Concurrent(t *testing.T) {
	b := newFaultHarness(t)
	b.second().addLedger()
	b.runTask(backUpLedger, "")
	b.runCases([]backupCase{
		{"killed controller", (*backupHarness).testConcurrentKilledController},
		{"workers stop first", (*backupHarness).testWorkersStopFirst},
	})
	b.runRestic("check", "--no-lock", "--read-data")
}

// second returns the harness of another addon like the ledger, with its own PVC and database.
func (b *backupHarness) second() *backupHarness {
	other := *b
	other.ledgerCopy = "second"
	return &other
}

// testConcurrentKilledController holds both tasks in each phase, which they could not reach if they took turns.
func (b *backupHarness) testConcurrentKilledController() {
	ledgers := []*backupHarness{b, b.second()}
	phases := backupPhases[1:]
	var tasks []string
	for i, l := range ledgers {
		l.setEntries(3 + i)
		// This abandoned snapshot gives the phase Pruning a Job.
		b.runRestic("backup", b.Node.CAFile, "--host", b.Namespace, "--time", "2020-01-01 00:00:00", "--tag", "zae,backup=0,addon="+l.ledger())
	}
	for _, l := range ledgers {
		tasks = append(tasks, b.startTask("action: Backup, addon: "+l.ledger(), "hold: "+phases[0]))
	}

	for i, phase := range phases {
		for _, task := range tasks {
			b.must(wait.Equal(b.awaitTask(task, phase).Phase, phase))
		}
		if phase == "Pruning" {
			b.awaitOnePrune(tasks)
		}
		b.killOperator("")
		for _, task := range tasks {
			b.hold(task, phases[i+1:])
		}
	}

	for _, task := range tasks {
		b.must(wait.Equal(b.awaitTask(task, "Succeeded").Phase, "Succeeded"))
	}
	b.must(wait.Equal(strings.TrimSpace(b.runRestic("snapshots", "--json", "--tag", "backup=0")), "[]"))
	for i, l := range ledgers {
		l.checkEntries(3 + i)
		l.setEntries(1)
		b.runTask("action: Restore, confirmed: true, addon: "+l.ledger(), "")
		l.checkEntries(3 + i)
	}
}

// awaitOnePrune waits until one of two tasks has the repository to itself, and the other waits for it.
func (b *backupHarness) awaitOnePrune(tasks []string) {
	b.Helper()
	wait.For(b, "one task prunes", func() error {
		concurrent := b.get(tasks[0], ".status.concurrent") + b.get(tasks[1], ".status.concurrent")
		return wait.Equal(concurrent, "true")
	})
	wait.For(b, "the other waits", func() error {
		return wait.Contains(b.get(tasks[0], ".status.message")+b.get(tasks[1], ".status.message"), "waiting to delete expired data")
	})
}

func (b *backupHarness) testWorkersStopFirst() {
	l := b.second()
	worker := fmt.Sprintf(slowWorker, b.Image("cloudnative-pg/postgresql:"+images.PostgresVersion))
	l.pushLedger("version: 1.0.0", "version: 1.1.0", "kind: Deployment", worker)
	b.run(0, "addon upgrade second --version 1.1.0 --skip-backup --yes --wait")
	primary := l.ledgerPod()

	task := b.startTask("action: Backup, addon: second")
	workers := func() string { return b.kubectl("get", "pods", "-l", "app=worker", "--no-headers") }
	wait.For(b, "the worker is terminating", func() error { return wait.Contains(workers(), "Terminating") })
	wait.For(b, "the worker has exited", func() error {
		replicas := b.get("deployments/second", ".spec.replicas")
		if strings.Contains(workers(), "Terminating") {
			b.must(wait.Equal(replicas, "1"))
			return fmt.Errorf("pod %s still serves", primary)
		}
		return nil
	})
	b.must(wait.Equal(b.awaitTask(task, "Succeeded").Phase, "Succeeded"))
	b.must(wait.NotEqual(l.ledgerPod(), primary))
}
