package service

import (
	"context"
	"errors"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/operator/service/archive"
	"zaentrum.io/zae/internal/operator/service/pending"
	"zaentrum.io/zae/internal/service/connection"
	"zaentrum.io/zae/internal/service/serviceplan"
)

// Each kind has its own proof that the new datastore is another server:
//
//   - PostgreSQL: An advisory lock on the old server must not be visible, which detects aliases and poolers. A standby is
//     refused.
//   - Redis: run_id and master_replid must differ, so a replica is refused.
//   - ClickHouse: serverUUID() must differ, and the old server must reject the new credentials.
//   - Meilisearch: The old server must reject the new key. A proxy that replaces the key is not detected.

// checkReplacement returns nil if next is known to work and to be independent of the datastores that the migration
// deletes. It runs before consumers are switched, so that a mistake costs no outage, and again before the deletion.
func (p *pass) checkReplacement(ctx context.Context, next connection.Connection) error {
	replaced, err := p.replacedDatastores(ctx)
	if err != nil {
		return err
	}
	if len(replaced) == 0 {
		return nil
	}
	if err := p.checkExternalHosts(ctx, next, replaced); err != nil {
		return err
	}

	if p.Service.Spec.SkipVerify {
		return nil
	}
	if err := p.Dial.Ping(ctx, next); err != nil {
		return p.unverified(replaced[0], "cannot connect to the new datastore", err)
	}
	if p.Service.Mode() == servicesv1.ModeManaged { // zae has just created it, so it is another server
		return nil
	}

	for _, d := range replaced {
		err := p.checkDistinct(ctx, next, d)
		if errors.Is(err, connection.ErrSameServer) {
			p.RetryVerification()
			return pending.Blocked(servicesv1.ReasonDatastoreInUse,
				"the new connection leads to %s or a replica of it, which would be deleted; change the connection or set deletionPolicy to Retain", d)
		}
		if err != nil {
			return p.unverified(d, "cannot establish that the new datastore is another server", err)
		}
	}

	return nil
}

func (p *pass) checkDistinct(ctx context.Context, next connection.Connection, replaced *datastore) error {
	old, err := p.connectionOf(ctx, replaced)
	if err != nil {
		return err
	}
	return p.Dial.Distinct(ctx, next, old)
}

// replacedDatastores returns the datastores that a migration has yet to delete.
func (p *pass) replacedDatastores(ctx context.Context) (replaced []*datastore, _ error) {
	for _, o := range serviceplan.DataToDelete(p.Service) {
		if !serviceplan.PrimaryOf(p.Service, o).Is(o) {
			continue
		}
		d, err := p.getDatastore(ctx, o)
		if err != nil {
			return nil, err
		}
		// A Cluster that is shut down to archive its last writes was verified before, and can no longer be asked.
		shutDown := d != nil && d.object != nil && d.object.GetAnnotations()[archive.AnnotationStoppedAt] != ""
		if d != nil && !d.deleting && !shutDown {
			replaced = append(replaced, d)
		}
	}
	return replaced, nil
}

func (p *pass) unverified(kept *datastore, what string, cause error) error {
	p.RetryVerification()
	revert := "revert the spec"
	if p.Service.Mode() != servicesv1.ModeManaged {
		revert = "go back with zae service update " + p.Service.Ref().String() + " --mode managed"
	}
	return pending.Blocked(servicesv1.ReasonVerificationFailed,
		"%s is kept: %s: %v; fix the cause, or %s; --skip-verify would permanently delete %[1]s without this check", kept, what, cause, revert)
}
