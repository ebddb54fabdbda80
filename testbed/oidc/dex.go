package oidc

import (
	"net"
	"net/url"
	"slices"

	zoidc "github.com/zitadel/oidc/v3/pkg/oidc"
)

// Dex makes the provider a fake of Dex 2.45 with static users, written from its source:
//
//   - Redirect URIs match exactly, port included. A client without any may use loopback URIs and the device flow.
//   - Access tokens are ID tokens, without azp or client_id. Claims depend on the scopes.
//   - A refresh token needs offline_access, and each user has one per client.
//   - There is no revocation, logout or client credentials grant, and CORS is a server-wide setting.
type Dex struct {
	// AllowedOrigins is web.allowedOrigins.
	AllowedOrigins []string
}

const dexDeviceCallback = "/device/callback"

func dexAllowsRedirect(c Client, uri string) bool {
	if len(c.RedirectURIs) > 0 || c.Secret != "" {
		return slices.Contains(c.RedirectURIs, uri)
	}
	u, err := url.Parse(uri)
	if err != nil {
		return false
	}
	loopback := u.Hostname() == "localhost" || net.ParseIP(u.Hostname()).IsLoopback()
	return uri == dexDeviceCallback || (u.Scheme == "http" && loopback)
}

// dexClaims reduces the claims of a token to those that Dex issues.
func dexClaims(s *session, all map[string]any) map[string]any {
	claims := map[string]any{"aud": s.client.ID}
	for _, name := range []string{"iss", "sub", "exp", "iat", "nonce", "at_hash", "c_hash"} {
		if value, ok := all[name]; ok {
			claims[name] = value
		}
	}
	for _, scope := range s.scopes {
		switch scope {
		case zoidc.ScopeProfile:
			claims["name"] = s.user.Name
			if s.user.Username != "" {
				claims["preferred_username"] = s.user.Username
			}
		case zoidc.ScopeEmail:
			claims["email"], claims["email_verified"] = s.user.Email, true
		case "groups":
			claims["groups"] = s.user.Roles
		}
	}
	return claims
}

// dexIssuesRefresh reports whether a session gets a refresh token, and if so ends the user's other sessions at the same
// client. The caller holds mu.
func (p *Provider) dexIssuesRefresh(s *session) bool {
	if !slices.Contains(s.scopes, zoidc.ScopeOfflineAccess) {
		return false
	}
	for _, other := range p.refresh {
		if other != s && other.user.Name == s.user.Name && other.client.ID == s.client.ID {
			other.ended = true
		}
	}
	return true
}
