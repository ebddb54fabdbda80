package client

import (
	"context"
	"net/http"
	"net/url"

	"zaentrum.io/zae/internal/apitype"
)

var tokensFeature = feature{name: "API tokens", hint: upgradeHint}

// Tokens lists the API tokens of all admins.
func (c *Client) Tokens(ctx context.Context) (*Response[apitype.Tokens], error) {
	return c.call[apitype.Tokens](ctx, request{method: http.MethodGet, path: apitype.PathTokens, feature: tokensFeature})
}

// CreateToken creates an API token, and returns it with its secret.
func (c *Client) CreateToken(ctx context.Context, body apitype.TokenRequest) (*Response[apitype.Token], error) {
	r := request{method: http.MethodPost, path: apitype.PathTokens, body: body, returnsSecret: true, feature: tokensFeature}
	return c.call[apitype.Token](ctx, r)
}

// RevokeToken revokes an API token by name or ID.
func (c *Client) RevokeToken(ctx context.Context, ref string) (*Response[apitype.Token], error) {
	return c.call[apitype.Token](ctx, request{
		method:  http.MethodDelete,
		path:    apitype.PathTokens + "/" + url.PathEscape(ref),
		feature: tokensFeature,
	})
}

// StartSignIn exchanges the client's new ID token of the bundled provider, with its access token, for a token that lasts.
func (c *Client) StartSignIn(ctx context.Context, accessToken string) (*Response[apitype.NewSignIn], error) {
	body := apitype.SignInRequest{AccessToken: accessToken}
	r := request{method: http.MethodPost, path: apitype.PathSignIns, body: body, returnsSecret: true}
	return c.call[apitype.NewSignIn](ctx, r)
}

// EndSignIn ends the sign-in of the client's token.
func (c *Client) EndSignIn(ctx context.Context) error {
	_, err := c.call[apitype.SessionsEnded](ctx, request{
		method: http.MethodDelete,
		path:   apitype.PathSignIns + "/" + apitype.CurrentSignIn,
	})
	return err
}
