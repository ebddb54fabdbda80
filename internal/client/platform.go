package client

import (
	"bytes"
	"context"
	"encoding/json"
	"net/http"

	"zaentrum.io/zae/internal/apitype"
)

// The implementations of the API. The platform's own portal-api serves only platformCalls, and has its own
// response shapes. zae with --compat=platform is still serverZae.
const (
	serverUnknown int32 = iota
	serverZae
	serverPlatform
)

// IsPlatform reports whether the server is the platform's own portal-api rather than zae's. It is false if the server
// cannot be identified.
func (c *Client) IsPlatform(ctx context.Context) bool {
	return c.identify(ctx) == nil && c.knownPlatform()
}

func (c *Client) knownPlatform() bool { return c.server.Load() == serverPlatform }

// identify probes the server, unless an earlier response has identified it. It never assumes that a server is zae,
// because the platform may silently ignore zae's fields.
func (c *Client) identify(ctx context.Context) error {
	if c.server.Load() != serverUnknown {
		return nil
	}
	const path = apitype.PathOpenAPI + ".json"
	res, err := c.Fetch(ctx, path)
	if err != nil {
		return err
	}
	switch {
	case res.MediaType == apitype.ProblemType || bytes.Contains(res.Body, []byte(`/{name}/values-secrets"`)):
		c.server.Store(serverZae)
		return nil
	case isGatewayError(res.Status):
		return &ambiguousError{error: c.foreignError("GET "+path, res.Status, res.MediaType, ""), gateway: true}
	case res.Status >= 500 || res.Status == http.StatusTooManyRequests:
		return c.unreachable("responded to GET %s with status %d", path, res.Status)
	}
	res, err = c.Fetch(ctx, apitype.PathDiscovery)
	if err != nil {
		return err
	}
	var doc struct{ CapabilityVersion int }
	if res.Status != http.StatusOK || json.Unmarshal(res.Body, &doc) != nil || doc.CapabilityVersion == 0 {
		return c.unreachable("is not a zae server: no discovery document at %s", apitype.PathDiscovery).
			WithHint("%s", c.o.Instance.notFoundHint())
	}
	c.server.Store(serverPlatform)
	return nil
}

// appsFromList derives the apps from the addon list, because the platform has no call that lists them.
func (c *Client) appsFromList(ctx context.Context) (*Response[apitype.Apps], error) {
	list, err := c.List(ctx)
	if err != nil {
		return nil, err
	}
	got := new(Response[apitype.Apps])
	for _, addon := range list.Doc.Addons {
		if addon.Registered {
			got.Doc.Apps = append(got.Doc.Apps, apitype.App{Key: addon.Name, Addon: addon.Name, Title: addon.Title, BaseURL: "/portal/app/" + addon.Name})
		}
	}
	return got, nil
}
