package client

import (
	"context"
	"net/http"

	"zaentrum.io/zae/internal/apitype"
)

// Problems lists the installation's problems.
func (c *Client) Problems(ctx context.Context) (*Response[apitype.HealthProblems], error) {
	got, err := call[apitype.HealthProblems](ctx, c, request{method: http.MethodGet, path: apitype.PathProblems})
	return got, explainMissingEndpoint(err, "the list of problems", upgradeHint)
}

// Silence silences a problem.
func (c *Client) Silence(ctx context.Context, body apitype.SilenceRequest) (*Response[apitype.Silence], error) {
	got, err := call[apitype.Silence](ctx, c, request{method: http.MethodPost, path: apitype.PathSilence, body: body})
	return got, explainMissingEndpoint(err, "silences", upgradeHint)
}

// Unsilence ends the silence of a problem.
func (c *Client) Unsilence(ctx context.Context, id string) (*Response[apitype.Silence], error) {
	got, err := call[apitype.Silence](ctx, c, request{
		method: http.MethodPost,
		path:   apitype.PathUnsilence,
		body:   apitype.UnsilenceRequest{ID: id},
	})
	return got, explainMissingEndpoint(err, "silences", upgradeHint)
}

// TestNotification has the server send a test message and a heartbeat.
func (c *Client) TestNotification(ctx context.Context) (*Response[apitype.TestNotification], error) {
	got, err := call[apitype.TestNotification](ctx, c, request{method: http.MethodPost, path: apitype.PathTestNotification})
	return got, explainMissingEndpoint(err, "notifications", upgradeHint)
}
