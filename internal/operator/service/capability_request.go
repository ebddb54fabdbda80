package service

import (
	"context"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	services "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/capability"
	"zaentrum.io/zae/internal/operator/service/license"
)

// listRequests returns the CapabilityRequests that ask for a capability, each as "request/NAME".
func listRequests(ctx context.Context, from client.Reader, id string) (names []string, _ error) {
	var list services.CapabilityRequestList
	err := from.List(ctx, &list)
	for _, request := range list.Items {
		if slices.Contains(request.Spec.Capabilities, id) {
			names = append(names, "request/"+request.Name)
		}
	}
	return names, err
}

func (r *reconciler) requestChanged(before, after client.Object) {
	r.consumerChanged(before, after)
	for _, k := range uses(after) {
		if _, ok := r.catalog.Get(k.Name); !ok && r.shard.IsLeader() {
			r.recordEvent("CapabilityRequest", after, corev1.EventTypeWarning, "UnknownCapability", k.Name, k.Name+" is not in the catalog")
		}
	}
}

// ensureRequested returns the state of a capability, and installs or repairs it if a CapabilityRequest names it.
func (r *reconciler) ensureRequested(ctx context.Context, id string) (capability.Status, error) {
	s, err := r.installer.Status(ctx, id)
	if err != nil {
		return s, err
	}
	if requests, err := listRequests(ctx, r.shard.Cache, id); len(requests) == 0 {
		return s, err
	}
	if s.Provenance == capability.Absent {
		if allowed, err := r.licenseAllows(ctx, id); !allowed {
			s.Reason, s.Message = reasonLicenseSkipped, id+" is not allowed by the license"
			return s, err
		}
	}
	return r.installer.Ensure(ctx, id)
}

func (r *reconciler) licenseAllows(ctx context.Context, id string) (bool, error) {
	if r.LicenseKey == nil {
		return true, nil
	}
	r.tracker.forget(capabilityKey(id))
	token, err := r.licenseToken(ctx, capabilityKey(id))
	if err != nil {
		return false, err
	}
	l, err := license.Parse(token, r.LicenseKey)
	return err == nil && l.At(r.Now()).Allows(id), nil
}
