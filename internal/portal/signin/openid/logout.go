package openid

import (
	"context"

	"github.com/go-jose/go-jose/v4"
	"github.com/go-jose/go-jose/v4/jwt"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/route"
)

// LogoutPath is the endpoint for RP-Initiated Logout 1.0, on the addon's host.
const LogoutPath = route.OIDCPath + "/logout"

// IsLogoutHint reports whether an ID token, which may have expired, was issued to this addon for the user of a session.
func (p *Provider) IsLogoutHint(ctx context.Context, addon *v1alpha1.ZaentrumAddon, idToken, secret string) bool {
	parsed, err := jwt.ParseSigned(idToken, []jose.SignatureAlgorithm{jose.RS256})
	if err != nil {
		return false
	}
	user, _ := p.sessions.User(ctx, addon, secret)
	if user == nil {
		return false
	}
	var claims jwt.Claims
	if key, err := p.key.get(ctx); err != nil || parsed.Claims(key.Public(), &claims) != nil {
		return false
	}
	return claims.Issuer == p.sessions.Apps.OIDCIssuer(addon.Name) && claims.Subject == user.OpenIDSubject
}
