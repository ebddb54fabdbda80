package addonbackup

import (
	"context"
	"errors"
	"slices"

	"zaentrum.io/zae/api/v1alpha1"
)

// prove collects the proofs that deleting data needs: before an overwrite, and again before the replaced databases are dropped.
// It only records them. The function unproved decides whether they suffice.
func (r restoreSteps) prove(ctx context.Context) error {
	progress := r.task.Status.Restore
	target, err := r.target(ctx)
	if err != nil {
		return err
	}
	safety, err := r.safetyBackup(ctx, target)
	if err != nil {
		return err
	}
	var outcomes []jobOutcome
	step, affected := stepTryDump+"-replaced", r.setsAside
	if progress.Accepted {
		err = r.awaitPruning(ctx)
	} else {
		step, affected = stepTryDump, r.overwrites
		outcomes, err = r.proveRoom(ctx, target.only(affected), safety)
	}
	if err != nil {
		return err
	}
	saved := safety.only(func(part string) bool { return affected(part) && r.savedWhole(part) })
	recoveries, err := r.room.check(ctx, stepMeasure+"-safety", saved)
	if err != nil {
		return err
	}
	var trials []job
	for i := range saved.Services {
		trials = append(trials, r.databases.trialJob(saved, &saved.Services[i]).as(step))
	}
	loads, err := r.jobs.observe(ctx, trials...)
	if err != nil {
		return err
	}
	for i, o := range append(recoveries, loads...) {
		if failed, ok := errors.AsType[*failure](o.err); ok {
			o.err = r.explainUnrecoverable(failed)
		} else if o.err == nil {
			progress.Recoverable = distinct(append(progress.Recoverable, saved.parts()[i]))
		}
		outcomes = append(outcomes, o)
	}
	// The task may continue after a failure, so every other proof is awaited.
	if i := slices.IndexFunc(outcomes, func(o jobOutcome) bool { return unfinished(o.err) }); i >= 0 {
		return outcomes[i].err
	}
	return combine(outcomes)
}

// proveRoom measures the volumes that are overwritten, now that the addon is stopped.
func (r restoreSteps) proveRoom(ctx context.Context, target, safety *record) ([]jobOutcome, error) {
	progress := r.task.Status.Restore
	outcomes, err := r.room.check(ctx, stepMeasure+"-stopped", target)
	for i, o := range outcomes {
		if o.err == nil {
			progress.Fits = distinct(append(progress.Fits, target.Volumes[i].part()))
		}
	}
	for _, v := range safety.Volumes {
		if v.Empty { // it has no files to lose
			progress.Recoverable = distinct(append(progress.Recoverable, v.part()))
		}
	}
	return outcomes, err
}

func (r restoreSteps) explainUnrecoverable(f *failure) *failure {
	f = failf(f.reason, "the safety backup could not be restored: %s", f.message)
	if !r.task.Status.Restore.Accepted && !r.task.Spec.AllowUnsaved {
		f.message += "; to overwrite the current data anyway, restore with --allow-unsaved"
	}
	return f
}

func (r restoreSteps) savedWhole(part string) bool {
	status := &r.task.Status
	return status.Backup != nil && slices.Contains(status.Backup.Data, part) && !slices.Contains(status.Restore.PartlySaved, part)
}

// safetyBackup returns the record of the replaced state. Version 0.5.0 did not store its contents, so the target's stand in.
func (r restoreSteps) safetyBackup(ctx context.Context, target *record) (*record, error) {
	if rec, err := r.blobs.loadRecord(ctx, blobSafety); rec != nil || err != nil {
		return rec, err
	}
	rec, err := r.blobs.requireRecord(ctx, blobCurrent)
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
	for _, t := range others {
		if active(&t) && (t.Spec.Action == v1alpha1.ActionBackup || t.Spec.Action == v1alpha1.ActionDelete) {
			return waitFor(&t)
		}
	}
	return err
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
