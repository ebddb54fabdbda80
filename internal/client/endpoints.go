package client

import (
	"context"
	"errors"
	"net/http"
	"net/url"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
)

var (
	eventsFeature = feature{name: "listing events", namesPlatform: true, platformHint: "use kubectl events --for zaentrumaddon/NAME"}
	exportFeature = feature{name: "exporting addons", namesPlatform: true, platformHint: "use kubectl get zaentrumaddon NAME -o yaml"}
)

// Availability reports whether the server can manage chart addons.
func (c *Client) Availability(ctx context.Context) (*Response[apitype.Availability], error) {
	return c.call[apitype.Availability](ctx, request{method: http.MethodGet, path: apitype.PathAddonCharts})
}

// Create creates or updates a chart addon and suspends it for planning.
func (c *Client) Create(ctx context.Context, body apitype.CreateRequest) (*Response[apitype.WriteAnswer], error) {
	return c.call[apitype.WriteAnswer](ctx, request{method: http.MethodPost, path: apitype.PathAddonCharts, body: body})
}

// Get reads one chart addon.
func (c *Client) Get(ctx context.Context, name string) (*Response[apitype.AddonChart], error) {
	return c.call[apitype.AddonChart](ctx, request{method: http.MethodGet, path: addonPath(name)})
}

// ValuesSecrets lists the addon's values Secrets, without their data.
func (c *Client) ValuesSecrets(ctx context.Context, name string) (*Response[apitype.ValuesSecrets], error) {
	return c.call[apitype.ValuesSecrets](ctx, request{method: http.MethodGet, path: addonPath(name) + "/values-secrets"})
}

// Removal returns what deleting the addon would delete.
func (c *Client) Removal(ctx context.Context, name string) (*Response[apitype.Removal], error) {
	return c.call[apitype.Removal](ctx, request{method: http.MethodGet, path: addonPath(name) + "/removal"})
}

// Resource exports the addon's ZaentrumAddon for kubectl apply.
func (c *Client) Resource(ctx context.Context, name string) (*Response[apitype.Resource], error) {
	return c.call[apitype.Resource](ctx, request{
		method:  http.MethodGet,
		path:    addonPath(name) + "/resource",
		feature: exportFeature,
	})
}

// History lists the addon's revisions, newest first.
func (c *Client) History(ctx context.Context, name string) (*Response[apitype.History], error) {
	return c.call[apitype.History](ctx, request{
		method:  http.MethodGet,
		path:    addonPath(name) + "/history",
		feature: historyFeature,
	})
}

// Versions asks the server for the available versions of the addon's chart.
func (c *Client) Versions(ctx context.Context, name string) (*Response[apitype.ChartVersions], error) {
	return c.call[apitype.ChartVersions](ctx, request{method: http.MethodGet, path: addonPath(name) + "/versions"})
}

// EventLog lists the operator's Kubernetes events for the addon, oldest first.
func (c *Client) EventLog(ctx context.Context, name string) (*Response[apitype.EventLog], error) {
	return c.call[apitype.EventLog](ctx, request{
		method:  http.MethodGet,
		path:    addonPath(name) + "/event-log",
		feature: eventsFeature,
	})
}

// Check runs the server's diagnostics.
func (c *Client) Check(ctx context.Context) (*Response[apitype.Checks], error) {
	return c.call[apitype.Checks](ctx, request{method: http.MethodGet, path: apitype.PathCheck})
}

// Install unsuspends the addon to apply its plan. If etag is set and the plan has changed, it fails with
// fault.Conflict.
func (c *Client) Install(ctx context.Context, name, etag string) (*Response[apitype.WriteAnswer], error) {
	return c.call[apitype.WriteAnswer](ctx, request{method: http.MethodPost, path: addonPath(name) + "/install", ifMatch: etag})
}

// Discard drops the pending change by restoring the deployed revision.
func (c *Client) Discard(ctx context.Context, name string, generation int64) (*Response[apitype.WriteAnswer], error) {
	return c.action(ctx, name, "discard", generation)
}

// Suspend stops the operator from applying the addon.
func (c *Client) Suspend(ctx context.Context, name string, generation int64) (*Response[apitype.WriteAnswer], error) {
	return c.action(ctx, name, "suspend", generation)
}

