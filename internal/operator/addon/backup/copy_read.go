package backup

import (
	"context"
	"slices"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/operation"
)

// describeSource returns what later phases check of a copy's source. saved is the record of its backup b.
func (r readSteps) describeSource(ctx context.Context, saved *record, b stored, backups []stored, out result) (*copySource, error) {
	described := &copySource{Addon: r.task.Spec.From, Databases: boundDatabases(&saved.Addon)}
	known, _, err := r.ledger.load(ctx)
	if err != nil {
		return nil, err
	}
	source, err := r.objects.installedSource(ctx, r.task)
	if err != nil {
		return nil, err
	}
	if source != nil && known.originOf(source) == b.AddonUID {
		described.Owner = source.UID
		described.Route = withPendingRestriction(source, source.DeployedRoute())
		return described, nil
	}

	routes, _, err := r.routesOfData(ctx, saved, b, backups, out, source != nil)
	if err != nil {
		return nil, err
	}
	described.Route, err = r.withRuleOfKeptData(ctx, described.Addon, routes.last(shortID(b.AddonUID)))
	return described, err
}

// explainUnknownID returns the failure of a restore whose addon has no backup with its ID. That is notFound, unless another
// addon has the backup.
func (r readSteps) explainUnknownID(ctx context.Context, notFound error) error {
	listing, err := r.jobs.runForResult(ctx, r.pods.listing("").readJob(nil).as("list-all"))
	if unfinished(err) {
		return err
	}
	backups, _ := completeBackups(listing.Snapshots, r.task.Namespace)
	spec := r.task.Spec
	i := slices.IndexFunc(backups, func(b stored) bool { return b.ID == spec.Backup && b.Addon != spec.SourceAddon() })
	if i < 0 {
		return notFound
	}

	owner := backups[i].Addon
	if owner == spec.Addon || !r.installed() {
		return failf(v1alpha1.BackupNotFound, "backup %s belongs to %s; to restore that addon: %s",
			spec.Backup, owner, operation.RestoreLike(v1alpha1.BackupTaskSpec{Addon: owner, DataOnly: spec.DataOnly}, spec.Backup))
	}
	spec.From = owner
	return failf(v1alpha1.BackupNotFound, "backup %s belongs to %s; to copy its data into %s: %s",
		spec.Backup, owner, spec.Addon, operation.RestoreLike(spec, spec.Backup))
}
