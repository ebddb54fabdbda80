package backup

import (
	"context"
	"slices"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/operation"
	"zaentrum.io/zae/internal/service/pruned"
)

// The database of a pruned service keeps running, and a new service of the same name takes it back. Until then, backups dump it
// through the connection Secret that stays. A restore never creates that service, because it would replace the kept rows without
// a safety backup.

// getPruned returns the record of a service that does not exist, or nil if the service was not pruned.
func (r objectReader) getPruned(ctx context.Context, ref servicesv1.Ref) (*pruned.Record, error) {
	return pruned.Get(ctx, r.live, r.owner.namespace, ref)
}

// describePruned names a pruned service, and how to bring it back.
func describePruned(earlier *pruned.Record) string {
	return "the service " + earlier.Service + ", which was pruned; " + earlier.Advice()
}

// getServiceOrPruned returns a service or, if it was pruned, its state at that time. It returns nil if there is neither.
func (r objectReader) getServiceOrPruned(ctx context.Context, ref servicesv1.Ref) (*servicesv1.Service, error) {
	live, err := r.getService(ctx, ref)
	if err != nil || live != nil {
		return live, err
	}
	earlier, err := r.getPruned(ctx, ref)
	if err != nil || earlier == nil {
		return nil, err
	}
	return earlier.Earlier(), nil
}

// capturePruned returns the state of a missing service for a backup's record. It fails unless the service was pruned.
func (r capturer) capturePruned(ctx context.Context, ref servicesv1.Ref) (*servicesv1.Service, error) {
	earlier, err := r.objects.getPruned(ctx, ref)
	if err != nil {
		return nil, err
	}
	if earlier == nil {
		return nil, failf(v1alpha1.BackupUnavailable, "service %s does not exist", ref)
	}

	// No controller reports the health of the kept server, and the addon must not be stopped in vain.
	service := earlier.Earlier()
	kept, err := r.objects.serverOf(ctx, service)
	if err != nil {
		return nil, err
	}
	if kept.isDown() || isLost(service) {
		return nil, failf(v1alpha1.BackupDatabaseFailed, "no server is running for %s", describePruned(earlier))
	}

	if earlier.HadOverrides {
		r.warn("the backup lacks the managed.overrides of %s, which was pruned; on a new cluster, apply its manifest before the restore", ref)
	}
	return service, nil
}

// checkReaderAvailable fails for a pruned service, for which no controller enables the superuser who creates zae_reader.
func (r databaseJobs) checkReaderAvailable(ctx context.Context, ref servicesv1.Ref) error {
	live, err := r.objects.getService(ctx, ref)
	if err != nil || live != nil {
		return err
	}
	earlier, err := r.objects.getPruned(ctx, ref)
	if err != nil || earlier == nil {
		return err
	}
	return failf(v1alpha1.BackupDatabaseFailed, "tables with forced row security cannot be dumped without %s", describePruned(earlier))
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
// survived. After the loss of the cluster, the addon would otherwise start on an empty one, and count as restored. Version 0.14.0
// took such backups while the service was pruned.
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
		if !survived || r.copies() { // a copy has none of the rows that have survived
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
