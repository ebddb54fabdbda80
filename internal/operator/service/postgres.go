package service

import (
	"cmp"
	"context"
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"

	services "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/operator/service/backup"
	"zaentrum.io/zae/internal/operator/service/datacopy"
	"zaentrum.io/zae/internal/operator/service/pending"
	"zaentrum.io/zae/internal/operator/service/restore"
	"zaentrum.io/zae/internal/serviceplan"
)

// This file connects the reconciler to the processes that only PostgreSQL has.

func (p *pass) copier() datacopy.Copier {
	return datacopy.Copier{Scope: p.Scope, Addons: p.consumers.addons}
}

func (p *pass) backups() backup.Manager { return backup.Manager{Scope: p.Scope} }

func (p *pass) restorer() restore.Restorer { return restore.Restorer{Manager: p.backups()} }

func (p *pass) advanceCopy(ctx context.Context) error {
	return p.copier().Advance(ctx, datacopy.Progress{})
}

// finishCopy follows the attempt to publish the connection, which ended with result.
func (p *pass) finishCopy(ctx context.Context, result error) error {
	if pending.IsStale(result) || p.Service.Status.Copy == nil || p.Service.Status.Copy.Phase != services.CopySwitching {
		return result
	}
	var progress datacopy.Progress
	if result != nil && pending.Classify(result).Cause == nil { // after a failed request, the Secret may have been written
		progress.Held = result
	}
	return cmp.Or(p.copier().Advance(ctx, progress), result)
}

// cancelCopy starts the addons of a service that is being deleted, which they may hold for a long time or outlive.
func (p *pass) cancelCopy(ctx context.Context) error {
	if p.Service.Status.Applied == nil || (p.Service.Status.Copy == nil && !p.Service.Spec.CopyData) {
		return nil
	}
	if err := runSteps(ctx, p.advanceCopy, p.findConsumers, p.syncBindings); err != nil && pending.Classify(err).Cause != nil {
		return err // only a failed request holds the deletion
	}
	return nil
}

// reconcileBackups runs after the Cluster has been applied and checked, with the result of those steps, and returns the
// new result. A problem with backups only sets the BackedUp condition, unless it keeps the database from starting.
func (p *pass) reconcileBackups(ctx context.Context, result error) error {
	if !serviceplan.BacksUp(p.Service) {
		p.Service.Status.Backup = nil
		meta.RemoveStatusCondition(&p.Service.Status.Conditions, services.ConditionBackedUp)
	}
	if !serviceplan.HoldsBackupPlugin(p.Service) || len(serviceplan.Desired(p.Service)) == 0 || pending.IsStale(result) {
		return result
	}
	cluster, err := p.GetObject(ctx, serviceplan.Primary(p.Service))
	if cluster == nil || !p.Owns(cluster) || cluster.GetDeletionTimestamp() != nil {
		return cmp.Or(result, err)
	}
	if backup.ClearStop(cluster) { // its deletion was called off
		err := p.UpdateObject(ctx, cluster)
		return cmp.Or[error](err, result, pending.Waiting("DatastoreNotReady", "restarting Cluster/%s", cluster.GetName()))
	}
	archive := backup.ArchiveOf(cluster)
	if serviceplan.BacksUp(p.Service) && archive != "" {
		if err := p.backups().Reconcile(ctx, cluster, archive, result == nil && !serviceplan.Restoring(p.Service)); err != nil {
			return err
		}
	}
	if serviceplan.Restoring(p.Service) {
		return p.restorer().Follow(ctx, cluster, result)
	}
	if result != nil {
		return result
	}
	if err := p.backups().Prune(ctx, cluster.GetName(), archive); err != nil {
		return err
	}
	if record := p.Service.Status.Applied; !serviceplan.BacksUp(p.Service) && len(record.Orphans) == 0 {
		record.Capabilities = slices.DeleteFunc(record.Capabilities, func(id string) bool { return id == serviceplan.BackupPlugin })
	}
	return nil
}
