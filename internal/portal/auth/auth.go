// Package auth verifies OpenID Connect bearer tokens and decides who is an admin or a viewer.
package auth

import (
	"cmp"
	"context"
	"errors"
	"log/slog"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/go-jose/go-jose/v4"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/login"
	"zaentrum.io/zae/internal/portal/store"
	"zaentrum.io/zae/internal/portal/timing"
	"zaentrum.io/zae/internal/telemetry"
)

// Config selects which tokens are trusted and which of them grant admin access.
type Config struct {
	// Issuer is the OpenID issuer URL. If empty, no token is accepted.
	Issuer string
	// ClientID is the CLI's OAuth client ID, published through discovery. Default zae.
	ClientID string
	// WebClient is the settings page's OAuth client ID. Default zaentrum-web.
	WebClient string
	// CLIRedirectURI optionally replaces the CLI's loopback redirect URI. It is published through discovery.
	CLIRedirectURI string
	// ClaimsFrom is one of the apitype.ClaimsFrom constants. Empty means the access token.
	ClaimsFrom string
	// Scopes lists the scopes that the CLI and the settings page request. If empty, they use openid and profile.
	Scopes []string
	// AudienceAsClient treats a token's only audience as its client if it has neither azp nor client_id, as with Dex.
	// It is opt-in because such a token cannot be distinguished from an ID token.
	AudienceAsClient bool
	// Audience, when set, must be in a token's aud.
	Audience string
	// Clients lists the clients (azp, else client_id) whose tokens may grant a role. Default ClientID and
	// WebClient.
	Clients []string
	// ServiceAccounts lists the machine clients that may be admins, by client id or token subject.
	ServiceAccounts []string
	// RoleClaim is the dotted path of the claim that lists roles. Default realm_access.roles.
	RoleClaim string
	// UsernameClaim is the dotted path of the claim that new users' names come from. By default, it is
	// preferred_username, else the email address, else the subject.
	UsernameClaim string
	// AdminRole defaults to zaentrum-admin.
	AdminRole string
	// ViewerRole grants read access without values, previews or logs. If empty, there are no viewers.
	ViewerRole string
	// Transport optionally overrides the transport for requests to the issuer.
	Transport http.RoundTripper
	// Log optionally receives the cause of issuer failures.
	Log *slog.Logger
	// Timeouts defaults to those of timing.Default.
	Timeouts timing.Timeouts
}

func (a Config) withDefaults() Config {
	a.ClientID = cmp.Or(a.ClientID, "zae")
	a.WebClient = cmp.Or(a.WebClient, "zaentrum-web")
	a.RoleClaim = cmp.Or(a.RoleClaim, "realm_access.roles")
	a.AdminRole = cmp.Or(a.AdminRole, "zaentrum-admin")
	a.Timeouts = cmp.Or(a.Timeouts, timing.Default.Timeouts)
	if len(a.Scopes) > 0 && !slices.Contains(a.Scopes, "openid") {
		a.Scopes = append([]string{"openid"}, a.Scopes...)
	}
	if len(a.Clients) == 0 {
		a.Clients = slices.Compact([]string{a.ClientID, a.WebClient})
	}
	return a
}

func (a Config) usesIDTokens() bool {
	return a.ClaimsFrom == apitype.ClaimsFromIDToken || a.ClaimsFrom == apitype.ClaimsFromUserInfo
}

const maxToken = 32 << 10

// algorithms lists the accepted signature algorithms, all asymmetric.
var algorithms = []jose.SignatureAlgorithm{
	jose.RS256, jose.RS384, jose.RS512, jose.PS256, jose.PS384, jose.PS512, jose.ES256, jose.ES384, jose.ES512, jose.EdDSA,
}

func algorithmNames() (names []string) {
	for _, algorithm := range algorithms {
		names = append(names, string(algorithm))
	}
	return names
}

// ErrRevoked is for CurrentGroups to return.
var ErrRevoked = invalidToken("the user's password was reset, or the user was removed")

// Authenticator identifies and authorizes callers.
type Authenticator struct {
	Config Config
	// Resolve returns the present rights of a credential's account, or refuses it.
	Resolve func(context.Context, Credential) (*Person, error)
	// CurrentGroups optionally replaces the claim groups of each token, or refuses the token.
	CurrentGroups func(subject string, groups []string) ([]string, error)
	issuer        *issuer
}

// New validates the configuration. It does not contact the issuer.
func New(a Config, now func() time.Time, tracing *telemetry.Tracing) (*Authenticator, error) {
	a = a.withDefaults()
	if a.Issuer != "" {
		if u, err := url.Parse(a.Issuer); err != nil || u.Host == "" || !isHTTP(u) {
			return nil, errors.New("the issuer must be an http or https URL")
		}
	}
	if a.ClaimsFrom != "" && a.ClaimsFrom != apitype.ClaimsFromAccessToken && !a.usesIDTokens() {
		return nil, errors.New("the source of claims must be access-token, id-token or userinfo")
	}
	if _, err := login.ParseRedirectURI(a.CLIRedirectURI); err != nil {
		return nil, err
	}
	return &Authenticator{Config: a, issuer: newIssuer(a, now, tracing)}, nil
}

