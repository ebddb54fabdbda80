package backup

import (
	"context"
	"slices"
	"strings"
	"time"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/base/display"
)

// maxPruneWait limits how long a complete backup waits to prune, since its addon counts as being backed up meanwhile.
const maxPruneWait = 2 * time.Minute

// pruneSteps deletes what selectExpired has chosen.
type pruneSteps struct {
	*taskState
	ledger  ledgerStore
	objects objectReader
	blobs   blobStore
	pods    podBuilder
	jobs    jobRunner
	stopper stopper
	queue   repositoryQueue
}

func (r pruneSteps) prune(ctx context.Context) error {
	if r.task.Status.SinglePod {
		if err := r.stopper.release(ctx); err != nil {
			return err
		}
	}

	ids, err := r.blobs.get(ctx, blobExpired)
	if err != nil {
		return err
	}
	if len(ids) == 0 {
		return nil
	}
	if r.task.Status.Concurrent {
		return r.claimRepository(ctx)
	}
	return r.jobs.run(ctx, r.pods.simpleJob(stepPrune, r.activity(), nil, strings.Fields(string(ids))...))
}

func (r pruneSteps) activity() string {
	if expired := r.task.Status.Expired; len(expired) > 0 {
		return "deleting the expired backups " + display.JoinFirst(expired, 10)
	}
	return "deleting snapshots that belong to no backup"
}

// claimRepository takes the repository once it is free. The Job starts only after the status has recorded that. It returns nil
// to leave the prune to the addon's next backup.
func (r pruneSteps) claimRepository(ctx context.Context) error {
	others, err := r.objects.otherTasks(ctx)
	if err != nil {
		return err
	}
	known, _, err := r.ledger.load(ctx)
	if err != nil {
		return err
	}

	status := &r.task.Status
	busy := r.queue.awaitSoleUse(others)
	waitsInVain := busy != nil && (r.elapsed() > maxPruneWait || slices.ContainsFunc(others, r.delays))
	needed := len(without(status.Expired, backupsInUse(others))) < len(status.Expired)
	switch {
	case waitsInVain, needed, known.Health.DamagedAt != nil:
		status.Expired = nil
		return nil
	case busy != nil:
		return busy
	}

	status.Concurrent = false
	return waiting(r.activity())
}

// delays reports whether another task of the addon is waiting for this one to end.
func (r pruneSteps) delays(t v1alpha1.ZaentrumBackupTask) bool {
	return t.Spec.Addon == r.task.Spec.Addon && t.Status.Phase == v1alpha1.BackupPending
}
