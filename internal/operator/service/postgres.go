package service

import (
	"context"
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/operator/service/archive"
	"zaentrum.io/zae/internal/operator/service/datacopy"
	"zaentrum.io/zae/internal/operator/service/pending"
	"zaentrum.io/zae/internal/operator/service/restore"
	"zaentrum.io/zae/internal/operator/service/scope"
	"zaentrum.io/zae/internal/service/connection"
	"zaentrum.io/zae/internal/service/serviceplan"
)

// This file connects the reconciler to the processes that only PostgreSQL has.

func (p *pass) copier() datacopy.Copier {
	return datacopy.Copier{Scope: p.Scope, Addons: p.consumers.addons, APIServerRuns: p.consumers.apiServer.mayWrite()}
}

func (p *pass) backups() archive.Manager { return archive.Manager{Scope: p.Scope} }

func (p *pass) restorer() restore.Restorer { return restore.Restorer{Manager: p.backups()} }

func (p *pass) advanceCopy(ctx context.Context) error {
	return p.copier().Advance(ctx, datacopy.Progress{})
}

// finishCopy follows the attempt to publish the connection, which ended with result.
func (p *pass) finishCopy(ctx context.Context, result error) error {
	if pending.IsStale(result) || p.Service.Status.Copy == nil || p.Service.Status.Copy.Phase != servicesv1.CopySwitching {
		return result
	}
	var progress datacopy.Progress
	if result != nil && pending.Classify(result).Cause == nil { // after a failed request, the Secret may have been written
		progress.Held = result
	}
	if err := p.copier().Advance(ctx, progress); err != nil {
		return err
	}
	return result
}

// cancelCopy starts the addons of a service that is being deleted, which they may hold for a long time or outlive.
func (p *pass) cancelCopy(ctx context.Context) error {
	if p.Service.Status.Applied == nil || (p.Service.Status.Copy == nil && !p.Service.Spec.CopyData) {
		return nil
	}
	if err := runSteps(ctx, p.advanceCopy, p.syncConsumers, p.syncBindings); err != nil && pending.Classify(err).Cause != nil {
		return err // only a failed request holds the deletion
	}
	return nil
}

// checkRestored holds the connection of a database until its restore is verified.
func (p *pass) checkRestored(ctx context.Context, c connection.Connection, d *datastore) error {
	if !serviceplan.Restoring(p.Service) {
		return nil
	}
	if d.notReady != nil {
		return d.notReady
	}
	if err := p.restorer().Advance(ctx, d.object, &c); err != nil {
		return err
	}
	// The next pass removes the archive from the Cluster's spec, which can restart PostgreSQL.
	p.RequeueWithin(scope.BatchDelay)
	d.waitFor(pending.Waiting("Restoring", "restored from archive %s; detaching the database from it", p.Service.Status.Restore.Archive))
	return nil
}

// ownedCluster returns nil unless a Cluster exists, belongs to the service and is not being deleted.
func (p *pass) ownedCluster(ctx context.Context, name string) (*unstructured.Unstructured, error) {
	return p.ActiveObject(ctx, servicesv1.ObjectReference{Kind: serviceplan.KindCluster, Name: name})
}

// reconcileBackups runs after the Cluster has been applied and checked, with the result of those steps, and returns the
// new result. A problem with backups only sets the BackedUp condition, unless it keeps the database from starting.
func (p *pass) reconcileBackups(ctx context.Context, result error) error {
	backedUp := serviceplan.BackedUpCluster(p.Service)
	primary := serviceplan.Primary(p.Service)
	if backedUp == "" {
		p.Service.Status.Backup = nil
		meta.RemoveStatusCondition(&p.Service.Status.Conditions, servicesv1.ConditionBackedUp)
	}
	if !serviceplan.HoldsBackupPlugin(p.Service) || pending.IsStale(result) {
		return result
	}

	outgoing := backedUp != "" && !primary.Is(servicesv1.ObjectReference{Kind: serviceplan.KindCluster, Name: backedUp})
	if outgoing {
		if err := p.backUpOutgoing(ctx, backedUp); err != nil {
			return err
		}
	}
	if len(serviceplan.Desired(p.Service)) == 0 {
		return result
	}

	cluster, err := p.ownedCluster(ctx, primary.Name)
	if err != nil {
		if result != nil {
			return result
		}
		return err
	}

	if cluster == nil {
		return result
	}
	if archive.ClearStop(cluster) { // its deletion was called off
		return p.restartCluster(ctx, cluster, result)
	}

	archiveName := archive.Of(cluster)
	if backedUp != "" && archiveName != "" {
		if outgoing {
			err = p.backups().PrepareIncoming(ctx, cluster)
		} else {
			err = p.backups().Reconcile(ctx, cluster, archiveName, result == nil)
		}
		if err != nil {
			return err
		}
	}

	if serviceplan.Restoring(p.Service) {
		if err := p.restorer().Advance(ctx, cluster, nil); err != nil {
			return err
		}
	}
	if result != nil {
		return result
	}
	if err := p.backups().Prune(ctx, cluster.GetName(), archiveName); err != nil {
		return err
	}

	if record := p.Service.Status.Applied; backedUp == "" && len(record.Orphans) == 0 {
		record.Capabilities = slices.DeleteFunc(record.Capabilities, func(id string) bool { return id == serviceplan.BackupPlugin })
	}
	return nil
}

// backUpOutgoing continues the backups of the Cluster that a migration replaces.
func (p *pass) backUpOutgoing(ctx context.Context, name string) error {
	cluster, err := p.ownedCluster(ctx, name)
	if err != nil {
		return err
	}
	archiveName := archive.Of(cluster)
	if archiveName == "" {
		return nil
	}
	return p.backups().Reconcile(ctx, cluster, archiveName, false)
}

// restartCluster stores a Cluster whose stop was cleared. The result of provisioning takes precedence over the wait.
func (p *pass) restartCluster(ctx context.Context, cluster *unstructured.Unstructured, result error) error {
	if err := p.UpdateObject(ctx, cluster); err != nil {
		return err
	}
	if result != nil {
		return result
	}
	return pending.Waiting("DatastoreNotReady", "restarting Cluster/%s", cluster.GetName())
}