// Close waits for background key refreshes and closes idle connections.
func (a *Authenticator) Close() { a.issuer.close() }

// BrowserOrigins returns the origins that the settings page must be able to reach to sign in.
func (a *Authenticator) BrowserOrigins(ctx context.Context) []string {
	return a.issuer.browserOrigins(ctx)
}

// Check reports the issuer's health.
func (a *Authenticator) Check(ctx context.Context) apitype.Check {
	switch {
	case a.Config.Issuer == "":
		return apitype.Check{Note: "sign-in is unavailable: no issuer is configured"}
	case a.issuer.loadVerifier(ctx) == nil:
		return apitype.Check{Note: "the issuer is unreachable: " + a.issuer.failure.cause()}
	case a.issuer.keyFetchFailed():
		return apitype.Check{Note: errNoKeys.Error() + ": " + a.issuer.failure.cause()}
	}
	return apitype.Check{OK: true}
}

// Caller is the identity in a verified token.
type Caller struct {
	Subject string
	Client  string // azp, else client_id
	Name    string // preferred_username, else name or email; for display only, since users can change it
	Expires time.Time
	// Viewer is true for a caller who has the viewer role and is not an admin.
	Viewer bool
	// APIToken is set if the caller sent one.
	APIToken *store.Credential
	// Person is nil for an API token or a machine.
	Person *Person
}

// Key identifies one user of one client, or one service account.
func (c Caller) Key() string { return c.Client + "\n" + c.Subject }

// RequireAdmin is like Authenticate, but also requires admin access. For a caller without it, it returns both the
// caller and fault.Forbidden.
func (a *Authenticator) RequireAdmin(ctx context.Context, r *http.Request) (Caller, error) {
	who, err := a.verify(ctx, r)
	if err != nil {
		return Caller{}, err
	}
	if who.Viewer {
		return who.Caller, forbidden("the viewer role cannot make changes or read values, previews or logs", "sign in as an admin")
	}
	return who.Caller, a.checkAdmin(who)
}

// Authenticate returns the caller. It fails with fault.Unauthenticated if the token is missing or invalid, and with
// fault.SignIn if the issuer is unavailable.
func (a *Authenticator) Authenticate(ctx context.Context, r *http.Request) (Caller, error) {
	who, err := a.verify(ctx, r)
	return who.Caller, err
}

// verified is a credential together with its account.
type verified struct {
	Caller
	presented
	user *Person
}

func (v verified) has(role string) bool {
	return role != "" && !v.Untrusted && slices.Contains(v.user.Roles, role)
}

func (v verified) isAdmin(c Config) bool { return v.has(c.AdminRole) && !v.Viewer }

func (a *Authenticator) verify(ctx context.Context, r *http.Request) (verified, error) {
	p, err := a.read(ctx, r)
	if err != nil {
		return verified{}, err
	}

	user, err := a.personOf(ctx, p.Credential)
	if err != nil {
		return verified{}, err
	}

	v := verified{
		presented: p,
		user:      user,
		Subject:   user.Subject,
		Client:    user.Client,
		Name:      user.Username,
		Expires:   user.Expires,
		APIToken:  user.APIToken,
	}

	if user.APIToken == nil && !p.Machine {
		v.Person = user
	}

	admin := v.has(a.Config.AdminRole)
	v.Viewer = !admin && v.has(a.Config.ViewerRole)
	switch {
	case p.claims != nil:
		v.Name = displayName(p.claims)
	case v.APIToken != nil:
		v.Name += " (token " + v.APIToken.Name + ")"
		v.Viewer = v.Viewer || (admin && v.APIToken.Role != apitype.TokenAdmin)
	}

	return v, nil
}

func (a *Authenticator) personOf(ctx context.Context, c Credential) (*Person, error) {
	if c.Token != nil && exact(c.Token.Subject) == "" { // an account needs a subject
		return c.Token.WithoutAccount(), nil
	}
	return a.Resolve(ctx, c)
}

func (a *Authenticator) verifyToken(ctx context.Context, raw string) (presented, error) {
	if a.Config.Issuer == "" {
		return presented{}, issuerUnavailable("sign-in is unavailable: no issuer is configured")
	}

	var accessToken string
	if a.Config.ClaimsFrom == apitype.ClaimsFromUserInfo {
		raw, accessToken, _ = strings.Cut(raw, apitype.TokenSeparator)
	}

	token, claims, err := a.issuer.verify(ctx, raw)
	if err != nil {
		return presented{}, err
	}
	if err := a.checkPurpose(claims); err != nil {
		return presented{}, err
	}
	if accessToken != "" {
		if err := a.issuer.addUserInfo(ctx, claims, accessToken); err != nil {
			return presented{}, err
		}
	}

	if a.CurrentGroups != nil {
		if claims["groups"], err = a.CurrentGroups(token.Subject, stringsAt(claims, "groups")); err != nil {
			return presented{}, err
		}
	}

	stated := a.tokenOf(token.Subject, token.Expiry, claims)
	return presented{
		claims:          claims,
		Token:           stated,
		Untrusted:       a.checkClient(claims) != nil,
		Machine:         a.isServiceAccount(claims, stated.Client),
		ProviderSession: stringClaim(claims, "sid"),
		CodeHash:        stringClaim(claims, "c_hash"),
		accessTokenHash: stringClaim(claims, "at_hash"),
	}, nil
}

