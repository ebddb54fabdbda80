// Package topology serves the states of an addon's pods, volumes and services. Viewers can read them, so they contain no
// name that the operator may have redacted from the addon's status.
package topology

import (
	"context"
	"slices"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/kube/apply/health"
	"zaentrum.io/zae/internal/portal/api/logs"
	"zaentrum.io/zae/internal/portal/cluster"
	"zaentrum.io/zae/internal/portal/httpx"
)

// Handlers holds the handler's dependencies.
type Handlers struct {
	Cluster *cluster.Client
	// Pods returns the pods that an addon controls, newest first.
	Pods func(context.Context, *v1alpha1.ZaentrumAddon) ([]logs.ControlledPod, error)
	// Summary returns the summary of a service.
	Summary func(context.Context, servicesv1.Ref) (*apitype.ServiceSummary, error)
}

// Get serves GET /api/portal/addon-charts/{name}/topology.
func (h *Handlers) Get(c *httpx.Call, _ httpx.Empty) (apitype.Topology, error) {
	r, err := h.Cluster.Get(c.Ctx, c.Name)
	if err != nil {
		return apitype.Topology{}, err
	}

	addon := &r.Addon
	pods, err := h.Pods(c.Ctx, addon)
	out := describe(addon, pods, err)
	for _, ref := range boundServices(addon) {
		service := h.service(c, ref)
		out.Services = append(out.Services, service)
		out.Changing = out.Changing || service.State == string(servicesv1.PhaseProgressing)
	}
	return out, nil
}

// describe returns a topology without services. podsErr is the error from listing the pods.
func describe(addon *v1alpha1.ZaentrumAddon, pods []logs.ControlledPod, podsErr error) apitype.Topology {
	out := apitype.Topology{
		Name:      addon.Name,
		Workloads: workloads(addon, pods),
		Volumes:   volumes(addon, pods, podsErr == nil),
		Services:  []apitype.TopologyService{},
	}
	switch {
	case fault.CodeOf(podsErr) == fault.Unavailable:
		out.PodsUnknown = "the API server may not read pods (chart value api.logs)"
	case podsErr != nil:
		out.PodsUnknown = fault.From(podsErr).Message
	default:
		out.Changing = isRollingOut(addon) || slices.ContainsFunc(out.Workloads, hasChangingPod)
	}
	return out
}

func isRollingOut(addon *v1alpha1.ZaentrumAddon) bool {
	return slices.ContainsFunc(addon.Status.Components, func(c v1alpha1.Component) bool { return c.RollingOut })
}

func hasChangingPod(workload apitype.TopologyWorkload) bool {
	settled := []health.PodState{health.PodReady, health.PodRunning, health.PodFailed}
	return slices.ContainsFunc(workload.Pods, func(p apitype.TopologyPod) bool {
		return !slices.Contains(settled, health.PodState(p.State))
	})
}

func boundServices(addon *v1alpha1.ZaentrumAddon) []servicesv1.Ref {
	var refs []servicesv1.Ref
	for _, binding := range servicesv1.Bindings(addon) {
		if !slices.Contains(refs, binding.Service) {
			refs = append(refs, binding.Service)
		}
	}
	return refs
}

func (h *Handlers) service(c *httpx.Call, ref servicesv1.Ref) apitype.TopologyService {
	out := apitype.TopologyService{Kind: ref.Kind.Alias(), Name: ref.Name, State: apitype.ServiceUnknown}
	if c.Limited { // the service may be outside the token's scope
		return out
	}
	summary, err := h.Summary(c.Ctx, ref)
	if fault.CodeOf(err) == fault.NotFound {
		out.State = apitype.ServiceMissing
	}
	if err != nil {
		return out
	}
	out.State = summary.State
	out.Engine = summary.Engine
	return out
}
