package service

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	services "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/serviceplan"
)

// reasonCleaningUp is the reason of the Deleting condition once cleanup has begun. A binding that is added later does
// not stop the cleanup.
const reasonCleaningUp = "CleaningUp"

func (p *pass) addFinalizer(ctx context.Context) error {
	if slices.Contains(p.svc.Finalizers, services.Finalizer) {
		return nil
	}
	return p.setFinalizers(ctx, append(p.svc.Finalizers, services.Finalizer))
}

func (p *pass) setFinalizers(ctx context.Context, finalizers []string) error {
	patch, err := json.Marshal(tree{"metadata": tree{"resourceVersion": p.svc.ResourceVersion, "finalizers": finalizers}})
	if err != nil {
		return err
	}
	u, err := p.dynamic.Resource(p.svc.Kind.GVR()).Namespace(p.svc.Namespace).Patch(ctx, p.svc.Name, types.MergePatchType, patch, metav1.PatchOptions{})
	if err == nil {
		p.svc.ResourceVersion, p.svc.Finalizers = u.GetResourceVersion(), finalizers
	}
	return err
}

// finalize handles a service that is being deleted. It returns nil once the finalizer has been removed.
func (p *pass) finalize(ctx context.Context) error {
	i := slices.Index(p.svc.Finalizers, services.Finalizer)
	if i < 0 {
		return nil
	}
	if p.svc.Annotations[services.AnnotationAbandon] == "true" {
		if err := p.abandon(ctx); err != nil {
			return err
		}
	} else if p.svc.Status.Applied != nil {
		if err := runSteps(ctx, p.checkUnused, p.cleanUp); err != nil {
			return err
		}
	}
	return client.IgnoreNotFound(p.setFinalizers(ctx, slices.Concat(p.svc.Finalizers[:i], p.svc.Finalizers[i+1:])))
}

// checkUnused blocks the deletion while there are consumers, and keeps their credentials current meanwhile.
func (p *pass) checkUnused(ctx context.Context) error {
	status := &p.svc.Status
	if reasonOf(status.Conditions, services.ConditionDeleting) == reasonCleaningUp {
		return nil
	}
	if err := p.findConsumers(ctx); err != nil || len(status.UsedBy) == 0 {
		return err
	}
	inUse := blocked(services.ReasonInUse, "in use by %s; remove or unbind each consumer to finish the deletion", strings.Join(status.UsedBy, ", "))
	p.setCondition(services.ConditionDeleting, true, inUse.reason, inUse.message)
	if status.Datastore != nil && status.Applied.Target == serviceplan.Target(p.svc) {
		if err := cmp.Or(p.connect(ctx), p.syncBindings(ctx)); err != nil {
			inUse.cause = classify(err).cause
		}
	}
	return inUse
}

// cleanUp deletes the datastore before releasing its operator, which must still run the datastore's finalizers.
func (p *pass) cleanUp(ctx context.Context) error {
	p.setCondition(services.ConditionDeleting, true, reasonCleaningUp, "cleaning up; see the Ready condition for progress")
	if err := runSteps(ctx, p.recordObjects, p.removeOrphans, p.removeConnection); err != nil {
		return err
	}
	if p.svc.Status.Binding == nil { // never provisioned: do not wait for an install in progress
		return nil
	}
	return p.releaseCapabilities(ctx)
}

func (p *pass) removeConnection(ctx context.Context) error {
	return p.remove(ctx, secretRef(p.svc.Ref().ConnectionSecretName()))
}

// abandon skips the cleanup and hands the objects over to the user. A handover can fail, for example while the
// operator's webhook is unavailable. It is retried if the object and its data would otherwise be garbage-collected.
func (p *pass) abandon(ctx context.Context) error {
	message := "Deleted without cleanup"
	for _, o := range serviceplan.Owned(p.svc) {
		if err := p.handOver(ctx, o); err != nil {
			if isStale(err) || p.deletedWithService(ctx, o) {
				return fmt.Errorf("cannot hand over %s: %w", o, err)
			}
			message += fmt.Sprintf("; cannot hand over %s: %v", o, err)
		}
	}
	p.event(corev1.EventTypeWarning, "Abandoned", "", message)
	return nil
}

// deletedWithService reports whether Kubernetes may start to garbage-collect o once the service is gone.
func (p *pass) deletedWithService(ctx context.Context, o services.ObjectReference) bool {
	if o.Kind == serviceplan.KindRelease {
		return false
	}
	live, err := p.getObject(ctx, o)
	return err != nil || live != nil && live.GetDeletionTimestamp() == nil && len(live.GetOwnerReferences()) > 0
}