func displayName(claims map[string]any) string {
	return cmp.Or(stringClaim(claims, "preferred_username"), stringClaim(claims, "name"), stringClaim(claims, "email"))
}

// checkPurpose checks a token's audience and, if the issuer marks it, its type.
func (a *Authenticator) checkPurpose(claims map[string]any) error {
	kind := strings.ToLower(stringClaim(claims, "typ"))
	if slices.Contains([]string{"refresh", "offline", "logout"}, kind) || (kind == "id" && !a.Config.usesIDTokens()) {
		return invalidToken("the token is not an access token")
	}
	accepted := []string{a.Config.Audience}
	if a.Config.usesIDTokens() { // the audience of an ID token is its client
		accepted = append(accepted, a.Config.ClientID, a.Config.WebClient)
	}
	audiences := stringsAt(claims, "aud")
	if a.Config.Audience != "" && !slices.ContainsFunc(audiences, func(audience string) bool { return slices.Contains(accepted, audience) }) {
		return a.Config.audienceError(audiences)
	}
	return nil
}

func (a *Authenticator) issuedTo(claims map[string]any) string {
	client := cmp.Or(stringClaim(claims, "azp"), stringClaim(claims, "client_id"))
	if client == "" && (a.Config.AudienceAsClient || a.Config.usesIDTokens()) {
		if audiences := stringsAt(claims, "aud"); len(audiences) == 1 {
			return audiences[0]
		}
	}
	return client
}

// BearerToken returns the unverified token from the Authorization header.
func BearerToken(r *http.Request) (string, error) {
	headers := r.Header.Values("Authorization")
	if len(headers) == 0 {
		return "", challenge(fault.Unauthenticated, "", "a bearer token is required", hintSignIn)
	}
	scheme, raw, _ := strings.Cut(headers[0], " ")
	raw = strings.TrimSpace(raw)
	oneBearer := len(headers) == 1 && strings.EqualFold(scheme, "Bearer")
	if !oneBearer || raw == "" || len(raw) > maxToken {
		return "", invalidToken("the Authorization header must contain exactly one bearer token")
	}
	return raw, nil
}

// checkAdmin explains why a caller is not an admin.
func (a *Authenticator) checkAdmin(v verified) error {
	role := a.Config.AdminRole
	switch {
	case v.isAdmin(a.Config):
		return nil
	case v.Untrusted:
		return a.Config.clientError(v.Client)
	case v.Token == nil, v.user.HasPassword:
		return forbidden(v.user.Username+" does not have the role "+role, "ask an admin")
	case slices.Contains(v.Token.Roles, role):
		return forbidden("the role "+role+" was withdrawn after this token was issued", "if you have it again, run zae login")
	}
	return a.Config.roleError(v.claims, role)
}

// checkClient requires a token of a trusted client or service account.
func (a *Authenticator) checkClient(claims map[string]any) error {
	client := a.issuedTo(claims)
	if !slices.Contains(a.Config.Clients, client) && !a.isServiceAccount(claims, client) {
		return a.Config.clientError(client)
	}
	return nil
}

// isServiceAccount reports whether the token belongs to a configured service account. The client id alone is not
// enough, because a user could sign in through the same client.
func (a *Authenticator) isServiceAccount(claims map[string]any, client string) bool {
	subject := stringClaim(claims, "sub")
	user := stringClaim(claims, "preferred_username")
	for _, account := range a.Config.ServiceAccounts {
		if account == "" {
			continue
		}
		ownUserOfClient := account == client && strings.EqualFold(user, "service-account-"+client)
		if account == subject || ownUserOfClient {
			return true
		}
	}
	return false
}

func stringClaim(claims map[string]any, name string) string {
	s, _ := claims[name].(string)
	return s
}

// claimAt returns the value at a dotted path, or nil. A top-level claim whose name is the whole path, including the dots,
// takes precedence.
func claimAt(claims map[string]any, path string) any {
	at, ok := claims[path]
	if !ok {
		at = claims
		for segment := range strings.SplitSeq(path, ".") {
			object, ok := at.(map[string]any)
			if !ok {
				return nil
			}
			at = object[segment]
		}
	}
	return at
}

func stringsAt(claims map[string]any, path string) (all []string) {
	at := claimAt(claims, path)
	if current, ok := at.([]string); ok { // from CurrentGroups
		return current
	}
	list, ok := at.([]any)
	if !ok {
		list = []any{at}
	}
	for _, item := range list {
		if role, ok := item.(string); ok {
			all = append(all, role)
		}
	}
	return all
}
