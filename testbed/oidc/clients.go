package oidc

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/zitadel/oidc/v3/pkg/op"

	zoidc "github.com/zitadel/oidc/v3/pkg/oidc"
)

// User is an account at the provider.
type User struct {
	Name     string // on the login page
	Username string // preferred_username; Name if empty
	Subject  string // sub; derived from Name if empty
	Email    string
	FullName string
	Roles    []string // realm_access.roles
	// Description explains on the login page what the roles permit.
	Description string
}

func (u User) claims() map[string]any {
	claims := map[string]any{"sub": u.Subject, "preferred_username": cmp.Or(u.Username, u.Name)}
	if u.Email != "" {
		claims["email"], claims["email_verified"] = u.Email, true
	}
	if u.FullName != "" {
		claims["name"] = u.FullName
	}
	return claims
}

// DefaultUsers are an admin, an ordinary user and a user with read-only access to the settings.
func DefaultUsers() []User {
	return []User{{
		Name: "admin", Email: "admin@zaentrum.test", FullName: "Ada Admin", Roles: []string{"zaentrum-admin", "user"},
		Description: "Installs, changes and removes addons and services. Start here.",
	}, {
		Name: "viewer", Email: "viewer@zaentrum.test", FullName: "Vera Viewer", Roles: []string{"user"},
		Description: "Has no role in zae: opens applications, but not the settings.",
	}, {
		Name: "auditor", Email: "auditor@zaentrum.test", FullName: "Audrey Auditor", Roles: []string{"zaentrum-addon-viewer", "user"},
		Description: "Has zae's viewer role: reads the settings, except for values and logs.",
	}}
}

// Client is an OAuth client.
type Client struct {
	ID string
	// Secret makes the client confidential. A public one has to use PKCE.
	Secret string
	// Grants are the allowed grant types.
	Grants []zoidc.GrantType
	// RedirectURIs may contain the globs * and **.
	RedirectURIs []string
	// Roles apply to the client credentials grant.
	Roles []string
}

// CISecret is the secret of the client ci.
const CISecret = "ci-secret"

// DefaultClients returns the CLI (zae), the settings page (zaentrum-web), a client whose tokens must never grant admin
// access (media-player), and a confidential client (ci).
func DefaultClients() []Client {
	loopback := []string{"http://127.0.0.1:*/**", "http://localhost:*/**", "http://127.0.0.1/**", "http://localhost/**"}
	return []Client{{
		ID:           "zae",
		Grants:       []zoidc.GrantType{zoidc.GrantTypeCode, zoidc.GrantTypeDeviceCode, zoidc.GrantTypeRefreshToken},
		RedirectURIs: loopback,
	}, {
		ID:           "zaentrum-web",
		Grants:       []zoidc.GrantType{zoidc.GrantTypeCode, zoidc.GrantTypeRefreshToken},
		RedirectURIs: append([]string{"http*://zaentrum.localhost/**", "http*://zaentrum.localhost:*/**", "https://*.zae.test/**"}, loopback...),
	}, {
		ID:           "media-player",
		Grants:       []zoidc.GrantType{zoidc.GrantTypeCode, zoidc.GrantTypeDeviceCode, zoidc.GrantTypeRefreshToken},
		RedirectURIs: loopback,
	}, {
		ID:     "ci",
		Secret: CISecret,
		Grants: []zoidc.GrantType{zoidc.GrantTypeClientCredentials},
		Roles:  []string{"zaentrum-admin"},
	}}
}

// serviceAccount returns the client's own user, named as in Keycloak.
func (c Client) serviceAccount() User {
	name := "service-account-" + strings.ToLower(c.ID)
	return User{Name: name, Subject: subject(name), Roles: c.Roles}
}

func (c Client) allows(g zoidc.GrantType) bool { return slices.Contains(c.Grants, g) }

// libraryClient adapts Client to op.Client.
type libraryClient struct{ c Client }

var _ op.HasRedirectGlobs = libraryClient{}

func (l libraryClient) GetID() string                        { return l.c.ID }
func (l libraryClient) RedirectURIs() []string               { return l.c.RedirectURIs }
func (l libraryClient) RedirectURIGlobs() []string           { return l.c.RedirectURIs }
func (l libraryClient) PostLogoutRedirectURIs() []string     { return l.c.RedirectURIs }
func (l libraryClient) PostLogoutRedirectURIGlobs() []string { return l.c.RedirectURIs }
func (l libraryClient) ResponseTypes() []zoidc.ResponseType {
	return []zoidc.ResponseType{zoidc.ResponseTypeCode}
}
func (l libraryClient) GrantTypes() []zoidc.GrantType       { return l.c.Grants }
func (l libraryClient) LoginURL(id string) string           { return loginPath + "?id=" + id }
func (l libraryClient) AccessTokenType() op.AccessTokenType { return op.AccessTokenTypeJWT }
func (l libraryClient) IDTokenLifetime() time.Duration      { return 0 }
func (l libraryClient) DevMode() bool                       { return true } // plain http
func (l libraryClient) IsScopeAllowed(string) bool          { return true }
func (l libraryClient) IDTokenUserinfoClaimsAssertion() bool {
	return true
}
func (l libraryClient) ClockSkew() time.Duration { return 0 }
func (l libraryClient) RestrictAdditionalIdTokenScopes() func([]string) []string { //nolint:revive // op.Client's name
	return func(s []string) []string { return s }
}
func (l libraryClient) RestrictAdditionalAccessTokenScopes() func([]string) []string {
	return func(s []string) []string { return s }
}
func (l libraryClient) ApplicationType() op.ApplicationType {
	if l.c.Secret != "" {
		return op.ApplicationTypeWeb
	}
	return op.ApplicationTypeUserAgent
}
func (l libraryClient) AuthMethod() zoidc.AuthMethod {
	if l.c.Secret != "" {
		return zoidc.AuthMethodBasic
	}
	return zoidc.AuthMethodNone
}
