package auth

import (
	"cmp"
	"context"
	"encoding/base64"
	"encoding/json"
	"net/http"
	"slices"
	"strings"
	"time"
	"unicode"

	"zaentrum.io/zae/internal/portal/store"
)

// MaxName is the length in bytes of the longest name or email address that applications receive.
const MaxName = 256

// Token is what one verified token of the provider states. Its user may since have been blocked, or have lost a role.
type Token struct {
	store.Claims
	// ID is the key of the identity at the provider.
	ID              string
	Subject         string
	Client          string
	Expires         time.Time
	AuthenticatedAt store.Seconds
}

// WithoutAccount takes the token at its word. Only zae's API does that, for a caller who has no account, or whose account
// cannot be read during a database outage.
func (t *Token) WithoutAccount() *Person {
	return &Person{Claims: t.Claims, ID: t.ID, Subject: t.Subject, Client: t.Client, Expires: t.Expires, AuthenticatedAt: t.AuthenticatedAt}
}

// Person is the account behind a credential, with its present rights.
type Person struct {
	store.Claims
	// ID is the key of the account, and Revision changes with anything that applications learn about it.
	ID       string
	Revision int64
	// Subject is the provider's. Applications get OpenIDSubject and RequestSubject, which last as long as the account.
	Subject, OpenIDSubject, RequestSubject string
	// HasPassword is set for an account of the bundled provider, other than a connector's.
	HasPassword bool
	// Record is the stored account, or nil after Token.WithoutAccount. It must not be modified.
	Record *store.User

	// Client is the provider's client, if the user sent a token.
	Client string
	// Expires is when the user's token or session expires.
	Expires time.Time
	// SignIn is the ID of the credential's sign-in, or "".
	SignIn string
	// AuthenticatedAt is when the provider authenticated the user.
	AuthenticatedAt store.Seconds
	// APIToken is set if that is the credential.
	APIToken *store.Credential
}

// Identify is like Authenticate, but accepts only sign-ins and the tokens of zae's own clients. An application that has a
// client of its own at the provider therefore cannot use its users' tokens on other addons.
func (a *Authenticator) Identify(ctx context.Context, r *http.Request) (*Person, error) {
	credential, err := a.Credential(ctx, r)
	if err != nil {
		return nil, err
	}
	return a.Resolve(ctx, *credential)
}

func (a *Authenticator) tokenOf(subject string, expires time.Time, claims map[string]any) *Token {
	name := func(path string) string {
		if value, _ := claimAt(claims, path).(string); ValidName(value) {
			return value
		}
		return ""
	}

	token := &Token{ID: store.Identity{Issuer: a.Config.Issuer, Subject: subject}.ID(), Subject: subject, Client: a.issuedTo(claims), Expires: expires}
	token.Name = name("name")
	if verified := claims["email_verified"]; verified != false && verified != "false" {
		token.Email = name("email")
		token.EmailVerified = token.Email != "" && (verified == true || verified == "true")
	}

	switch a.Config.UsernameClaim {
	case "":
		token.Username = cmp.Or(name("preferred_username"), token.Email, token.Subject)
	case "email":
		token.Username = token.Email
	default:
		token.Username = name(a.Config.UsernameClaim)
	}

	token.Roles = stringsAt(claims, a.Config.RoleClaim)
	token.RolesKnown = claimAt(claims, a.Config.RoleClaim) != nil
	token.Groups = slices.Compact(slices.Sorted(slices.Values(slices.Concat(token.Roles, stringsAt(claims, "groups")))))

	// Without iat, the expiry orders a client's tokens.
	token.IssuedAt = time.Unix(min(expires.Add(-24*time.Hour).Unix(), a.issuer.now().Unix()), 0)
	if issued, ok := claims["iat"].(float64); ok {
		token.IssuedAt = time.Unix(int64(issued), 0)
	}
	if authenticated, ok := claims["auth_time"].(float64); ok {
		token.AuthenticatedAt = max(store.Seconds(authenticated), 0)
	}

	return token
}

// ValidName reports whether applications can receive a name.
func ValidName(name string) bool { return exact(name) != "" && len(name) <= MaxName }

// EmailAlias returns an undeliverable address that belongs to the user alone.
func (u *Person) EmailAlias() string { return u.OpenIDSubject + "@users.invalid" }

// HeaderGroups returns the groups that a comma-separated list can hold without ambiguity.
func (u *Person) HeaderGroups() string {
	return strings.Join(slices.DeleteFunc(slices.Clone(u.Groups), func(group string) bool {
		return exact(group) == "" || strings.Contains(group, ",")
	}), ",")
}

// exact returns s if a header carries it unchanged, and "" otherwise. Cleaning it could turn it into another user's name.
func exact(s string) string {
	if s != strings.TrimSpace(s) || strings.ContainsFunc(s, unicode.IsControl) {
		return ""
	}
	return s
}

// IsProviderToken reports whether a token, which may be invalid or expired, claims to come from the provider. It is
// false for the tokens of an application's own clients, unless zae trusts that client too.
func (a *Authenticator) IsProviderToken(token string, ownClients []string) bool {
	_, rest, _ := strings.Cut(token, ".")
	encoded, _, _ := strings.Cut(rest, ".")
	payload, err := base64.RawURLEncoding.DecodeString(encoded)
	if err != nil {
		return false
	}
	var claims map[string]any
	if err := json.Unmarshal(payload, &claims); err != nil {
		return false
	}
	if a.Config.Issuer == "" || stringClaim(claims, "iss") != a.Config.Issuer {
		return false
	}
	client := a.issuedTo(claims)
	return !slices.Contains(ownClients, client) || slices.Contains(a.Config.ReservedClients(), client) || a.checkClient(claims) == nil
}

// ReservedClients returns the clients whose tokens never reach an isolated addon.
func (a Config) ReservedClients() []string {
	return slices.Concat(a.Clients, a.ServiceAccounts, []string{a.ClientID, a.WebClient})
}
