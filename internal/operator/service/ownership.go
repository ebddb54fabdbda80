package service

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	services "zaentrum.io/zae/api/services/v1alpha1"
	addons "zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/serviceplan"
)

// Annotations on the objects that the controller creates, in addition to the provenance marks.
const (
	annotationOwner    = serviceplan.AnnotationOwner
	annotationOwnerUID = "zaentrum.io/owner-uid"
)

// owns reports whether o belongs to the service. It compares names instead of UIDs, which change when a cluster is
// restored from a backup.
func (p *pass) owns(o metav1.Object) bool {
	return p.marks.Owns(o) && o.GetAnnotations()[annotationOwner] == p.svc.Ref().String()
}

// mark makes the service the owner of o. It sets no owner reference, so that only the finalizer deletes o: a foreground
// deletion would remove a dependent regardless of the deletion policy and of consumers.
func (p *pass) mark(o metav1.Object) {
	p.marks.Stamp(o)
	annotate(o, annotationOwner, p.svc.Ref().String())
	annotate(o, annotationOwnerUID, string(p.svc.UID))
}

// bookkeeping returns the annotations that zae sets on an upstream resource.
func (p *pass) bookkeeping() []string {
	return []string{p.marks.Annotation(), annotationOwner, annotationOwnerUID, addons.AnnotationApplied}
}

// findTakenOver records which of the service's datastores have lost their ownership marks.
func (p *pass) findTakenOver(ctx context.Context) error {
	primaries := sets.New[services.ObjectReference]()
	for _, o := range serviceplan.Owned(p.svc) {
		primaries.Insert(serviceplan.PrimaryOf(p.svc, o))
	}
	var takenOver []string
	for o := range primaries {
		foreign, err := p.isForeign(ctx, o)
		if err != nil {
			return err
		}
		if foreign {
			takenOver = append(takenOver, o.String())
		}
	}
	slices.Sort(takenOver)
	p.svc.Status.Applied.TakenOver = takenOver
	return nil
}

func annotate(o metav1.Object, name, value string) {
	o.SetAnnotations(labels.Merge(o.GetAnnotations(), labels.Set{name: value}))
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
	clearStop(live)
	annotations := live.GetAnnotations()
	maps.DeleteFunc(annotations, func(name, _ string) bool { return slices.Contains(p.bookkeeping(), name) })
	live.SetAnnotations(annotations)
	// The label alone does not make an object owned.
	if !p.driver.labelsRestartPods || o.Kind == serviceplan.KindSecret {
		p.marks.Strip(live)
	}
	return p.updateObject(ctx, live)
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
		if err := p.finishBackups(ctx, live); err != nil {
			return err
		}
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
