package client

import (
	"context"
	"net/http"

	"zaentrum.io/zae/internal/apitype"
)

var historyFeature = feature{
	name:          "revision history",
	namesPlatform: true,
	platformHint:  "to roll back, run zae addon upgrade with the previous --version and values",
}

// Rollback returns the patch that restores a revision, or the previous healthy one if revision is 0. keepSecrets
// requires apitype.FeatureCarryOver.
func (c *Client) Rollback(ctx context.Context, name string, revision int64, keepSecrets bool) (*Response[apitype.Rollback], error) {
	query := setParameters(map[string]any{"revision": revision, "keepSecrets": keepSecrets})
	return c.call[apitype.Rollback](ctx, request{
		method:  http.MethodGet,
		path:    addonPath(name) + "/rollback",
		query:   query,
		feature: historyFeature,
	})
}

// InstallAtomic is like Install, and has the server undo the install unless the addon becomes healthy. The server must
// have apitype.FeatureAtomic.
func (c *Client) InstallAtomic(ctx context.Context, name, etag string, o apitype.AtomicOptions) (*Response[apitype.WriteAnswer], error) {
	body := apitype.InstallRequest{Atomic: &o}
	return c.call[apitype.WriteAnswer](ctx, request{
		method:  http.MethodPost,
		path:    addonPath(name) + "/install",
		body:    body,
		ifMatch: etag,
	})
}
