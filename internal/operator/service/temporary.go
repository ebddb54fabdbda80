package service

import (
	"context"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/operator/service/pending"
	"zaentrum.io/zae/internal/operator/service/scope"
	"zaentrum.io/zae/internal/service/pruned"
	"zaentrum.io/zae/internal/service/serviceplan"
)

// A service for a temporary addon is created before that addon, so the addon's absence counts only once it has existed:
//
//	(waiting) → Claimed → deleted
//	    └──────────┴────→ Released
//
// An owner reference would not do, because a deletion cannot be canceled for a service that turns out to be in use or protected.

func addonKey(namespace, name string) key {
	return key{Kind: v1alpha1.KindZaentrumAddon, Namespace: namespace, Name: name}
}

// followTemporaryAddon deletes the service once its temporary addon is gone, or releases it if its data may be worth keeping.
func (p *pass) followTemporaryAddon(ctx context.Context) error {
	name := p.Service.TemporaryAddon()
	if name == "" {
		return nil
	}

	p.Tracker.Track(p.Key, addonKey(p.Service.Namespace, name))
	var addon v1alpha1.ZaentrumAddon
	err := p.Live.Get(ctx, client.ObjectKey{Namespace: p.Service.Namespace, Name: name}, &addon)
	if err != nil && !apierrors.IsNotFound(err) {
		return err
	}

	switch {
	case addon.SpecError != "": // it may be temporary
		return nil
	case addon.LeavesNothing():
		p.Service.Status.Temporary = servicesv1.TemporaryClaimed
		return nil
	case addon.Spec.Temporary:
		p.releaseFromAddon("addon " + name + " has an annotation that keeps its data or values")
		return nil
	}
	return p.outliveTemporaryAddon(ctx)
}

// outliveTemporaryAddon handles a service whose temporary addon does not exist.
func (p *pass) outliveTemporaryAddon(ctx context.Context) error {
	// The cache may still have the deleted addon, or lack a new consumer.
	if err := p.findAddons(ctx, p.Live, []client.ListOption{client.InNamespace(p.Service.Namespace)}); err != nil {
		return err
	}
	if p.consumers.hasTemporary(p.Service.Spec.TemporaryAddon) { // it was created between the two reads
		p.Service.Status.Temporary = servicesv1.TemporaryClaimed
		return nil
	}
	if len(p.consumers.names()) > 0 {
		p.releaseFromAddon("it has another consumer")
		return nil
	}
	if p.Service.Status.Temporary != servicesv1.TemporaryClaimed {
		return nil
	}

	unused := *p.Service
	unused.Status.UsedBy = nil
	if !serviceplan.DeletedWithAddon(&unused) {
		p.releaseFromAddon("it is protected")
		return nil
	}

	if err := pruned.DeleteConfirmed(ctx, p.Live, p.Service, scope.FieldManager); err != nil {
		return err
	}
	return pending.Waiting(pending.ReasonWaitingForDeletion, "deleting the service with the temporary addon %s", p.Service.Spec.TemporaryAddon)
}

// hasTemporary reports whether a temporary addon with this name is among the consumers.
func (c consumers) hasTemporary(name string) bool {
	return slices.ContainsFunc(c.addons, func(a v1alpha1.ZaentrumAddon) bool { return a.Name == name && a.Spec.Temporary })
}

func (p *pass) releaseFromAddon(reason string) {
	p.Service.Status.Temporary = servicesv1.TemporaryReleased
	p.Event(corev1.EventTypeNormal, "Released", "",
		"The service is no longer deleted with the temporary addon "+p.Service.Spec.TemporaryAddon+", because "+reason)
}
