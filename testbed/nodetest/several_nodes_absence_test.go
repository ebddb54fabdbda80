package nodetest

import (
	"encoding/json"
	"fmt"
	"strings"
	"sync"
	"time"

	"zaentrum.io/zae/testbed/internal/wait"
)

// instances returns the pods of zae's database.
func (w *workersHarness) instances() (primary, replica string) {
	if w.get(ownCluster, ".status.currentPrimary") == "zae-1" {
		return "zae-1", "zae-2"
	}
	return "zae-2", "zae-1"
}

// startDrill empties the table that the drill writes to.
func (w *workersHarness) startDrill() (primary, replica string) {
	primary, replica = w.instances()
	w.sql(primary, createDrill)
	w.awaitReplicated(0)
	return primary, replica
}

// awaitReplicated waits until the replica streams, and both instances have all rows.
func (w *workersHarness) awaitReplicated(rows int) {
	w.awaitSettled()
	primary, replica := w.instances()
	w.awaitStreaming(primary, replica, rows)
}

// passWeekend simulates 72 hours, and returns the number of rows that it wrote.
func (w *workersHarness) passWeekend(primary string) int {
	const days, intervalsPerDay = 3, 24 * 12
	w.write(primary, strings.Repeat(fiveIdleMinutes, intervalsPerDay), days)
	return days * intervalsPerDay
}

// evictInstance leaves the instance's node cordoned, and returns it.
func (w *workersHarness) evictInstance(instance string) string {
	name := w.nodeOf(instance)
	w.kubectl("drain", name, "--delete-emptydir-data", "--timeout=5m", "--pod-selector=cnpg.io/instanceName="+instance)
	return name
}

func (w *workersHarness) awaitServiceMessage(parts ...string) {
	w.Helper()
	wait.For(w, "the status of postgres/zae", func() error { return wait.Contains(w.get("postgrescluster/zae", ".status.message"), parts...) })
	w.Log(w.get("postgrescluster/zae", ".status.message"))
}

func (w *workersHarness) testAbsentReplica() {
	primary, replica := w.startDrill()
	drained := w.evictInstance(replica)
	w.awaitServiceMessage("kubectl uncordon " + drained)
	rows := w.passWeekend(primary)
	w.kubectl("uncordon", drained)
	w.awaitReplicated(rows)
}

func (w *workersHarness) testAbsentPrimary() {
	// This cordons the other nodes, which can switch the primary.
	w.movePods("cnpg-system", "app.kubernetes.io/name=cloudnative-pg", w.spareWorker())
	former, replica := w.startDrill()
	lost := w.nodeOf(former)
	w.must(w.Node.KillWorker(lost))
	boot := sync.OnceValue(func() error { return w.Node.BootWorker(w.ctx, lost) })
	defer boot() //nolint:errcheck // for the next steps, after a failure
	wait.For(w, "the failover", func() error { return wait.Equal(w.get(ownCluster, ".status.currentPrimary"), replica) })
	// A reconcile that spans the promotion names the new primary while it still reports the failover.
	w.awaitServiceMessage("the primary is ready, but a replica is not", "node "+lost+" is not responding", "ready: "+replica+" (primary)")
	w.must(wait.NotContains(w.get("postgrescluster/zae", ".status.message"), "Failing over"))
	rows := w.passWeekend(replica)
	w.must(boot())
	w.awaitReplicated(rows)
}

// testHeavyWrites writes more WAL than the volume could hold while the replica is unavailable.
func (w *workersHarness) testHeavyWrites() {
	const batches = 12
	w.awaitDex()
	w.Token = w.tokenOf(dexAdmin, w.password)
	primary, replica := w.startDrill()
	drained := w.evictInstance(replica)
	w.write(primary, heavyWrites, batches)
	w.must(w.tryWrite(w.ctx))
	w.kubectl("uncordon", drained)

	returned := time.Now()
	wait.For(w, "the replica is reported", func() error {
		status := w.get("postgrescluster/zae", ".status.phase} {.status.message")
		if strings.HasPrefix(status, "Ready") {
			w.Fatal("the service is ready, although its replica lacks rows")
		}
		return wait.Contains(status, "replica "+replica+" does not stream from")
	})
	w.Logf("reported after %.0f s; CloudNativePG says %q", time.Since(returned).Seconds(), w.get(ownCluster, ".status.phase"))
	w.Log(w.cli(0, "service status postgres/zae"))
	var command string
	wait.For(w, "the problem names a command", func() error {
		command = w.nextCommand("service-not-ready/postgres/zae")
		return wait.Contains(command, "kubectl delete ")
	})
	w.sql(primary, "CHECKPOINT") // a new replica waits for the running one, which is spread over up to five minutes
	w.Log(w.kubectl(strings.Fields(command)[1:]...))
	w.awaitReplicated(batches)
}

// testHeavyWritesWithSlots uses replication slots, as a large volume does.
func (w *workersHarness) testHeavyWritesWithSlots() {
	const patch = `{"spec": {"managed": {"overrides": %s}}}`
	w.kubectl("patch", "postgrescluster/zae", "--type=merge", "-p", fmt.Sprintf(patch, `{"replicationSlots": {"highAvailability": {"enabled": true}}}`))
	defer w.kubectl("patch", "postgrescluster/zae", "--type=merge", "-p", fmt.Sprintf(patch, "null"))
	primary, _ := w.instances()
	wait.For(w, "the replica uses a slot", func() error {
		return wait.Equal(w.sql(primary, "SELECT active, current_setting('max_slot_wal_keep_size') FROM pg_replication_slots"), "t|256MB")
	})
	w.testHeavyWrites()
}

// nextCommand returns the command of a problem's next step, or "" if there is no such problem.
func (w *workersHarness) nextCommand(id string) string {
	var list struct {
		Problems []struct {
			ID   string
			Next struct{ Command string }
		}
	}
	w.must(json.Unmarshal([]byte(w.cli(0, "problem list -o json").Stdout), &list))
	for _, problem := range list.Problems {
		if problem.ID == id {
			return problem.Next.Command
		}
	}
	return ""
}
