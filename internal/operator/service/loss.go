package service

import (
	"cmp"
	"context"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/operator/service/pending"
	"zaentrum.io/zae/internal/operator/service/upstream"
	"zaentrum.io/zae/internal/service/connection"
	"zaentrum.io/zae/internal/service/serviceplan"
)

// checkNotLost keeps a published datastore that was deleted outside zae from being replaced by an empty one.
func (p *pass) checkNotLost(ctx context.Context) error {
	status := &p.Service.Status
	primary := serviceplan.Primary(p.Service)
	published := status.Applied.Target == serviceplan.Target(p.Service)
	if !published || p.Service.Mode() != servicesv1.ModeManaged || !serviceplan.IsData(primary) {
		return nil
	}
	d, err := p.getDatastore(ctx, primary)
	if err != nil {
		return err
	}
	if d != nil && !d.deleting {
		status.Datastore.LostAt = nil
		p.foundDatastore = true
		return nil
	}
	if status.Datastore.LostAt == nil {
		status.Datastore.LostAt = new(metav1.NewTime(p.Now()).Rfc3339Copy())
	}
	id := cmp.Or(status.Datastore.ObjectUID, status.Datastore.LostAt.UTC().Format("20060102T150405Z")) // a release has no UID
	return p.reportLoss(primary.String()+" was deleted outside zae", id)
}

// checkSameDatabase records what identifies a managed PostgreSQL database, and compares it if the Cluster was recreated.
// An upgrade to a new major version changes the system identifier too, but keeps the Cluster.
func (p *pass) checkSameDatabase(d *datastore) error {
	if d.Kind != serviceplan.KindCluster || d.adopted || d.notReady != nil {
		return nil //nolint:nilerr // the caller reports notReady
	}
	status := p.Service.Status.Datastore
	current := upstream.DatabaseOf(d.object)
	if known := status.Database; known != nil && known.SystemID != "" && known.SystemID != current.SystemID {
		switch recreated := status.DatabaseUID != d.UID; {
		case current.SystemID == "" && recreated:
			return restorer(p.Scope).AwaitSystemID()
		case current.SystemID == "":
			return nil
		case recreated:
			if err := p.reportLoss(d.String()+" was replaced by another database", current.SystemID); err != nil {
				return err
			}
		}
	}
	status.Database = &current
	status.DatabaseUID = d.UID
	return nil
}

// reportLoss returns nil if the spec accepts the loss that id names.
func (p *pass) reportLoss(what, id string) error {
	status := &p.Service.Status
	recovery := "it has no archive; an addon's backup can be restored only after the next command"
	if b := status.Backup; b != nil && b.LastSuccessfulAt != nil {
		recovery = "to restore it: zae service create postgres/NEW --restore " + b.Archive
	}
	if err := p.UnlessAccepted(id, pending.Blocked(servicesv1.ReasonDatastoreLost, "%s; %s; to continue without its data", what, recovery)); err != nil {
		p.monitorConnection(connection.Connection{}, false)
		return err
	}
	status.Datastore.Database = nil
	if status.Restore != nil { // the restore stays completed, but no longer describes the data
		status.Restore = &servicesv1.RestoreStatus{CompletedAt: status.Restore.CompletedAt, Storage: status.Restore.Storage}
	}
	return nil
}