// Resume unsuspends an addon that has no pending change.
func (c *Client) Resume(ctx context.Context, name string, generation int64) (*Response[apitype.WriteAnswer], error) {
	return c.action(ctx, name, "resume", generation)
}

// action posts to the addon's endpoint for verb. It fails with fault.Conflict if the addon's generation differs.
func (c *Client) action(ctx context.Context, name, verb string, generation int64) (*Response[apitype.WriteAnswer], error) {
	body := apitype.InstallRequest{Generation: &generation}
	return c.call[apitype.WriteAnswer](ctx, request{method: http.MethodPost, path: addonPath(name) + "/" + verb, body: body})
}

// Patch updates the fields that are set in body.
func (c *Client) Patch(ctx context.Context, name string, body apitype.PatchRequest) (*Response[apitype.WriteAnswer], error) {
	return c.call[apitype.WriteAnswer](ctx, request{method: http.MethodPatch, path: addonPath(name), body: body})
}

// List returns all addons, whether installed from a chart or registered by address.
func (c *Client) List(ctx context.Context) (*Response[apitype.Addons], error) {
	return c.call[apitype.Addons](ctx, request{method: http.MethodGet, path: apitype.PathAddons})
}

// ListPartial is like List, but also works while zae's database is down. The result then has a warning.
func (c *Client) ListPartial(ctx context.Context) (*Response[apitype.Addons], error) {
	query := setParameters(map[string]any{"partial": new(true)})
	return c.call[apitype.Addons](ctx, request{method: http.MethodGet, path: apitype.PathAddons, query: query})
}

// Discovery returns the sign-in settings. It sends no token.
func (c *Client) Discovery(ctx context.Context) (*Response[apitype.Discovery], error) {
	got, err := c.call[apitype.Discovery](ctx, request{method: http.MethodGet, path: apitype.PathDiscovery, anonymous: true})
	if fault.CodeOf(err) == fault.NotFound { // every zae server has this endpoint
		return nil, c.unreachable("is not a zae server: %s not found", apitype.PathDiscovery).WithCause(err).
			WithHint("%s", c.o.Instance.notFoundHint())
	}
	return got, err
}

func addonPath(name string) string { return apitype.PathAddonCharts + "/" + url.PathEscape(name) }

// AddAddress registers an addon by address, or refreshes its manifest.
func (c *Client) AddAddress(ctx context.Context, body apitype.AddressRequest) (*Response[apitype.AddressAnswer], error) {
	return c.call[apitype.AddressAnswer](ctx, request{method: http.MethodPost, path: apitype.PathAddons, body: body})
}

// RemoveAddress unregisters an addon that was added by address.
func (c *Client) RemoveAddress(ctx context.Context, name string) (*Response[apitype.DeleteAnswer], error) {
	return c.call[apitype.DeleteAnswer](ctx, request{method: http.MethodDelete, path: apitype.PathAddons + "/" + url.PathEscape(name)})
}

// Audit returns a page of the audit log. Zero arguments mean all addons, the newest entries and the default page size.
func (c *Client) Audit(ctx context.Context, addon, resource string, before int64, limit int) (*Response[apitype.Audit], error) {
	query := setParameters(map[string]any{"addon": addon, "resource": resource, "before": before, "limit": limit})
	return c.call[apitype.Audit](ctx, request{method: http.MethodGet, path: apitype.PathAudit, query: query})
}

// Me returns the caller as the server sees them.
func (c *Client) Me(ctx context.Context) (*Response[apitype.Me], error) {
	return c.call[apitype.Me](ctx, request{method: http.MethodGet, path: apitype.PathMe})
}

// Apps reads all registered apps.
func (c *Client) Apps(ctx context.Context) (*Response[apitype.Apps], error) {
	got, err := c.call[apitype.Apps](ctx, request{method: http.MethodGet, path: apitype.PathApps})
	if errors.Is(err, errors.ErrUnsupported) {
		return c.appsFromList(ctx)
	}
	return got, err
}

// Spaces lists the launchpad sections.
func (c *Client) Spaces(ctx context.Context) (*Response[[]apitype.Space], error) {
	return c.call[[]apitype.Space](ctx, request{method: http.MethodGet, path: "/api/portal/spaces"})
}
