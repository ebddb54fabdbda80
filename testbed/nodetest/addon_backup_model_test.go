package nodetest

import (
	"cmp"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"slices"
	"strconv"
	"time"

	"zaentrum.io/zae/testbed/internal/wait"
)

// testDataModel extends TestDataModel to backups and restores, which need real files and rows. The model is the
// number of entries in the ledger and in each backup. A restore may lose none of them: it backs up what it replaces.
func (b *backupHarness) testDataModel() {
	seed, err := strconv.ParseUint(cmp.Or(os.Getenv("SEED"), "1"), 10, 64)
	b.must(err)
	b.Logf("SEED=%d", seed)
	random := rand.New(rand.NewPCG(seed, 0))
	backups := map[string]int{}

	// disturb runs a task, and at a random time kills the operator, cancels the task or lets it be.
	disturb := func(spec string) taskStatus {
		task := b.startTask(spec + ", addon: ledger")
		wait.For(b, "the task has its finalizer", func() error { return wait.NotEqual(b.get(task, ".status.phase"), "") })
		b.kubectl("patch", task, "--type=json", "-p", `[{"op": "add", "path": "/metadata/finalizers/-", "value": "example.org/test"}]`)
		time.Sleep(time.Duration(random.IntN(30000)) * time.Millisecond)
		fault := []string{"none", "killed", "canceled"}[random.IntN(3)]
		switch fault {
		case "killed":
			b.killOperator(task)
		case "canceled":
			b.kubectl("delete", task, "--wait=false", "--cascade="+[]string{"background", "foreground"}[random.IntN(2)])
		}
		status := b.awaitTask(task, "Succeeded")
		if status.Phase != "Succeeded" && fault != "canceled" {
			b.Fatalf("{%s}, fault %s: %+v", spec, fault, status)
		}
		wait.For(b, "the task has released the addon", func() error {
			return wait.Equal(b.get(task, ".metadata.finalizers"), `["example.org/test"]`)
		})
		b.kubectl("patch", task, "--type=json", "-p", `[{"op": "remove", "path": "/metadata/finalizers"}]`)
		b.Logf("{%s}, fault %s: %s", spec, fault, status.Message)
		return status
	}
	for round := range 12 {
		entries := round + 1
		b.setEntries(entries)
		ids := slices.SortedFunc(maps.Keys(backups), func(a, b string) int { return backups[a] - backups[b] })
		var status taskStatus
		switch operation := random.IntN(4); {
		case operation == 0 || len(ids) == 0:
			status = disturb("action: Backup")
		case operation == 1:
			id := ids[random.IntN(len(ids))]
			b.run(0, "addon remove ledger --keep-data --yes")
			status, entries = b.runTask(fmt.Sprintf("action: Restore, addon: ledger, confirmed: true, backup: '%s'", id), ""), backups[id]
		default:
			id := ids[random.IntN(len(ids))]
			if status = disturb(fmt.Sprintf("action: Restore, confirmed: true, backup: '%s'", id)); status.Phase == "Succeeded" {
				entries = backups[id]
			}
		}
		if status.Backup.ID != "" {
			backups[status.Backup.ID] = round + 1
		} else if status.Phase == "Succeeded" {
			b.Fatalf("round %d left no backup of the previous state: %+v", round, status)
		}
		if got := b.entries(); got != entries {
			b.Fatalf("round %d: the ledger has %d entries, want %d", round, got, entries)
		}
	}
}
