package login

import (
	"context"
	"encoding/json"
	"net/http"

	"golang.org/x/oauth2"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
)

// IDToken returns the ID token of a token response, or "".
func IDToken(t *oauth2.Token) string {
	token, _ := t.Extra("id_token").(string)
	return token
}

// Bearer returns a copy of t whose AccessToken and Expiry are those of the bearer token for a server that reads claims
// from the given source.
func Bearer(t *oauth2.Token, claimsFrom string) (*oauth2.Token, error) {
	bearer := *t
	switch claimsFrom {
	case apitype.ClaimsFromIDToken:
		bearer.AccessToken = IDToken(t)
	case apitype.ClaimsFromUserInfo:
		bearer.AccessToken = IDToken(t) + apitype.TokenSeparator + t.AccessToken
	default:
		return t, nil
	}
	claims, ok := ParseClaims(IDToken(t))
	if !ok {
		return nil, fault.New(fault.Unauthenticated, "the issuer returned no signed ID token, which signIn.claimsFrom=%s requires", claimsFrom).
			WithHint("allow the scope openid for the client and turn off token encryption, or unset signIn.claimsFrom")
	}
	if t.Expiry.IsZero() || claims.Expires.Before(t.Expiry) {
		bearer.Expiry = claims.Expires
	}
	return &bearer, nil
}

// UserInfo returns the user's claims from the userinfo endpoint, or nil if they are unavailable. Use them for
// diagnostics only.
func (p *Provider) UserInfo(ctx context.Context, t *oauth2.Token) (claims map[string]any) {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, p.userInfo, nil)
	if err != nil || p.userInfo == "" {
		return nil
	}
	t.SetAuthHeader(req)
	res, err := p.web.client(ctx).Do(req)
	if err != nil {
		return nil
	}
	defer func() { _ = res.Body.Close() }()
	if res.StatusCode != http.StatusOK || json.NewDecoder(res.Body).Decode(&claims) != nil {
		return nil
	}
	return claims
}
