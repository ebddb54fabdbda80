package client

import (
	"context"
	"errors"
	"net/http"

	"zaentrum.io/zae/internal/apitype"
)

// Preview plans a change without storing it. A refused plan is a result, not an error. It fails with
// fault.Unavailable if the server does not support previews.
func (c *Client) Preview(ctx context.Context, body apitype.PreviewRequest) (*Response[apitype.Preview], error) {
	got, err := call[apitype.Preview](ctx, c, request{method: http.MethodPost, path: apitype.PathPreviews, body: body})
	if errors.Is(err, errUnknownEndpoint) { // the platform's error has its own hint
		return nil, explainMissingEndpoint(err, "previews", upgradeHint)
	}
	return got, err
}
