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

	server, err := c.probeOpenAPI(ctx)
	if err != nil {
		return err
	}
	if server == serverPlatform {
		if err := c.probeDiscovery(ctx); err != nil {
			return err
		}
		// The first response may have been a proxy's 404, during an outage that has just ended.
		if server, err = c.probeOpenAPI(ctx); err != nil {
			return err
		}
	}

	c.server.Store(server)
	c.answered.Store(true)
	return nil
}

// probeOpenAPI returns serverZae if the server has zae's OpenAPI document, and otherwise serverPlatform.
func (c *Client) probeOpenAPI(ctx context.Context) (int32, error) {
	res, err := c.probe(ctx, apitype.PathOpenAPI+".json")
	if err != nil {
		return serverUnknown, err
	}
	if res.MediaType == apitype.ProblemType || bytes.Contains(res.Body, []byte(`/{name}/values-secrets"`)) {
		return serverZae, nil
	}
	return serverPlatform, nil
}

// probeDiscovery fails unless the server has a discovery document.
func (c *Client) probeDiscovery(ctx context.Context) error {
	res, err := c.probe(ctx, apitype.PathDiscovery)
	if err != nil {
		return err
	}

	var doc struct{ CapabilityVersion int }
	if res.Status != http.StatusOK || json.Unmarshal(res.Body, &doc) != nil || doc.CapabilityVersion == 0 {
		missing := c.unreachable("is not a zae server: no discovery document at %s", apitype.PathDiscovery).
			WithHint("%s", c.o.Instance.notFoundHint())
		return c.classifyResponse(missing, res.Status, res.header)
	}
	return nil
}

// probe is like Fetch, but also fails for a response that indicates an outage.
func (c *Client) probe(ctx context.Context, path string) (*RawResponse, error) {
	res, err := c.Fetch(ctx, path)
	if err != nil {
		return nil, classifyConnection(err, true)
	}

	unavailable := res.Status >= http.StatusInternalServerError || res.Status == http.StatusTooManyRequests
	fromZae := res.MediaType == apitype.ProblemType && !isProxyProblem(res.Status, res.Body)
	if unavailable && !fromZae {
		outage := c.foreignError("GET "+path, res.Status, res.MediaType, "")
		return nil, c.classifyResponse(outage, res.Status, res.header)
	}
	return res, nil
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
			got.Doc.Apps = append(got.Doc.Apps, apitype.App{
				Key:     addon.Name,
				Addon:   addon.Name,
				Title:   addon.Title,
				BaseURL: "/portal/app/" + addon.Name,
			})
		}
	}
	return got, nil
}
