package client

import (
	"context"
	"net/http"

	"zaentrum.io/zae/internal/apitype"
)

var silencesFeature = feature{name: "silences", hint: upgradeHint}

// Problems lists the installation's problems.
func (c *Client) Problems(ctx context.Context) (*Response[apitype.HealthProblems], error) {
	return c.call[apitype.HealthProblems](ctx, request{
		method:  http.MethodGet,
		path:    apitype.PathProblems,
		feature: feature{name: "the list of problems", hint: upgradeHint},
	})
}

// Silence silences a problem.
func (c *Client) Silence(ctx context.Context, body apitype.SilenceRequest) (*Response[apitype.Silence], error) {
	return c.call[apitype.Silence](ctx, request{
		method:  http.MethodPost,
		path:    apitype.PathSilence,
		body:    body,
		feature: silencesFeature,
	})
}

// Unsilence ends the silence of a problem.
func (c *Client) Unsilence(ctx context.Context, id string) (*Response[apitype.Silence], error) {
	return c.call[apitype.Silence](ctx, request{
		method:  http.MethodPost,
		path:    apitype.PathUnsilence,
		body:    apitype.UnsilenceRequest{ID: id},
		feature: silencesFeature,
	})
}

// TestNotification has the server send a test message and a heartbeat.
func (c *Client) TestNotification(ctx context.Context) (*Response[apitype.TestNotification], error) {
	return c.call[apitype.TestNotification](ctx, request{
		method:  http.MethodPost,
		path:    apitype.PathTestNotification,
		feature: feature{name: "notifications", hint: upgradeHint},
	})
}
