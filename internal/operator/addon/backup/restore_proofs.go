package backup

import (
	"context"
	"errors"
	"slices"

	"zaentrum.io/zae/api/v1alpha1"
)

// A proof is the recorded result of a check that must pass before a task deletes or overwrites data. The transition function
// next does not enter a phase while unproved reports a missing proof. The phases that destroy data have these conditions:
//
//   - Pruning deletes expired snapshots only if the new backup's objects exist and the repository has no known damage.
//   - Replacing and Applying overwrite the values and the spec only if the safety backup has been read back.
//     --allow-unsaved waives that. Staged data replaces the current data by a rename, which deletes nothing.
//   - Replacing in place overwrites files and rows only if the backup has been read and fits on its volumes. The safety
//     backup must also fit, and its dump must have loaded in a trial. --allow-unsaved waives only these last two conditions.
//   - Reverting in place overwrites the restored data. If the addon has already run, the safety backup is read again first.
//   - Cleaning deletes the previous files only if the addon has been Ready for ten seconds after its Jobs, or an admin has
//     accepted the restore. It drops the previous database only if that database's safety dump has also loaded in a trial
//     (see mayDrop), or if the addon is temporary.
//   - Cleaning after a failure deletes staged data and new PVCs only if the switch to them never began, or was reverted.
//   - Syncing deletes older snapshots of the user accounts only after it has saved a new one, and keeps ten.
//   - Deleting removes a backup or a retained database only if an admin has named it and no task needs it.
//
// Copies, restores and trials all load dumps with package operator/pgload.

// prove runs the checks of the phase Proving, and records their results. A restore can enter that phase twice: before it
// overwrites data in place, and before it drops the replaced databases. unproved and mayDrop decide whether the results suffice.
func (r restoreSteps) prove(ctx context.Context) error {
	target, err := r.target(ctx)
	if err != nil {
		return err
	}
	safety, err := r.safetyBackup(ctx, target)
	if err != nil {
		return err
	}
	if r.task.Status.Restore.Accepted {
		return r.proveBeforeDrop(ctx, safety)
	}
	return r.proveBeforeOverwrite(ctx, target, safety)
}

// proveBeforeOverwrite checks that the backup fits on each volume that it will overwrite, now that the stopped addon no longer
// writes to it. It also checks that the safety backup could restore everything that will be overwritten.
func (r restoreSteps) proveBeforeOverwrite(ctx context.Context, target, safety *record) error {
	progress := r.task.Status.Restore
	for _, v := range safety.Volumes {
		if v.Skipped { // the safety backup has no files to recover from this volume
			r.markRecoverable(v.part())
		}
	}
	measurements, err := r.room.check(ctx, stepMeasure+"-stopped", target.only(r.overwrites))
	if err != nil {
		return err
	}
	for _, outcome := range measurements {
		if outcome.succeeded() {
			progress.Fits = distinct(append(progress.Fits, outcome.part))
		}
	}
	recoveries, err := r.proveRecoverable(ctx, stepTryDump, safety.only(r.overwrites))
	if err != nil {
		return err
	}
	return awaitAll(append(measurements, recoveries...))
}

// proveBeforeDrop loads the safety dump of each replaced database in a trial. The restore has only renamed those databases,
// and may drop one only if its dump loads.
func (r restoreSteps) proveBeforeDrop(ctx context.Context, safety *record) error {
	if err := r.awaitPruning(ctx); err != nil {
		return err
	}
	recoveries, err := r.proveRecoverable(ctx, stepTryDump+"-replaced", safety.only(r.setsAside))
	if err != nil {
		return err
	}
	return awaitAll(recoveries)
}

// proveRecoverable marks a volume as recoverable if its safety backup fits on it, and a database if its safety dump loads.
// trialStep is the step name of the Jobs that load the dumps.
func (r restoreSteps) proveRecoverable(ctx context.Context, trialStep string, safety *record) (outcomes []jobOutcome, _ error) {
	saved := safety.only(r.savedWhole)
	measurements, err := r.room.check(ctx, stepMeasure+"-safety", saved)
	if err != nil {
		return nil, err
	}
	var trials []job
	for i := range saved.Services {
		trials = append(trials, r.databases.trialJob(saved, &saved.Services[i]).as(trialStep))
	}
	loads, err := r.jobs.observe(ctx, trials...)
	if err != nil {
		return nil, err
	}
	for _, outcome := range append(measurements, loads...) {
		if outcome.succeeded() {
			r.markRecoverable(outcome.part)
		}
		if failed, ok := errors.AsType[*failure](outcome.err); ok {
			outcome.err = r.explainUnrecoverable(failed)
		}
		outcomes = append(outcomes, outcome)
	}
	return outcomes, nil
}

func (r restoreSteps) markRecoverable(part string) {
	progress := r.task.Status.Restore
	progress.Recoverable = distinct(append(progress.Recoverable, part))
}

// awaitAll is like combine, but reports a failure only once every Job has finished, because the task may continue after it.
func awaitAll(outcomes []jobOutcome) error {
	for _, outcome := range outcomes {
		if unfinished(outcome.err) {
			return outcome.err
		}
	}
	return combine(outcomes)
}

func (r restoreSteps) explainUnrecoverable(f *failure) *failure {
	f = failf(f.reason, "the safety backup could not be restored: %s", f.message)
	if !r.task.Status.Restore.Accepted && !r.task.Spec.AllowUnsaved {
		f.message += "; " + r.allowUnsavedHint("to overwrite the current data anyway")
	}
	return f
}

func (r restoreSteps) savedWhole(part string) bool {
	status := &r.task.Status
	return status.Backup != nil && slices.Contains(status.Backup.Data, part) && !slices.Contains(status.Restore.PartlySaved, part)
}

// safetyBackup returns the record of the state that the restore replaces. A task that version 0.5.0 started has no record of
// what its safety backup contains, so the contents are then derived from the backup that is being restored.
func (r restoreSteps) safetyBackup(ctx context.Context, target *record) (*record, error) {
	rec, err := r.blobs.loadRecord(ctx, blobSafety)
	if err != nil {
		return nil, err
	}
	if rec != nil {
		return rec, nil
	}
	rec, err = r.blobs.requireRecord(ctx, blobCurrent)
	if err != nil {
		return nil, err
	}
	rec.Contents = map[string]content{}
	for part, held := range target.Contents {
		rec.Contents[part] = content{Extensions: held.Extensions, OtherOwners: true}
	}
	return rec, nil
}

// awaitPruning waits for active backups and deletions. They can start while the restored addon is starting, and their prune
// can move data in the repository that a trial needs to read.
func (r restoreSteps) awaitPruning(ctx context.Context) error {
	others, err := r.objects.otherTasks(ctx)
	if err != nil {
		return err
	}
	for _, t := range others {
		if active(&t) && (t.Spec.Action == v1alpha1.ActionBackup || t.Spec.Action == v1alpha1.ActionDelete) {
			return waitFor(&t)
		}
	}
	return nil
}

// retainReplaced records the replaced databases as retained, so that an admin can find and delete them. It is for a task that
// ends without having dropped them.
func (r restoreSteps) retainReplaced(ctx context.Context) error {
	return r.ledger.note(ctx, func(l *ledger) {
		for _, part := range r.task.Status.Plan.Replaces {
			if r.setsAside(part) {
				l.retain(r.task.Spec.Addon, part, []string{replacedPrefix + r.id()}, r.now())
			}
		}
	})
}
