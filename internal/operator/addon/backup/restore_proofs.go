package backup

import (
	"context"
	"errors"
	"slices"

	"zaentrum.io/zae/api/v1alpha1"
)

// next enters no phase for which unproved finds a proof missing. --allow-unsaved waives only the proofs in brackets. Copies,
// restores and trials load dumps with operator/pgload.
//
//   - Pruning deletes expired snapshots if the new backup's objects exist, and no damage is known.
//   - Replacing and Applying overwrite the values and the spec [if the safety backup was read back]. Staged data is only
//     renamed.
//   - Replacing in place overwrites files and rows if the backup was read and fits [and the safety backup fits, and its dump
//     has loaded].
//   - Reverting in place overwrites the restored data. If the addon has run, the safety backup is read again first.
//   - Cleaning deletes the previous files if the addon has been Ready for ten seconds after its Jobs, or was accepted. It
//     drops the previous database if its safety dump has also loaded (mayDrop), or if the addon is temporary.
//   - Cleaning after a failure deletes staged data and new PVCs if the switch never began, or was reverted.
//   - Syncing deletes all but ten snapshots of the users once a new one is saved.
//   - Deleting removes a backup or a retained database that an admin has named and no task needs.

// prove collects the proofs that deleting data needs: before an overwrite, and again before the replaced databases are dropped.
// It only records them. The function unproved decides whether they suffice.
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

// proveBeforeOverwrite measures the volumes that are overwritten, now that the addon is stopped, and tries their safety backup.
func (r restoreSteps) proveBeforeOverwrite(ctx context.Context, target, safety *record) error {
	progress := r.task.Status.Restore
	for _, v := range safety.Volumes {
		if v.Empty { // it has no files to lose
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

// proveBeforeDrop tries the safety dumps of the databases that the switch has set aside.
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

// proveRecoverable marks each part of the safety backup that fits on its volume, or whose dump loads. trialStep names the Jobs
// that load.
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

// safetyBackup returns the record of the replaced state. Version 0.5.0 did not store its contents, so the target's stand in.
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

// awaitPruning waits for the tasks that got their turn while the addon was starting, and may move data in the repository.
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

// retainReplaced lists the replaced databases for the admin, when the task ends without having dropped them.
func (r restoreSteps) retainReplaced(ctx context.Context) error {
	return r.ledger.note(ctx, func(l *ledger) {
		for _, part := range r.task.Status.Plan.Replaces {
			if r.setsAside(part) {
				l.retain(r.task.Spec.Addon, part, []string{replacedPrefix + r.id()}, r.now())
			}
		}
	})
}
