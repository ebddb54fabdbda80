package backup

import (
	"cmp"
	"context"
	"slices"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/operation"
	"zaentrum.io/zae/internal/service/pruned"
)

// The database of a pruned service keeps running, and a new service of the same name takes it back. Until then, backups leave
// it out. A restore never creates that service, because it would replace the kept rows without a safety backup.

// getPruned returns the record of a service that does not exist, or nil if the service was not pruned.
func (r objectReader) getPruned(ctx context.Context, ref servicesv1.Ref) (*pruned.Record, error) {
	return pruned.Get(ctx, r.live, r.owner.namespace, ref)
}

// describePruned names a pruned service, and how to bring it back.
func describePruned(earlier *pruned.Record) string {
	return "the service " + earlier.Service + ", which was pruned; " + earlier.Advice()
}

// leaveOutPruned adds the database of a missing service to what a backup leaves out. It fails unless the service was pruned.
func (r capturer) leaveOutPruned(ctx context.Context, rec *record, ref servicesv1.Ref) error {
	earlier, err := r.objects.getPruned(ctx, ref)
	switch {
	case err != nil:
		return err
	case earlier == nil:
		return failf(v1alpha1.BackupUnavailable, "service %s does not exist", ref)
	case r.task.Spec.Cause == v1alpha1.CauseUpgrade:
		return failf(v1alpha1.BackupUnavailable, "the backup before a change needs %s", describePruned(earlier))
	}

	// A change that waits for a backup must not count this one, which could not undo its migration.
	rec.Backup.Cause = cmp.Or(r.task.Spec.Cause, v1alpha1.CauseRequest)
	rec.Backup.LeftOut = append(rec.Backup.LeftOut, ref.String())
	r.warn("the backup leaves out the database of %s", describePruned(earlier))
	return nil
}

// checkNotPruned fails if a service was pruned after the plan of a restore.
func (r restoreSteps) checkNotPruned(ctx context.Context, ref servicesv1.Ref) error {
	earlier, err := r.objects.getPruned(ctx, ref)
	if err != nil {
		return err
	}
	if earlier != nil {
		return failf(v1alpha1.BackupUnavailable, "the restore needs %s", describePruned(earlier))
	}
	return nil
}

// refuseDefaultWithoutRows fails if the default backup leaves out a database that an earlier one has, and that database has not
// survived. After the loss of the cluster, the addon would otherwise start on an empty one, and count as restored.
func (r readSteps) refuseDefaultWithoutRows(ctx context.Context, b stored, all []stored, target *record) error {
	if r.namesBackup() {
		return nil
	}
	for _, binding := range servicesv1.Bindings(&target.Addon) {
		ref := binding.Service
		withRows := lastWith(ref.String(), b.AddonUID, all)
		if withRows == nil || !slices.Contains(b.LeftOut, ref.String()) {
			continue
		}
		survived, err := r.objects.mayHaveKeptRows(ctx, ref)
		if err != nil {
			return err
		}
		if !survived {
			return failf(v1alpha1.BackupUnavailable, "the newest backup of %s leaves out the database %s; "+
				"to restore the last one that has it: %s; to restore only the newer files, once the service exists: %s",
				b.Addon, ref, operation.RestoreLike(r.task.Spec, withRows.ID), operation.RestoreLike(r.task.Spec, b.ID))
		}
	}
	return nil
}

// mayHaveKeptRows reports whether a service is pruned, or exists with a database that can be older than it.
func (r objectReader) mayHaveKeptRows(ctx context.Context, ref servicesv1.Ref) (bool, error) {
	live, err := r.getService(ctx, ref)
	if err != nil || live != nil {
		return maySurvive(live), err
	}
	earlier, err := r.getPruned(ctx, ref)
	return earlier != nil, err
}
