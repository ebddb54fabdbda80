package service

import (
	"context"
	"errors"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	services "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/serviceplan"
)

// checkProtection holds a deletion or migration that would delete protected data.
func (p *pass) checkProtection(context.Context) error {
	data := serviceplan.DataToDelete(p.svc)
	if !p.svc.Spec.DeletionProtection || len(data) == 0 {
		return nil
	}
	return blocked(services.ReasonDeletionProtected,
		"deletion protection keeps %s; set deletionProtection to false to delete it, or deletionPolicy to Retain to hand it over",
		data[len(data)-1])
}

// holdProtectedMigration stops a migration before it creates or switches anything, so that reverting it is free.
func (p *pass) holdProtectedMigration(ctx context.Context) error {
	if !p.switching() {
		return nil
	}
	return p.checkProtection(ctx)
}

// checkUnchanged fails with a conflict if the service was modified since it was read. Verification can take long enough
// for the user to change their mind.
func (p *pass) checkUnchanged(ctx context.Context) error {
	live := newObject(p.svc.Kind)
	if err := p.live.Get(ctx, client.ObjectKey{Namespace: p.svc.Namespace, Name: p.svc.Name}, live); err != nil {
		return err
	}
	if live.GetResourceVersion() != p.svc.ResourceVersion {
		return apierrors.NewConflict(p.svc.Kind.GVR().GroupResource(), p.svc.Name, errors.New("it changed during the reconcile"))
	}
	return nil
}
