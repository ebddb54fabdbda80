package service

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	services "zaentrum.io/zae/api/services/v1alpha1"
	addons "zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/serviceplan"
)

// Annotations on the objects that the controller creates, in addition to the provenance marks.
const (
	annotationOwner    = "zaentrum.io/owner"
	annotationOwnerUID = "zaentrum.io/owner-uid"
)

// owns reports whether o belongs to the service. It compares names instead of UIDs, which change when a cluster is
// restored from a backup.
func (p *pass) owns(o metav1.Object) bool {
	return p.marks.Owns(o) && o.GetAnnotations()[annotationOwner] == p.svc.Ref().String()
}

// mark makes the service the owner of o. It omits the owner reference while the service is in use or retains its data,
// because a foreground deletion removes dependents without waiting for the finalizer.
func (p *pass) mark(o metav1.Object) {
	p.unmark(o)
	p.marks.Stamp(o)
	annotate(o, annotationOwner, p.svc.Ref().String())
	annotate(o, annotationOwnerUID, string(p.svc.UID))
	if len(p.svc.Status.UsedBy) == 0 && p.svc.Spec.DeletionPolicy != services.DeletionRetain {
		o.SetOwnerReferences(append(o.GetOwnerReferences(), metav1.OwnerReference{
			APIVersion: p.svc.APIVersion, Kind: string(p.svc.Kind), Name: p.svc.Name, UID: p.svc.UID,
		}))
	}
}

func (p *pass) unmark(o metav1.Object) {
	p.marks.Strip(o)
	annotations := o.GetAnnotations()
	delete(annotations, annotationOwner)
	delete(annotations, annotationOwnerUID)
	delete(annotations, addons.AnnotationApplied)
	o.SetAnnotations(annotations)
	o.SetOwnerReferences(slices.DeleteFunc(o.GetOwnerReferences(), func(ref metav1.OwnerReference) bool {
		return ref.APIVersion == p.svc.APIVersion && ref.Kind == string(p.svc.Kind) && ref.Name == p.svc.Name
	}))
}

func annotate(o metav1.Object, name, value string) {
	annotations := map[string]string{}
	maps.Copy(annotations, o.GetAnnotations())
	annotations[name] = value
	o.SetAnnotations(annotations)
}

func nameConflict(o services.ObjectReference) error {
	if o.Kind == serviceplan.KindSecret {
		return blocked(services.ReasonNameConflict, "%s exists and does not belong to this service; delete it or use another name", o)
	}
	return blocked(services.ReasonNameConflict, "%s exists and does not belong to this service; adopt it or use another name", o)
}

// handOver removes zae's ownership marks from an object, so that the user manages it from then on.
func (p *pass) handOver(ctx context.Context, o services.ObjectReference) error {
	if o.Kind == serviceplan.KindRelease {
		return p.installer.HandOverWorkload(ctx, p.track(o.Kind, o.Name))
	}
	live, err := p.getObject(ctx, o)
	if live == nil || !p.owns(live) {
		return err
	}
	p.unmark(live)
	_, err = p.resource(o.Kind).Update(ctx, live, metav1.UpdateOptions{FieldManager: LeaderElectionID})
	return err
}

// remove deletes an object if the service owns it. It returns a pendingError until the object is gone.
func (p *pass) remove(ctx context.Context, o services.ObjectReference) error {
	if o.Kind == serviceplan.KindRelease {
		if done, err := p.installer.RemoveWorkload(ctx, p.track(o.Kind, o.Name)); done || err != nil {
			return err
		}
		return waiting(reasonWaitingForDeletion, "waiting for %s to be uninstalled", o)
	}
	live, err := p.getObject(ctx, o)
	if live == nil || !p.owns(live) {
		return err
	}
	if live.GetDeletionTimestamp() == nil {
		unchanged := &metav1.Preconditions{UID: new(live.GetUID()), ResourceVersion: new(live.GetResourceVersion())}
		if err := p.resource(o.Kind).Delete(ctx, o.Name, metav1.DeleteOptions{Preconditions: unchanged}); err != nil {
			return client.IgnoreNotFound(err)
		}
	}
	if len(live.GetFinalizers()) == 0 {
		return nil
	}
	return waiting(reasonWaitingForDeletion, "waiting for %s to finalize %s (%s)",
		cmp.Or(serviceplan.Capability(p.svc.Kind), "another controller"), o, strings.Join(live.GetFinalizers(), ", "))
}
