package auth

import (
	"context"
	"crypto/rand"
	"net/http"
	"strconv"
	"strings"

	"github.com/go-jose/go-jose/v4"
	"github.com/zitadel/oidc/v3/pkg/oidc"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/store"
)

// The prefixes of the bearer tokens that zae issues.
const (
	PrefixAPIToken = "zaetk_"
	PrefixSignIn   = "zaesi_"
	// prefixCookie starts a token that is valid only together with a SignInCookie.
	prefixCookie = "zaeck_"
)

// ErrSignedOut refuses every credential of a sign-in that has ended.
var ErrSignedOut = invalidToken("this sign-in has ended")

// ErrProviderSignedOut is ErrSignedOut for an external provider, which may reuse the authentication that has ended.
var ErrProviderSignedOut = Unauthenticated("this sign-in has ended", hintSignIn+"; if that fails too, first sign out at the identity provider")

// Unauthenticated returns a 401 error for a token that zae issued.
func Unauthenticated(message, hint string) error {
	return challenge(fault.Unauthenticated, "invalid_token", message, hint)
}

// NewSecret returns a secret with 130 random bits, in lowercase letters, which are easier to type on a phone.
func NewSecret(prefix string) string { return prefix + strings.ToLower(rand.Text()) }

// NewID returns the public ID of a new credential.
func NewID() string { return NewSecret("")[:10] }

// IsOwnToken reports whether a bearer token claims to come from zae. No addon may receive it.
func IsOwnToken(token string) bool {
	return strings.HasPrefix(token, PrefixAPIToken) || strings.HasPrefix(token, PrefixSignIn) || strings.HasPrefix(token, prefixCookie)
}

// Credential is what a request has proved, before its account is consulted. One of Token, Secret and Account is set.
type Credential struct {
	// Token is a verified token of the provider.
	Token *Token
	// Untrusted is set if the token's client is not one of zae's, and Machine if it is a service account.
	Untrusted, Machine bool
	// ProviderSession and CodeHash are the token's claims sid and c_hash.
	ProviderSession, CodeHash string
	// Device describes the program that sent the token.
	Device string
	// SignedInAt is when the token's sign-in began according to that program, or 0. It is not verified, so it can only
	// be a reason to refuse the token.
	SignedInAt store.Seconds
	// Secret is that of an API token or a sign-in.
	Secret string
	// Account is the ID of the owner of a session or a password.
	Account string

	accessTokenHash string
}

// IssuedWith reports whether the credential is an ID token that the bundled provider issued together with an access token.
func (c *Credential) IssuedWith(accessToken string) bool {
	hash, err := oidc.ClaimHash(accessToken, jose.RS256)
	return err == nil && hash == c.accessTokenHash
}

// presented is a request's credential. claims is nil unless it is the provider's token.
type presented struct {
	Credential
	claims map[string]any
}

func (a *Authenticator) read(ctx context.Context, r *http.Request) (p presented, _ error) {
	raw, err := BearerToken(r)
	if err != nil {
		return p, err
	}
	if strings.HasPrefix(raw, prefixCookie) {
		p.Secret, err = cookieSecret(r, raw)
		return p, err
	}
	if IsOwnToken(raw) {
		p.Secret = raw
		return p, nil
	}
	p, err = a.verifyToken(ctx, raw)
	if err != nil {
		return p, err
	}
	p.Device = deviceOf(r.UserAgent())
	p.SignedInAt = statedSignInTime(r.Header)
	return p, nil
}

// statedSignInTime returns the value of apitype.HeaderSignedIn, or 0 if it is missing or invalid.
func statedSignInTime(h http.Header) store.Seconds {
	value := h.Get(apitype.HeaderSignedIn)
	if value == "" {
		return 0
	}
	seconds, err := strconv.ParseUint(value, 10, 40)
	if err != nil {
		return 0
	}
	return store.Seconds(seconds)
}

// Credential returns a request's credential for an addon, without consulting its account. It accepts what Identify does.
func (a *Authenticator) Credential(ctx context.Context, r *http.Request) (*Credential, error) {
	p, err := a.read(ctx, r)
	if err != nil {
		return nil, err
	}
	return new(p.Credential), a.checkPersonal(p)
}

func (a *Authenticator) checkPersonal(p presented) error {
	switch {
	case strings.HasPrefix(p.Secret, PrefixAPIToken):
		return ErrNotAPerson
	case p.Untrusted:
		return a.Config.clientError(p.Token.Client)
	case p.Token != nil && exact(p.Token.Subject) == "":
		return invalidToken("the token has no usable sub claim")
	}
	return nil
}

// ErrNotAPerson refuses an API token where only its owner may act.
var ErrNotAPerson = forbidden("an API token cannot use applications, manage credentials or change people", "unset ZAE_TOKEN, and run zae login")

// deviceOf describes a User-Agent header in fixed words, such as "Firefox on Linux".
func deviceOf(agent string) string {
	agent = strings.ToLower(agent)
	first := func(fallback string, names ...[2]string) string {
		for _, name := range names {
			if strings.Contains(agent, name[0]) {
				return name[1]
			}
		}
		return fallback
	}
	return first("Unknown program", programs...) + first("", systems...)
}

// A header names several of these, so the order matters.
var (
	programs = [][2]string{{"zae/", "zae CLI"}, {"firefox/", "Firefox"}, {"edg/", "Edge"}, {"chrome/", "Chrome"}, {"safari/", "Safari"}}
	systems  = [][2]string{
		{"android", " on Android"}, {"iphone", " on iOS"}, {"ipad", " on iOS"}, {"mac os", " on macOS"}, {"darwin", " on macOS"},
		{"windows", " on Windows"}, {"linux", " on Linux"},
	}
)
