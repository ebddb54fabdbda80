package services

import (
	"context"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/client-go/util/retry"
	"sigs.k8s.io/controller-runtime/pkg/client"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/cluster"
	"zaentrum.io/zae/internal/portal/httpx"
	"zaentrum.io/zae/internal/service/pruned"
	"zaentrum.io/zae/internal/service/serviceplan"
)

// checkTemporary refuses a new service for a temporary addon that would have kept data, or whose addon is not temporary.
// record is that of a pruned service with the same name, or nil.
func (h *Handlers) checkTemporary(ctx context.Context, desired *servicesv1.Service, record *pruned.Record) error {
	name := desired.Spec.TemporaryAddon
	if name == "" {
		return nil
	}

	_, hasDatastore := h.ownerOf(ctx, desired)
	takesOver := hasDatastore && desired.Mode() == servicesv1.ModeManaged
	if record != nil || takesOver {
		return fault.New(fault.NameTaken, "an earlier %s has left data, so the service cannot belong to a temporary addon", desired.Ref()).
			WithHint("choose another name, or delete that data as zae service list shows")
	}

	addon, err := h.Cluster.Get(ctx, name)
	if fault.CodeOf(err) == fault.NotFound {
		return nil
	}
	if err != nil {
		return err
	}
	if !addon.Addon.Spec.Temporary {
		return httpx.Invalid("addon %s is not temporary", name).WithHint("omit temporaryAddon")
	}
	return nil
}

// checkOperatorsInstalled refuses a plan that would install an operator, now or once it is no longer waiting.
func checkOperatorsInstalled(plan serviceplan.Plan) error {
	for _, step := range plan.Steps {
		installed := step.Action == serviceplan.Use || step.Action == serviceplan.Adopt
		if step.Kind == serviceplan.KindCapability && !installed {
			return fault.New(fault.Forbidden, "the operator %s is not installed, and this API token may not install it", step.Name).
				WithHint("ask an admin to install it with a CapabilityRequest, or by creating a service of this kind")
		}
	}
	return nil
}

// DeletedWith returns the services that are deleted with a temporary addon, which need not exist.
func (h *Handlers) DeletedWith(ctx context.Context, addon string) ([]*servicesv1.Service, error) {
	all, err := h.readAll(ctx)
	if err != nil {
		return nil, err
	}
	all = slices.DeleteFunc(all, func(s *servicesv1.Service) bool { return s.TemporaryAddon() != addon })
	for _, s := range all {
		if _, err := h.refreshBoundAddons(ctx, s); err != nil {
			return nil, err
		}
	}
	return slices.DeleteFunc(all, func(s *servicesv1.Service) bool { return !serviceplan.DeletedWithAddon(s) }), nil
}

// DeleteWith deletes those services, and returns them as KIND/NAME. The controller holds each deletion until the addon is gone.
func (h *Handlers) DeleteWith(ctx context.Context, addon string) (deleted []string, _ error) {
	err := retry.OnError(retry.DefaultBackoff, apierrors.IsConflict, func() error {
		own, err := h.DeletedWith(ctx, addon)
		if err != nil {
			return err
		}
		for _, s := range own {
			if err := h.deleteOnce(ctx, s); err != nil {
				return err
			}
			deleted = append(deleted, s.Ref().String())
		}
		return nil
	})
	slices.Sort(deleted)
	return slices.Compact(deleted), err
}

func (h *Handlers) deleteOnce(ctx context.Context, s *servicesv1.Service) error {
	if s.DeletionTimestamp != nil {
		return nil
	}
	err := pruned.DeleteConfirmed(ctx, h.Cluster.API, s, cluster.FieldManager)
	if client.IgnoreNotFound(err) != nil { // the controller may have been faster
		return cluster.Fault(err, "delete service "+s.Ref().String())
	}
	return nil
}
