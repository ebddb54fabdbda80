package client

import (
	"context"
	"net/http"

	"zaentrum.io/zae/internal/apitype"
)

var previewsFeature = feature{
	name:          "previews",
	hint:          upgradeHint,
	namesPlatform: true,
	platformHint:  "run zae addon add or zae addon upgrade with --plan-only instead; this stores the change and suspends the addon",
}

// Preview plans a change without storing it. A refused plan is a result, not an error. It fails with
// fault.Unavailable if the server does not support previews.
func (c *Client) Preview(ctx context.Context, body apitype.PreviewRequest) (*Response[apitype.Preview], error) {
	return c.call[apitype.Preview](ctx, request{
		method:  http.MethodPost,
		path:    apitype.PathPreviews,
		body:    body,
		feature: previewsFeature,
	})
}
