package services

import (
	"cmp"
	"context"
	"fmt"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/cluster"
	"zaentrum.io/zae/internal/portal/httpx"
	"zaentrum.io/zae/internal/portal/idempotency"
	"zaentrum.io/zae/internal/service/serviceplan"
)

// Capabilities serves GET /api/portal/capabilities.
func (h *Handlers) Capabilities(c *httpx.Call, _ httpx.Empty) (apitype.CapabilityList, error) {
	out := apitype.CapabilityList{Capabilities: []servicesv1.CapabilityStatus{}}
	all, err := h.capabilities(c.Ctx)
	for _, item := range all {
		out.Capabilities = append(out.Capabilities, item.Status)
	}
	return out, err
}

// Capability serves GET /api/portal/capabilities/{name}.
func (h *Handlers) Capability(c *httpx.Call, _ httpx.Empty) (servicesv1.CapabilityStatus, error) {
	item, err := h.capability(c.Ctx, c.Name)
	return item.Status, err
}

// Claim serves POST /api/portal/capabilities/{name}/claim. It leaves the work to the controller, because a Helm release
// is stored in a Secret, which portal-api does not read.
func (h *Handlers) Claim(c *httpx.Call, _ httpx.Empty) (apitype.CapabilityClaim, error) {
	return h.requestOwnership(c, servicesv1.AnnotationClaim, planClaim)
}

// HandOver serves POST /api/portal/capabilities/{name}/hand-over, in the same way as Claim.
func (h *Handlers) HandOver(c *httpx.Call, _ httpx.Empty) (apitype.CapabilityClaim, error) {
	return h.requestOwnership(c, servicesv1.AnnotationHandOver, planHandOver)
}

type ownershipPlanner func(servicesv1.CapabilityStatus) (serviceplan.Plan, error)

func (h *Handlers) requestOwnership(c *httpx.Call, annotation string, plan ownershipPlanner) (out apitype.CapabilityClaim, _ error) {
	dryRun, err := parseDryRun(c)
	if err != nil {
		return out, err
	}
	item, err := h.capability(c.Ctx, c.Name)
	if err != nil {
		return out, err
	}
	if out.Plan, err = plan(item.Status); err != nil {
		return out, err
	}
	out.Plan.Warnings = append(out.Plan.Warnings, h.controllerWarnings(c.Ctx)...)
	if dryRun || len(out.Plan.Steps) == 0 {
		return out, nil
	}
	out.Request = idempotency.NewSuffix()
	patch := client.MergeFrom(item.DeepCopy())
	metav1.SetMetaDataAnnotation(&item.ObjectMeta, annotation, out.Request)
	if err := h.Cluster.API.Patch(c.WriteCtx, &item, patch, cluster.FieldManager); err != nil {
		return out, cluster.Services.Fault(err, "claim capabilities")
	}
	return out, nil
}

func planClaim(c servicesv1.CapabilityStatus) (serviceplan.Plan, error) {
	plan := serviceplan.Plan{Steps: []serviceplan.Step{}}
	add := func(action serviceplan.Action, detail string) {
		plan.Steps = append(plan.Steps, serviceplan.Step{Action: action, Kind: serviceplan.KindCapability, Name: c.Name, Detail: detail})
	}
	switch {
	case c.Provenance == servicesv1.ProvenanceOwned:
		return plan, nil
	case c.Reason == servicesv1.ReasonAdoptedMissing:
		add(serviceplan.Install, "version "+c.BundledChartVersion+", in place of the adopted installation that has disappeared")
		return plan, nil
	case !c.Claimable:
		return plan, fault.New(fault.PlanBlocked, "capability %s is %s and cannot be claimed", c.Name, c.Provenance).
			WithHint("only a Helm release with the catalog's chart, name and namespace can be claimed, and only if no other tool manages it")
	}
	add("claim", fmt.Sprintf("Helm release %s/%s", c.ReleaseNamespace, c.ReleaseName))
	if c.Consumers == 0 {
		add(serviceplan.Uninstall, "no service needs it; kept only if other resources use it")
	}
	plan.Warnings = []string{fmt.Sprintf("zae may upgrade this release to %s, and uninstalls it when no service needs it", c.BundledChartVersion)}
	return plan, nil
}

func planHandOver(c servicesv1.CapabilityStatus) (serviceplan.Plan, error) {
	plan := serviceplan.Plan{Steps: []serviceplan.Step{}}
	switch c.Provenance {
	case servicesv1.ProvenanceAdopted:
	case servicesv1.ProvenanceOwned:
		plan.Steps = append(plan.Steps, serviceplan.Step{
			Action: serviceplan.HandOver,
			Kind:   serviceplan.KindCapability,
			Name:   c.Name,
			Detail: fmt.Sprintf("Helm release %s/%s keeps running; zae no longer repairs, upgrades or uninstalls it", c.ReleaseNamespace, c.ReleaseName),
		})
		for _, id := range c.Prerequisites {
			plan.Warnings = append(plan.Warnings, fmt.Sprintf("%s no longer counts as a consumer of %s; if zae owns that, hand it over first", c.Name, id))
		}
	default:
		return plan, fault.New(fault.PlanBlocked, "capability %s is %s and cannot be handed over", c.Name, c.Provenance)
	}
	return plan, nil
}

func (h *Handlers) capabilities(ctx context.Context) ([]servicesv1.Capability, error) {
	var list servicesv1.CapabilityList
	if err := h.Cluster.API.List(ctx, &list); err != nil {
		return nil, cluster.Services.Fault(err, "list capabilities")
	}
	for i, item := range list.Items { // a new Capability has no status yet
		list.Items[i].Status.Name = item.Name
		list.Items[i].Status.Provenance = cmp.Or(item.Status.Provenance, servicesv1.ProvenanceIndeterminate)
	}
	return list.Items, nil
}

func (h *Handlers) capability(ctx context.Context, name string) (servicesv1.Capability, error) {
	all, err := h.capabilities(ctx)
	if err != nil {
		return servicesv1.Capability{}, err
	}
	for _, item := range all {
		if item.Name == name {
			return item, nil
		}
	}
	return servicesv1.Capability{}, fault.New(fault.NotFound, "capability %s not found", name).
		WithHint("see: zae capability list")
}
