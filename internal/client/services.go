package client

import (
	"context"
	"net/http"
	"net/url"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
)

var (
	servicesFeature     = feature{name: "services and bindings", namesPlatform: true}
	capabilitiesFeature = feature{name: "capabilities", namesPlatform: true}
)

// WriteOptions selects between planning a change and applying it.
type WriteOptions struct {
	DryRun bool
	// Confirm is the confirmation token that a dry run returned. It is required to delete data.
	Confirm string
}

func (o WriteOptions) query() url.Values {
	return setParameters(map[string]any{"dryRun": o.DryRun, "confirm": o.Confirm})
}

// Services lists the platform services.
func (c *Client) Services(ctx context.Context) (*Response[apitype.ServiceList], error) {
	return c.call[apitype.ServiceList](ctx, request{
		method:  http.MethodGet,
		path:    apitype.PathServices,
		feature: servicesFeature,
	})
}

// Service reads one service.
func (c *Client) Service(ctx context.Context, ref servicesv1.Ref) (*Response[apitype.Service], error) {
	return c.call[apitype.Service](ctx, request{method: http.MethodGet, path: servicePath(ref), feature: servicesFeature})
}

// CreateService creates a service. It fails with fault.NameTaken if the service already exists.
func (c *Client) CreateService(
	ctx context.Context,
	ref servicesv1.Ref,
	spec map[string]any,
	o WriteOptions,
) (*Response[apitype.ServiceChange], error) {
	body := apitype.CreateServiceRequest{Kind: ref.Kind.Alias(), Name: ref.Name, Spec: spec}
	return c.call[apitype.ServiceChange](ctx, request{
		method:  http.MethodPost,
		path:    apitype.PathServices,
		query:   o.query(),
		body:    body,
		feature: servicesFeature,
	})
}

// PatchService merges spec into a service's spec. A nil value removes a field.
func (c *Client) PatchService(
	ctx context.Context,
	ref servicesv1.Ref,
	spec map[string]any,
	o WriteOptions,
) (*Response[apitype.ServiceChange], error) {
	body := apitype.PatchServiceRequest{Spec: spec}
	return c.call[apitype.ServiceChange](ctx, request{
		method:  http.MethodPatch,
		path:    servicePath(ref),
		query:   o.query(),
		body:    body,
		feature: servicesFeature,
	})
}

// DeleteService starts deleting a service. It fails with fault.PlanBlocked if the service is in use.
func (c *Client) DeleteService(ctx context.Context, ref servicesv1.Ref, o WriteOptions) (*Response[apitype.ServiceChange], error) {
	return c.call[apitype.ServiceChange](ctx, request{
		method:  http.MethodDelete,
		path:    servicePath(ref),
		query:   o.query(),
		feature: servicesFeature,
	})
}

// Capabilities lists the operators in the catalog.
func (c *Client) Capabilities(ctx context.Context) (*Response[apitype.CapabilityList], error) {
	return c.call[apitype.CapabilityList](ctx, request{
		method:  http.MethodGet,
		path:    apitype.PathCapabilities,
		feature: capabilitiesFeature,
	})
}

// Capability reads the state of one operator.
func (c *Client) Capability(ctx context.Context, id string) (*Response[servicesv1.CapabilityStatus], error) {
	return c.call[servicesv1.CapabilityStatus](ctx, request{
		method:  http.MethodGet,
		path:    capabilityPath(id),
		feature: capabilitiesFeature,
	})
}

// HandOverCapability asks the controller to give up ownership of an operator's Helm release.
func (c *Client) HandOverCapability(ctx context.Context, id string, o WriteOptions) (*Response[apitype.CapabilityClaim], error) {
	return c.call[apitype.CapabilityClaim](ctx, request{
		method:  http.MethodPost,
		path:    capabilityPath(id) + "/hand-over",
		query:   o.query(),
		feature: capabilitiesFeature,
	})
}

// ClaimCapability asks the controller to take ownership of an operator's Helm release.
func (c *Client) ClaimCapability(ctx context.Context, id string, o WriteOptions) (*Response[apitype.CapabilityClaim], error) {
	return c.call[apitype.CapabilityClaim](ctx, request{
		method:  http.MethodPost,
		path:    capabilityPath(id) + "/claim",
		query:   o.query(),
		feature: capabilitiesFeature,
	})
}

func servicePath(ref servicesv1.Ref) string {
	return apitype.PathServices + "/" + ref.Kind.Alias() + "/" + url.PathEscape(ref.Name)
}

func capabilityPath(id string) string { return apitype.PathCapabilities + "/" + url.PathEscape(id) }
