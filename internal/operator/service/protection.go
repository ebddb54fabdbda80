package service

import (
	"context"
	"errors"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/operator/service/pending"
	"zaentrum.io/zae/internal/service/serviceplan"
)

// checkProtection holds a deletion or migration that would delete protected data.
func (p *pass) checkProtection(context.Context) error {
	data := serviceplan.DataToDelete(p.Service)
	if !p.Service.Spec.DeletionProtection || len(data) == 0 {
		return nil
	}
	return pending.Blocked(servicesv1.ReasonDeletionProtected,
		"deletion protection keeps %s; set deletionProtection to false to delete it, or deletionPolicy to Retain to hand it over",
		data[len(data)-1])
}

// holdProtectedMigration stops a migration before it creates or switches anything, so that reverting it is free.
func (p *pass) holdProtectedMigration(ctx context.Context) error {
	if !p.switching() {
		return nil
	}
	if err := p.checkAPIServerMigration(); err != nil {
		return err
	}
	return p.checkProtection(ctx)
}

// checkUnchanged fails with a conflict if the service was modified since it was read. Verification can take long enough
// for the user to change their mind.
func (p *pass) checkUnchanged(ctx context.Context) error {
	live := newObject(p.Service.Kind)
	if err := p.Live.Get(ctx, client.ObjectKey{Namespace: p.Service.Namespace, Name: p.Service.Name}, live); err != nil {
		return err
	}
	if live.GetResourceVersion() != p.Service.ResourceVersion {
		return apierrors.NewConflict(p.Service.Kind.GVR().GroupResource(), p.Service.Name, errors.New("it changed during the reconcile"))
	}
	return nil
}
