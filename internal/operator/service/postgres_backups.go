package service

import (
	"context"
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/operator/service/archive"
	"zaentrum.io/zae/internal/operator/service/pending"
	"zaentrum.io/zae/internal/operator/service/restore"
	"zaentrum.io/zae/internal/operator/service/scope"
	"zaentrum.io/zae/internal/service/connection"
	"zaentrum.io/zae/internal/service/serviceplan"
)

// clusterBackups decides which of a service's Clusters is backed up or restored, and when. The packages archive and
// restore do that work.
type clusterBackups struct{ *scope.Scope }

func (p *pass) backups() clusterBackups { return clusterBackups{p.Scope} }

func archives(s *scope.Scope) archive.Manager { return archive.Manager{Scope: s} }

func restorer(s *scope.Scope) restore.Restorer { return restore.Restorer{Manager: archives(s)} }

// checkRestored returns an error until the restore of a database is verified, so that its connection is not published.
func (p clusterBackups) checkRestored(ctx context.Context, c connection.Connection, d *datastore) error {
	if !serviceplan.Restoring(p.Service) {
		return nil
	}
	if d.notReady != nil {
		return d.notReady
	}
	if err := restorer(p.Scope).Advance(ctx, d.object, &c); err != nil {
		return err
	}
	// The next pass removes the archive from the Cluster's spec, which can restart PostgreSQL.
	p.RequeueWithin(scope.BatchDelay)
	d.waitFor(pending.Waiting("Restoring", "restored from archive %s; detaching the database from it", p.Service.Status.Restore.Archive))
	return nil
}

// ownedCluster returns nil unless a Cluster exists, belongs to the service and is not being deleted.
func (p clusterBackups) ownedCluster(ctx context.Context, name string) (*unstructured.Unstructured, error) {
	return p.ActiveObject(ctx, servicesv1.ObjectReference{Kind: serviceplan.KindCluster, Name: name})
}

// reconcile runs after the Cluster has been applied and checked, with the result of those steps, and returns the
// new result. A problem with backups only sets the BackedUp condition, unless it keeps the database from starting.
func (p clusterBackups) reconcile(ctx context.Context, result error) error {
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
	if archive.ClearStop(cluster) { // it was stopped for a deletion that is no longer due
		return p.restartCluster(ctx, cluster, result)
	}

	archiveName := archive.Of(cluster)
	if backedUp != "" && archiveName != "" {
		if outgoing {
			err = archives(p.Scope).PrepareIncoming(ctx, cluster)
		} else {
			err = archives(p.Scope).Reconcile(ctx, cluster, archiveName, result == nil)
		}
		if err != nil {
			return err
		}
	}

	if serviceplan.Restoring(p.Service) {
		if err := restorer(p.Scope).Advance(ctx, cluster, nil); err != nil {
			return err
		}
	}
	if result != nil {
		return result
	}
	if err := archives(p.Scope).Prune(ctx, cluster.GetName(), archiveName); err != nil {
		return err
	}

	if record := p.Service.Status.Applied; backedUp == "" && len(record.Orphans) == 0 {
		record.Capabilities = slices.DeleteFunc(record.Capabilities, func(id string) bool { return id == serviceplan.BackupPlugin })
	}
	return nil
}

// backUpOutgoing continues the backups of the Cluster that a migration replaces.
func (p clusterBackups) backUpOutgoing(ctx context.Context, name string) error {
	cluster, err := p.ownedCluster(ctx, name)
	if err != nil {
		return err
	}
	archiveName := archive.Of(cluster)
	if archiveName == "" {
		return nil
	}
	return archives(p.Scope).Reconcile(ctx, cluster, archiveName, false)
}

// restartCluster stores a Cluster whose stop was cleared. The result of provisioning takes precedence over the wait.
func (p clusterBackups) restartCluster(ctx context.Context, cluster *unstructured.Unstructured, result error) error {
	if err := p.UpdateObject(ctx, cluster); err != nil {
		return err
	}
	if result != nil {
		return result
	}
	return pending.Waiting("DatastoreNotReady", "restarting Cluster/%s", cluster.GetName())
}
