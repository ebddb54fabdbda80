package services

import (
	"cmp"
	"context"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/addon/operation"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/service/serviceplan"
)

// checkConflicts refuses a change that other objects in the cluster rule out.
func (h *Handlers) checkConflicts(ctx context.Context, current, desired *servicesv1.Service) error {
	return cmp.Or(h.checkNameFree(ctx, current, desired), h.checkBoundAddons(ctx, current, desired))
}

// checkBoundAddons refuses a copy or a rotation whose new connection would not reach a bound addon.
func (h *Handlers) checkBoundAddons(ctx context.Context, current, desired *servicesv1.Service) error {
	var request operation.Request
	switch {
	case serviceplan.Rotates(current, desired):
		request = operation.Rotation
	case serviceplan.StartsCopy(current, desired):
		request = operation.Copy
	default:
		return nil
	}
	bound, err := h.refreshBoundAddons(ctx, current)
	for _, a := range bound {
		if blocker := operation.Check(a, request); blocker != nil && blocker.Verdict == operation.Refuse {
			return fault.New(fault.PlanBlocked, "the connection cannot change while %v", blocker)
		}
	}
	return err
}

// checkNameFree refuses a change that would create a datastore whose name is taken, for example by a retained one. It
// ignores a failed read: the CRD or the permission may be missing, and the controller checks again.
func (h *Handlers) checkNameFree(ctx context.Context, current, desired *servicesv1.Service) error {
	primary := serviceplan.Primary(desired)
	resource, upstream := serviceplan.UpstreamResources[primary.Kind]
	if !upstream || !desired.Kind.IsDatastore() || desired.Mode() != servicesv1.ModeManaged {
		return nil
	}
	if current != nil && (serviceplan.Target(current) == serviceplan.Target(desired) || slices.ContainsFunc(serviceplan.Owned(current), primary.Is)) {
		return nil
	}
	live := &metav1.PartialObjectMetadata{}
	live.SetGroupVersionKind(resource.GroupVersion().WithKind(primary.Kind))
	exists := h.Cluster.API.Get(ctx, client.ObjectKey{Namespace: desired.Namespace, Name: primary.Name}, live) == nil
	if !exists || live.DeletionTimestamp != nil || live.Annotations[serviceplan.AnnotationOwner] == desired.Ref().String() {
		return nil
	}
	return fault.New(fault.NameTaken, "%s exists and does not belong to service %s", primary, desired.Ref()).
		WithHint("use it with --adopt %s, or choose another name", primary.Name)
}
